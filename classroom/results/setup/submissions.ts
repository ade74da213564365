import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists, tolerate } from '../../inputs/common/file-errors.ts';
import { createPrivateFolder } from '../../inputs/common/private-files.ts';
import { toReadError } from '../../inputs/common/read-input-bytes.ts';
import type { ClassSetup } from '../../store/class-setup.ts';
import { isArchive } from '../../uploads/unpacking/readers/archive-entries.ts';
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
  const hash = await hashArchive(archive).catch((error) => {
    throw toReadError(archive, error);
  });
  const isUnpacked = fileExists(downloadFolder(out, hash));
  const root = isUnpacked ? out : getUnpackRoot();
  if (!isUnpacked) createPrivateFolder(root);
  const folder = downloadFolder(root, hash);
  if (!isUnpacked) saveWallTimes(folder, await unpack(archive, folder, print));
  await recordDownload(archive, folder);
  return { dir: findSubmissionsRoot(folder, archive), download: { path: archive, hash } };
}

/** Returns the folder with the submissions that a class was graded with. It may be gone. */
export function findGradedFolder({ out, submissions, download }: ClassSetup): string {
  if (!download) return submissions;
  const folder = downloadFolder(out, download.hash);
  return fileExists(folder) ? findSubmissionsRoot(folder, download.path) : folder;
}

/**
 * Returns the class's unpacked copy of the download if the teacher has declined the file's current
 * version, or if the file is gone and wasn't asked for. Throws ClassInputError.
 */
export async function findSavedDownload(
  setup: ClassSetup,
  isRequested: boolean,
): Promise<SubmissionsLocation | undefined> {
  const { submissions: path, download } = setup;
  if (!download) return undefined;
  const saved = { path, dir: findGradedFolder(setup), download };
  if (!fileExists(path)) return !isRequested && fileExists(saved.dir) ? saved : undefined;
  if (!download.declined || download.declined !== (await hashIfPresent(download.path)))
    return undefined;
  if (fileExists(saved.dir)) return saved;
  throw new ClassInputError(
    `${download.path} is another week's, and this week's copy in ${saved.dir} is gone.`,
    "Download this week's submissions again, and pass that file.",
  );
}

/** Returns the hash of the download's file, if that's a version that the class doesn't know. */
export async function hashChangedDownload({ download }: ClassSetup): Promise<string | undefined> {
  const hash = download && (await hashIfPresent(download.path));
  return hash === download?.hash || hash === download?.declined ? undefined : hash;
}

function hashIfPresent(path: string): Promise<string | undefined> {
  return hashArchive(path).catch((error: unknown) => void tolerate('bad-path', error));
}

/** Returns true for a folder and false for an archive. Throws ClassInputError for anything else. */
export function isFolder(path: string): boolean {
  if (!fileExists(path))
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
