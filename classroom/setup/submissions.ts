import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { isArchive } from './archive-entries.ts';
import { findTop } from './find-download.ts';
import type { SetUp } from './set-up.ts';
import { hashArchive, unpack } from './unpack.ts';

/** Where a run finds the learners' entries. */
export interface Submissions {
  /** The folder or archive that the teacher named. */
  readonly path: string;
  readonly dir: string;
  readonly download?: SetUp['download'];
}

/** Where a class keeps a download. Its place follows from its content, so a second run finds all as it was. */
export function downloadFolder(out: string, hash: string): string {
  return join(out, 'downloads', hash);
}

/** Unpacks an archive below `room`, unless the class in `out` has it already. Throws ClassInputError. */
export async function openDownload(
  archive: string,
  out: string,
  room: () => string,
  print?: (line: string) => void,
): Promise<Omit<Submissions, 'path'>> {
  const hash = await hashArchive(archive).catch(({ code }) => {
    throw new ClassInputError(`Can't read ${archive} (${code}).`, 'Check the path.');
  });
  const isKept = existsSync(downloadFolder(out, hash));
  const folder = downloadFolder(isKept ? out : room(), hash);
  if (!isKept) await unpack(archive, folder, print);
  return { dir: findTop(folder, archive), download: { path: archive, hash } };
}

/** The download that a class has unpacked, where the teacher's own is gone. */
export function findKept({ out, submissions, download }: SetUp): Submissions | undefined {
  const folder = download && downloadFolder(out, download.hash);
  if (!folder || existsSync(submissions) || !existsSync(folder)) return undefined;
  return { path: submissions, dir: findTop(folder, download.path), download };
}

/** False for an archive. Throws ClassInputError for anything else. */
export function isFolder(path: string): boolean {
  if (!existsSync(path))
    throw new ClassInputError(
      `There is no ${isArchive(path) ? 'file' : 'folder'} ${path}.`,
      'Pass the download, or a folder with one entry per student.',
    );
  if (statSync(path).isDirectory()) return true;
  if (isArchive(path)) return false;
  throw new ClassInputError(
    `${path} is neither a folder nor a .zip, .tar.gz or .tar file.`,
    'Unpack it and pass the path of the new folder.',
  );
}
