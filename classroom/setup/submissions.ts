import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { isArchive } from './archive-entries.ts';
import type { ClassSetup } from './class-setup.ts';
import { recordDownload } from './copied-work.ts';
import { saveWallTimes } from './download-times.ts';
import { findSubmissionsRoot } from './find-download.ts';
import { hashArchive, unpack } from './unpack.ts';

/** Where a run finds the submissions. */
export interface SubmissionsLocation {
  /** The folder or archive that the teacher passed. */
  readonly path: string;
  readonly dir: string;
  readonly download?: ClassSetup['download'];
}

/**
 * Returns the folder that a download is unpacked into. It's named by content hash, so a second run
 * finds it unchanged.
 */
export function downloadFolder(out: string, hash: string): string {
  return join(out, 'downloads', hash);
}

/**
 * Unpacks an archive under `getUnpackRoot()`, unless the class in `out` already has it. Throws
 * ClassInputError.
 */
export async function openDownload(
  archive: string,
  out: string,
  getUnpackRoot: () => string,
  print?: (line: string) => void,
): Promise<Omit<SubmissionsLocation, 'path'>> {
  const hash = await hashArchive(archive).catch(({ code }) => {
    throw new ClassInputError(`Can't read ${archive} (${code}).`, 'Check the path.');
  });
  const isUnpacked = existsSync(downloadFolder(out, hash));
  const folder = downloadFolder(isUnpacked ? out : getUnpackRoot(), hash);
  if (!isUnpacked) saveWallTimes(folder, await unpack(archive, folder, print));
  await recordDownload(archive, folder);
  return { dir: findSubmissionsRoot(folder, archive), download: { path: archive, hash } };
}

/** Returns the class's unpacked copy of the download if the original is gone, or `always`. */
export function findSavedDownload(
  { out, submissions, download }: ClassSetup,
  always = false,
): SubmissionsLocation | undefined {
  const folder = download && downloadFolder(out, download.hash);
  if (!folder || (!always && existsSync(submissions)) || !existsSync(folder)) return undefined;
  return { path: submissions, dir: findSubmissionsRoot(folder, download.path), download };
}

/** Returns true for a folder and false for an archive. Throws ClassInputError for anything else. */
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
