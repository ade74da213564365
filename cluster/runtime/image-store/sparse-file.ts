// A sparse file's entry holds only the regions between its holes, and a map of where they belong.
// Upstream: the GNU tar manual, "Storing Sparse Files", PAX formats 0.1 and 1.0.
import { createReadStream, createWriteStream, rmSync, statSync, truncateSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import type { Budget } from './budget.ts';
import { type Chunks, readRange, type TarHeader } from './read-tar.ts';

const blockSize = 512;
/** Go's archive/tar, which Docker uses, has the same limit. */
const maxMapBytes = 2 ** 20;

/** Fills an empty file and leaves its holes. They count toward the budget, because a copy fills them. */
export async function writeSparseFile(
  path: string,
  { name, pax }: TarHeader,
  contents: Chunks,
  budget: Budget,
): Promise<void> {
  const packed = `${path}.packed`;
  await writeFile(packed, contents);
  const packedSize = statSync(packed).size;
  const size = Number(pax!['GNU.sparse.realsize'] ?? pax!['GNU.sparse.size']);
  let { map, start } = pax!['GNU.sparse.major']
    ? readMap(packed)
    : { map: String(pax!['GNU.sparse.map']).split(','), start: 0 };
  const requireCounts = (...values: number[]) => {
    if (values.every((value) => Number.isSafeInteger(value) && value >= 0)) return;
    throw sparseFileError(pax!['GNU.sparse.name'] ?? name);
  };
  requireCounts(size, packedSize - start);
  budget.spend('bytes', size);
  truncateSync(path, size);
  for (let index = 0; index < map.length; index += 2) {
    const offset = Number(map[index]);
    const length = Number(map[index + 1]);
    requireCounts(offset, length, size - offset - length, packedSize - start - length);
    if (length === 0) continue;
    const region = createReadStream(packed, { start, end: start + length - 1 });
    await pipeline(region, createWriteStream(path, { flags: 'r+', start: offset }));
    start += length;
  }
  // Data that no region accounts for means that the map is wrong.
  requireCounts(start - packedSize);
  rmSync(packed);
}

/** In format 1.0, the entry starts with lines: a count, then each region's offset and length. */
function readMap(path: string): { map: string[]; start: number } {
  const text = readRange({ path, start: 0, size: maxMapBytes }).toString('latin1');
  const lines = text.split('\n', 1 + 2 * Number.parseInt(text, 10));
  const length = lines.join('\n').length + 1;
  return { map: lines.slice(1), start: Math.ceil(length / blockSize) * blockSize };
}

/** Docker and Podman also reject the format that `tar --sparse` writes by default. */
export function sparseFileError(name: string): UsageError {
  const path = JSON.stringify(name.slice(0, 200));
  return new UsageError(
    t('The sparse file {path} is damaged, or in an old tar format.', { path }),
    t('Create its layer with `tar --format=posix`, or without `--sparse`.'),
  );
}
