import { basename } from 'node:path';

const archiveExtension = /\.(?:tar\.gz|tgz|tar|zip|bundle|git)$/i;

/** Earlier releases used an entry's full name as the id, and kept Brightspace's leading "#". */
export function isFormerId(
  stored: string,
  id: string,
  uploads: readonly { path: string }[],
): boolean {
  const names = uploads.map(({ path }) => basename(path).replace(archiveExtension, ''));
  return stored === `#${id}` || names.includes(stored);
}
