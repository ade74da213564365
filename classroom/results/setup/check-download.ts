import { statSync } from 'node:fs';
import {
  checkSubmissionCount,
  downloadLimits,
  formatCount,
  limitError,
} from '../../uploads/unpacking/download-limits.ts';
import { getFileKind, systemFiles } from '../../uploads/unpacking/entry.ts';
import { encodePath } from '../../uploads/unpacking/file-name.ts';
import {
  countZipEntries,
  readArchiveEntries,
} from '../../uploads/unpacking/readers/archive-entries.ts';

/**
 * Checks an archive against the download limits without writing anything, and returns its number of entries. A tar archive has no
 * index, so it is read until the first limit is exceeded.
 */
export async function checkDownload(archive: string): Promise<number> {
  checkEntryCount(archive, await countZipEntries(archive));
  const packedBytes = statSync(encodePath(archive)).size;
  const paths: string[] = [];
  let bytes = 0;
  for await (const { name, size } of readArchiveEntries(archive)) {
    bytes += size;
    checkSize(archive, bytes, packedBytes);
    checkEntryCount(archive, paths.push(name.toString('latin1').replace(/^\.?\//, '')));
  }
  checkSubmissionCount(archive, listTopLevel(paths));
  return paths.length;
}

function checkEntryCount(archive: string, count: number): void {
  const { entries } = downloadLimits;
  if (count <= entries) return;
  const description = `has at least ${formatCount(count)} files and folders`;
  throw limitError(archive, description, formatCount(entries));
}

function checkSize(archive: string, bytes: number, packedBytes: number): void {
  const { unpackedBytes, ratio, ratioFromBytes } = downloadLimits;
  const description = () => `unpacks to at least ${formatCount(Math.ceil(bytes / 2 ** 20))} MiB`;
  if (bytes > unpackedBytes)
    throw limitError(archive, description(), `${unpackedBytes / 2 ** 30} GiB`);
  if (bytes <= Math.max(ratioFromBytes, packedBytes * ratio)) return;
  const times = formatCount(Math.ceil(bytes / packedBytes));
  throw limitError(archive, `${description()}, ${times} times its size`, `${ratio} times`);
}

/** Returns an archive's top-level names, skipping any folders that wrap the whole content. */
function listTopLevel(paths: readonly string[]): string[] {
  const byName = Map.groupBy(paths, (path) => path.split('/', 1)[0]!);
  const names = [...byName.keys()].filter((name) => name !== '' && !systemFiles.test(name));
  const [wrapper, ...others] = names.filter(
    (name) => byName.get(name)![0] !== name || getFileKind(name) !== 'unknown',
  );
  const { submissions } = downloadLimits;
  const inside = wrapper && others.length === 0 ? byName.get(wrapper)! : [];
  if (names.length > submissions || inside.length <= submissions) return names;
  return listTopLevel(inside.map((path) => path.slice(wrapper!.length + 1)));
}
