import { createReadStream } from 'node:fs';
import { Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract, type Header } from 'tar-stream';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { getLaterMs, toArchiveTime } from '../sourced-time.ts';
import { toDamagedArchiveError } from './detect-archive-format.ts';

const regularFileTypes = new Set<Header['type'] | undefined>([
  'file',
  'contiguous-file',
  undefined,
]);

/**
 * Collects the regular files in a tar archive, which may be gzipped. Returns the newest
 * modification time in epoch ms, or null. Throws IntakeProblem if the archive is invalid, truncated
 * or a decompression bomb.
 */
export async function readTar(
  path: string,
  gzipped: boolean,
  files: FileSink,
): Promise<number | null> {
  const archive = extract();
  const packed = createByteLimiter('bytes packed', intakeLimits.archiveBytes);
  const unpacked = createByteLimiter('bytes unpacked', intakeLimits.unpackedBytes);
  const file = createReadStream(encodePath(path));
  const streams = gzipped
    ? [file, packed, createGunzip(), unpacked, archive]
    : [file, unpacked, archive];
  const collecting = collectEntries(archive, files);
  try {
    const [, newest] = await Promise.all([pipeline(streams), collecting]);
    return newest;
  } catch (error) {
    throw toDamagedArchiveError(error);
  }
}

async function collectEntries(
  archive: ReturnType<typeof extract>,
  files: FileSink,
): Promise<number | null> {
  let newest: number | null = null;
  for await (const entry of archive) {
    const { name, size = 0, type, mtime } = entry.header;
    const storedPath = regularFileTypes.has(type) ? files.offer(name, size) : null;
    if (!regularFileTypes.has(type) && type !== 'directory')
      files.skip(name, "it's a link or a device, not a regular file");
    if (storedPath === null) {
      entry.resume();
      continue;
    }
    const chunks: Buffer[] = [];
    for await (const chunk of entry) chunks.push(chunk as Buffer);
    const ms = mtime?.getTime() ?? 0;
    if (files.add(storedPath, Buffer.concat(chunks), toArchiveTime(ms)))
      newest = getLaterMs(newest, ms);
  }
  return newest;
}

/** Creates a pass-through stream that fails after `maxBytes`. */
function createByteLimiter(unit: string, maxBytes: number): Transform {
  let bytes = 0;
  return new Transform({
    transform(chunk: Buffer, _, done) {
      bytes += chunk.length;
      if (bytes > maxBytes) done(new IntakeProblem(`it's more than ${maxBytes} ${unit}`));
      else done(null, chunk);
    },
  });
}
