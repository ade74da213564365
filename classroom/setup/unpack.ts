import { createHash } from 'node:crypto';
import { createReadStream, mkdirSync, renameSync, rmSync, utimesSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { formatCount } from '../intake/download-limits.ts';
import { decodeName, encodePath } from '../intake/file-name.ts';
import { type ArchiveEntry, readEntries } from './archive-entries.ts';
import { checkDownload } from './check-download.ts';

/** Unpacking more entries than this takes long enough to need a progress message. */
const quietEntries = 5_000;

/** A name for an archive's content. */
export async function hashArchive(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(encodePath(path))) hash.update(chunk);
  return hash.digest('hex').slice(0, 12);
}

/** Makes the folder `to` with all that a download holds, and with the times of its files, or makes nothing. Throws ClassInputError. */
export async function unpack(
  archive: string,
  to: string,
  print?: (line: string) => void,
): Promise<void> {
  const unfinished = `${to}.new-${process.pid}`;
  try {
    const count = await checkDownload(archive);
    if (count === 0) throw new Error("it's empty");
    if (count > quietEntries) print?.(`Unpacking ${formatCount(count)} files and folders.`);
    mkdirSync(unfinished, { recursive: true });
    await writeEntries(archive, unfinished);
    renameSync(unfinished, to);
  } catch (error) {
    rmSync(unfinished, { recursive: true, force: true });
    if (error instanceof ClassInputError) throw error;
    throw new ClassInputError(
      `Can't unpack ${archive}: ${tellCause(error as Error)}.`,
      'Download it again, or unpack it yourself and pass the path of the new folder.',
    );
  }
}

async function writeEntries(archive: string, to: string): Promise<void> {
  // Names are in latin1 here, which keeps each byte.
  const pathOf = (parts: readonly string[]) =>
    Buffer.concat([Buffer.from(`${to}/`), Buffer.from(parts.join('/'), 'latin1')]);
  const folders = new Map<string, number>();
  for await (const entry of readEntries(archive)) {
    const parts = splitName(entry);
    const above = entry.kind === 'folder' ? parts : parts.slice(0, -1);
    if (!folders.has(above.join('/'))) mkdirSync(pathOf(above), { recursive: true });
    if (entry.kind !== 'folder') await writeEntry(entry, pathOf(parts));
    for (const folder of above.map((_, at) => above.slice(0, at + 1).join('/')))
      folders.set(folder, Math.max(folders.get(folder) ?? 0, entry.changed.getTime()));
  }
  // The order of a learner's folders must not depend on the order in which they were unpacked.
  for (const [folder, ms] of folders) utimesSync(pathOf([folder]), new Date(ms), new Date(ms));
}

function splitName(entry: ArchiveEntry): string[] {
  const parts = entry.name.toString('latin1').split('/');
  if (parts.some((part) => part.split('\\').includes('..')))
    throw new Error(`${tellName(entry)} points outside the archive`);
  return parts.filter((part) => part !== '' && part !== '.');
}

/** A link becomes a stand-in, as cloud drives leave them: the intake tells of it, and gives no zero. */
async function writeEntry(entry: ArchiveEntry, path: Buffer): Promise<void> {
  const isLink = entry.kind === 'link';
  const file = isLink ? Buffer.concat([path, Buffer.from('.lnk')]) : path;
  await writeFile(file, isLink ? '' : await entry.read(), { flag: 'wx' }).catch((error) => {
    throw error.code === 'EEXIST' ? new Error(`it contains ${tellName(entry)} twice`) : error;
  });
  utimesSync(file, entry.changed, entry.changed);
}

function tellName({ name }: ArchiveEntry): string {
  return JSON.stringify(decodeName(name)[0]!.name);
}

function tellCause({ message }: Error): string {
  if (/encrypted/.test(message)) return "it's password-protected";
  const isDamaged = /central directory|header|unexpected end|invalid|bytes in the stream/i;
  return isDamaged.test(message) ? "it's truncated, damaged, or a different kind of file" : message;
}
