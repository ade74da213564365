import { type Entry, getFileNameLowLevel, openPromise, type ZipFile } from 'yauzl';
import { wallClockToEpochMs } from '../../assignment/time-zone.ts';
import { isInIgnoredFolder } from '../classify-path.ts';
import type { FileSink } from '../file-collector.ts';
import { decodeName, encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { getLaterMs, toArchiveTime } from '../sourced-time.ts';
import { brokenArchive } from './find-packing.ts';

/**
 * Collects the ordinary files of a zip archive. Gives when the newest of them was changed, ms, or null. Throws IntakeProblem when
 * it is no zip archive, is cut off, or is a bomb.
 */
export async function readZip(
  path: string,
  files: FileSink,
  timeZone: string | null,
): Promise<number | null> {
  const zip = await openZip(path);
  try {
    let bytes = 0;
    let newest: number | null = null;
    for await (const entry of zip.eachEntry()) {
      if (!isInIgnoredFolder(nameOf(entry))) refuseBomb(entry);
      const kept = offerEntry(entry, files);
      if (kept === null) continue;
      bytes += entry.uncompressedSize;
      if (bytes > intakeLimits.unpackedBytes)
        throw new IntakeProblem(`it's more than ${intakeLimits.unpackedBytes} bytes unpacked`);
      const ms = changedMs(entry, timeZone);
      if (files.add(kept, await readContent(zip, entry), toArchiveTime(ms)))
        newest = getLaterMs(newest, ms);
    }
    return newest;
  } catch (error) {
    throw brokenArchive(error);
  } finally {
    if (zip.isOpen) zip.close();
  }
}

/** The names at the top of a zip archive; none when it cannot be read. */
export async function listZip(path: string): Promise<string[]> {
  const names = new Set<string>();
  try {
    const zip = await openZip(path);
    try {
      for await (const entry of zip.eachEntry()) {
        names.add(nameOf(entry).split('/')[0]!);
        if (names.size > intakeLimits.files) break;
      }
    } finally {
      if (zip.isOpen) zip.close();
    }
  } catch {
    // Whoever opens it to read it tells why.
  }
  return [...names];
}

async function openZip(path: string): Promise<ZipFile> {
  try {
    // The library hands its path to node, which takes bytes, too.
    return await openPromise(encodePath(path) as unknown as string, {
      lazyEntries: true,
      autoClose: false,
      decodeStrings: false,
    });
  } catch (error) {
    throw brokenArchive(error);
  }
}

function offerEntry(entry: Entry, files: FileSink): string | null {
  const name = nameOf(entry);
  if (name.endsWith('/')) return null;
  if (!isOrdinary(entry)) {
    files.skip(name, "it's a link or a device, not a regular file");
    return null;
  }
  if (!entry.canDecodeFileData()) {
    const why = entry.isEncrypted()
      ? "it's encrypted. Ask for an archive without a password"
      : "its compression method isn't supported. Unpack the archive in place";
    files.skip(name, why);
    return null;
  }
  return files.offer(name, entry.uncompressedSize);
}

/** Names are decoded here: the library would refuse a whole archive for one name that leads out of it. */
function nameOf(entry: Entry): string {
  const raw = entry.fileNameRaw ?? (entry.fileName as unknown as Buffer);
  // Whatever the flags say, programs write UTF-8 or the code page of their computer.
  const name = entry.extraFields.some(({ id }) => id === unicodePathField)
    ? getFileNameLowLevel(entry.generalPurposeBitFlag, raw, entry.extraFields, false)
    : decodeName(raw)[0]!.name;
  // Some programs for Windows separate folders by backslashes, against APPNOTE.TXT 4.4.17.
  return name.replaceAll('\\', '/');
}

const unicodePathField = 0x7075;

const formatBits = 0o170000;
const ordinaryFile = 0o100000;

/** A zip made on Unix holds the file's mode in the upper half; 0 where there is none. */
function isOrdinary({ externalFileAttributes, versionMadeBy }: Entry): boolean {
  const madeOnUnix = versionMadeBy >>> 8 === 3;
  const format = (externalFileAttributes >>> 16) & formatBits;
  return !madeOnUnix || format === 0 || format === ordinaryFile;
}

/** Many programs add the moment to the time of the clock, which alone does not tell its zone. */
function changedMs(entry: Entry, timeZone: string | null): number {
  const isMoment = entry.extraFields.some(({ id }) => id === 0x5455 || id === 0x000a);
  if (isMoment || timeZone === null) return entry.getLastModDate().getTime();
  return wallClockToEpochMs(entry.getLastModDate({ timezone: 'UTC' }).getTime(), timeZone);
}

function refuseBomb({ compressedSize, uncompressedSize }: Entry): void {
  if (
    uncompressedSize > intakeLimits.fileBytes &&
    uncompressedSize > compressedSize * intakeLimits.ratio
  )
    throw new IntakeProblem(
      `a file of ${uncompressedSize} bytes is compressed to ${compressedSize}, which exceeds the compression limit`,
    );
}

async function readContent(zip: ZipFile, entry: Entry): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of await zip.openReadStreamPromise(entry)) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}
