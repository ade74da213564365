import { createHash } from 'node:crypto';
import { createReadStream, mkdirSync, renameSync, utimesSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { removeAtExit, removeTempFolder } from '../../../platform/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { tolerate } from '../../inputs/common/file-errors.ts';
import { formatCount } from '../../uploads/unpacking/download-limits.ts';
import { decodeName, encodePath } from '../../uploads/unpacking/file-name.ts';
import {
  type ArchiveEntry,
  readArchiveEntries,
} from '../../uploads/unpacking/readers/archive-entries.ts';
import { checkDownload } from './check-download.ts';
import type { WallTimes } from './download-times.ts';

/** Unpacking more entries than this takes long enough to need a progress message. */
const progressThreshold = 5_000;

/** Returns a short hash of an archive's content. */
export function hashArchive(path: string): Promise<string> {
  return hashStream(createReadStream(encodePath(path)));
}

export const shortHashLength = 12;

export async function hashStream(stream: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of stream) hash.update(chunk);
  return hash.digest('hex').slice(0, shortHashLength);
}

/**
 * Unpacks a download into the new folder `to`, preserving modification times, and returns those that
 * have no zone. On failure, leaves nothing behind. Throws ClassInputError for a bad archive.
 */
export async function unpack(
  archive: string,
  to: string,
  print?: (line: string) => void,
): Promise<WallTimes> {
  const tempFolder = removeAtExit(`${to}.new-${process.pid}`);
  try {
    const count = await checkDownload(archive);
    if (count === 0) throw new Error("it's empty");
    if (count > progressThreshold) print?.(`Unpacking ${formatCount(count)} files and folders.`);
    mkdirSync(tempFolder, { recursive: true });
    const wallTimes = await writeEntries(archive, tempFolder);
    renameSync(tempFolder, to);
    return wallTimes;
  } catch (error) {
    if (error instanceof ClassInputError) throw error;
    if ((error as NodeJS.ErrnoException).syscall) tolerate('bad-path', error);
    throw new ClassInputError(
      `Can't unpack ${archive}: ${describeUnpackError(error as Error)}.`,
      'Download it again, or unpack it yourself and pass the path of the new folder.',
    );
  } finally {
    removeTempFolder(tempFolder);
  }
}

async function writeEntries(archive: string, to: string): Promise<WallTimes> {
  // Names are latin1 strings here, which preserves every byte.
  const pathOf = (parts: readonly string[]) =>
    Buffer.concat([Buffer.from(`${to}/`), Buffer.from(parts.join('/'), 'latin1')]);
  const folders = new Map<string, number>();
  const wallTimes = new Map<string, number>();
  for await (const entry of readArchiveEntries(archive)) {
    const parts = splitName(entry);
    if (entry.isZoneless) wallTimes.set(parts.join('/'), entry.modifiedAt.getTime());
    const folderParts = entry.kind === 'folder' ? parts : parts.slice(0, -1);
    if (!folders.has(folderParts.join('/'))) mkdirSync(pathOf(folderParts), { recursive: true });
    if (entry.kind !== 'folder') await writeEntry(entry, pathOf(parts));
    for (const folder of folderParts.map((_, index) => folderParts.slice(0, index + 1).join('/')))
      folders.set(folder, Math.max(folders.get(folder) ?? 0, entry.modifiedAt.getTime()));
  }
  // The order of a student's folders must not depend on the order in which they were unpacked.
  for (const [folder, ms] of folders) utimesSync(pathOf([folder]), new Date(ms), new Date(ms));
  const zoneless = new Set(wallTimes.values());
  for (const [folder, ms] of folders) {
    if (zoneless.has(ms)) wallTimes.set(folder, ms);
  }
  return [...wallTimes];
}

function splitName(entry: ArchiveEntry): string[] {
  const parts = entry.name.toString('latin1').split('/');
  if (parts.some((part) => part.split('\\').includes('..')))
    throw new Error(`${formatEntryName(entry)} points outside the archive`);
  return parts.filter((part) => part !== '' && part !== '.');
}

/**
 * Writes a file. A link becomes an empty `.lnk` placeholder, like those from cloud drives, so the
 * intake step reports it instead of scoring a zero.
 */
async function writeEntry(entry: ArchiveEntry, path: Buffer): Promise<void> {
  const isLink = entry.kind === 'link';
  const file = isLink ? Buffer.concat([path, Buffer.from('.lnk')]) : path;
  await writeFile(file, isLink ? '' : await entry.read(), { flag: 'wx' }).catch((error) => {
    throw error.code === 'EEXIST'
      ? new Error(`it contains ${formatEntryName(entry)} twice`)
      : error;
  });
  utimesSync(file, entry.modifiedAt, entry.modifiedAt);
}

function formatEntryName({ name }: ArchiveEntry): string {
  return JSON.stringify(decodeName(name)[0]!.name);
}

function describeUnpackError({ message }: Error): string {
  if (/encrypted/.test(message)) return "it's password-protected";
  const damagePattern = /central directory|header|unexpected end|invalid|bytes in the stream/i;
  return damagePattern.test(message)
    ? "it's truncated, damaged, or a different kind of file"
    : message;
}
