import { type Entry, getFileNameLowLevel, openPromise, type ZipFile } from 'yauzl';
import { wallClockToEpochMs } from '../../assignment/time-zone.ts';
import { isInIgnoredFolder } from '../classify-path.ts';
import type { FileSink } from '../file-collector.ts';
import { decodeName, encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { getLaterMs, toArchiveTime } from '../sourced-time.ts';
import { toDamagedArchiveError } from './detect-archive-format.ts';

/**
 * Collects the regular files in a zip archive. Returns the newest modification time in epoch ms, or
 * null. Throws IntakeProblem if the archive is invalid, truncated or a zip bomb.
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
      if (!isInIgnoredFolder(getEntryName(entry))) rejectZipBomb(entry);
      const storedPath = offerEntry(entry, files);
      if (storedPath === null) continue;
      bytes += entry.uncompressedSize;
      if (bytes > intakeLimits.unpackedBytes)
        throw new IntakeProblem(`it's more than ${intakeLimits.unpackedBytes} bytes unpacked`);
      const ms = getModifiedMs(entry, timeZone);
      if (files.add(storedPath, await readContent(zip, entry), toArchiveTime(ms)))
        newest = getLaterMs(newest, ms);
    }
    return newest;
  } catch (error) {
    throw toDamagedArchiveError(error);
  } finally {
    if (zip.isOpen) zip.close();
  }
}

/** Lists the top-level names in a zip archive. Returns an empty array if it can't be read. */
export async function listZip(path: string): Promise<string[]> {
  const names = new Set<string>();
  try {
    const zip = await openZip(path);
    try {
      for await (const entry of zip.eachEntry()) {
        names.add(getEntryName(entry).split('/')[0]!);
        if (names.size > intakeLimits.files) break;
      }
    } finally {
      if (zip.isOpen) zip.close();
    }
  } catch {
    // The error is reported later, when the archive is read.
  }
  return [...names];
}

async function openZip(path: string): Promise<ZipFile> {
  try {
    // The library passes the path to Node, which also accepts a Buffer.
    return await openPromise(encodePath(path) as unknown as string, {
      lazyEntries: true,
      autoClose: false,
      decodeStrings: false,
    });
  } catch (error) {
    throw toDamagedArchiveError(error);
  }
}

function offerEntry(entry: Entry, files: FileSink): string | null {
  const name = getEntryName(entry);
  if (name.endsWith('/')) return null;
  if (!isRegularFile(entry)) {
    files.skip(name, "it's a link or a device, not a regular file");
    return null;
  }
  if (!entry.canDecodeFileData()) {
    const reason = entry.isEncrypted()
      ? "it's encrypted. Ask for an archive without a password"
      : "its compression method isn't supported. Unpack the archive in place";
    files.skip(name, reason);
    return null;
  }
  return files.offer(name, entry.uncompressedSize);
}

/**
 * Decodes an entry's name. We do this ourselves, because the library rejects the whole archive if
 * one path escapes it.
 */
function getEntryName(entry: Entry): string {
  const raw = entry.fileNameRaw ?? (entry.fileName as unknown as Buffer);
  // Regardless of the flags, archivers write either UTF-8 or the local code page.
  const name = entry.extraFields.some(({ id }) => id === unicodePathField)
    ? getFileNameLowLevel(entry.generalPurposeBitFlag, raw, entry.extraFields, false)
    : decodeName(raw)[0]!.name;
  // Some Windows tools use backslashes as separators, in violation of APPNOTE.TXT 4.4.17.
  return name.replaceAll('\\', '/');
}

const unicodePathField = 0x7075;

const formatBits = 0o170000;
const regularFileFormat = 0o100000;

/**
 * Zips created on Unix store the file mode in the upper 16 bits of the attributes, or 0 if there is
 * none.
 */
function isRegularFile({ externalFileAttributes, versionMadeBy }: Entry): boolean {
  const isFromUnix = versionMadeBy >>> 8 === 3;
  const format = (externalFileAttributes >>> 16) & formatBits;
  return !isFromUnix || format === 0 || format === regularFileFormat;
}

/**
 * An entry's basic time has no zone, but many archivers add a UTC time in an extra field: 0x5455
 * (extended timestamp) or 0x000a (NTFS).
 */
export function hasUtcTime({ extraFields }: Entry): boolean {
  return extraFields.some(({ id }) => id === 0x5455 || id === 0x000a);
}

function getModifiedMs(entry: Entry, timeZone: string | null): number {
  const ms = entry.getLastModDate({ timezone: 'UTC' }).getTime();
  return hasUtcTime(entry) || timeZone === null ? ms : wallClockToEpochMs(ms, timeZone);
}

function rejectZipBomb({ compressedSize, uncompressedSize }: Entry): void {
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
