import { chmodSync, lstatSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Who is not the owner has none of these rights. */
const ofOthers = 0o077;

/**
 * Makes a folder that only its owner can enter. What lies there already can come from a copy or an older course, so it is closed
 * to others, too, but for what is in `shown`: containers have files of their own there. Gives a remark if the disk cannot do that.
 */
export function makePrivateFolder(path: string, shown?: string): string | undefined {
  mkdirSync(path, { recursive: true, mode: 0o700 });
  closeToOthers(path);
  for (const entry of readdirSync(path, { withFileTypes: true, recursive: true })) {
    const place = join(entry.parentPath, entry.name);
    const isShown = shown !== undefined && `${place}/`.startsWith(`${shown}/`);
    if (!entry.isSymbolicLink() && !isShown) closeToOthers(place);
  }
  if (!isOpenToOthers(path)) return undefined;
  return `Other users on this computer can read the keys in ${path}, because this file system doesn't track file ownership. Use a workspace in your home directory.`;
}

function closeToOthers(path: string): void {
  if (!isOpenToOthers(path)) return;
  try {
    chmodSync(path, lstatSync(path).mode & 0o700);
  } catch {
    // The remark tells it.
  }
}

function isOpenToOthers(path: string): boolean {
  return (lstatSync(path).mode & ofOthers) !== 0;
}
