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
import { brokenArchive } from './find-packing.ts';

const ordinary = new Set<Header['type'] | undefined>(['file', 'contiguous-file', undefined]);

/**
 * Collects the ordinary files of a tar archive, gzipped or not. Gives when the newest of them was changed, ms, or null. Throws
 * IntakeProblem when it is no tar archive, is cut off, or is a bomb.
 */
export async function readTar(
  path: string,
  gzipped: boolean,
  files: FileSink,
): Promise<number | null> {
  const archive = extract();
  const packed = counter('bytes packed', intakeLimits.archiveBytes);
  const unpacked = counter('bytes unpacked', intakeLimits.unpackedBytes);
  const file = createReadStream(encodePath(path));
  const streams = gzipped
    ? [file, packed, createGunzip(), unpacked, archive]
    : [file, unpacked, archive];
  const taking = takeEntries(archive, files);
  try {
    const [, newest] = await Promise.all([pipeline(streams), taking]);
    return newest;
  } catch (error) {
    throw brokenArchive(error);
  }
}

async function takeEntries(
  archive: ReturnType<typeof extract>,
  files: FileSink,
): Promise<number | null> {
  let newest: number | null = null;
  for await (const entry of archive) {
    const { name, size = 0, type, mtime } = entry.header;
    const kept = ordinary.has(type) ? files.offer(name, size) : null;
    if (!ordinary.has(type) && type !== 'directory')
      files.skip(name, "it's a link or a device, not a regular file");
    if (kept === null) {
      entry.resume();
      continue;
    }
    const chunks: Buffer[] = [];
    for await (const chunk of entry) chunks.push(chunk as Buffer);
    const ms = mtime?.getTime() ?? 0;
    if (files.add(kept, Buffer.concat(chunks), toArchiveTime(ms))) newest = getLaterMs(newest, ms);
  }
  return newest;
}

/** Passes bytes on until there are too many. */
function counter(what: string, cap: number): Transform {
  let bytes = 0;
  return new Transform({
    transform(chunk: Buffer, _, done) {
      bytes += chunk.length;
      if (bytes > cap) done(new IntakeProblem(`it's more than ${cap} ${what}`));
      else done(null, chunk);
    },
  });
}
