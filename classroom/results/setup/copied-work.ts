import { lstatSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { quoteShellArg } from '../../../platform/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { Addition } from '../../store/adjustments.ts';
import { guessCopiedFiles } from '../../store/migration/unrecorded-download.ts';
import { getFileKind, systemFiles } from '../../uploads/unpacking/entry.ts';
import { encodePath, readDirectory } from '../../uploads/unpacking/file-name.ts';
import { readArchiveEntries } from '../../uploads/unpacking/readers/archive-entries.ts';
import { hashArchive, hashStream, shortHashLength } from './unpack.ts';

const getManifestPath = (folder: string) =>
  join(folder, '..', '..', '.downloads', basename(folder));

/** Records the hashes of the work in a download, to tell it from files that are copied in later. */
export async function recordDownload(archive: string, folder: string): Promise<void> {
  const manifest = getManifestPath(folder);
  if (fileExists(manifest)) return;
  const hashes: string[] = [];
  for await (const entry of readArchiveEntries(archive)) {
    if (entry.kind !== 'file' || getFileKind(entry.name.toString()) === 'unknown') continue;
    hashes.push(await hashStream(await entry.read()));
  }
  mkdirSync(dirname(manifest), { recursive: true });
  writeFileSync(manifest, hashes.join('\n'));
}

/**
 * Throws ClassInputError if the teacher copied work into the unpacked download `folder`, and it's
 * neither in the new submissions directory nor added to the class.
 */
export async function assertNoCopiedWork(
  {
    folder,
    archive,
    out,
  }: { readonly folder: string; readonly archive: string; readonly out: string },
  newDir: string,
  additions: readonly Addition[],
): Promise<void> {
  if (!fileExists(folder)) return;
  const known = new Set(
    additions.flatMap(({ work }) => [
      work!.source,
      ...work!.files.map(([, hash]) => hash.slice(0, shortHashLength)),
    ]),
  );
  const copied = await listCopiedFiles(folder, archive);
  if (copied.length > 0) {
    for (const path of listWorkFiles(newDir)) known.add(await hashArchive(path));
  }
  const commands = (await filterUnknown(copied, known)).map(
    (path) =>
      `  npx course class add STUDENT ${quoteShellArg(shortenPath(path))} --submitted TIME --out ${quoteShellArg(shortenPath(out))}`,
  );
  if (commands.length === 0) return;
  throw new ClassInputError(
    `Work that was copied into ${shortenPath(folder)} is missing from these submissions. No grades were changed.`,
    `To keep it, add it to the class, and then run this command again:\n${commands.join('\n')}\nIf that work should no longer count, add --replace.`,
  );
}

async function listCopiedFiles(folder: string, archive: string): Promise<string[]> {
  const files = listWorkFiles(folder);
  const manifest = getManifestPath(folder);
  if (
    !fileExists(manifest) &&
    fileExists(archive) &&
    (await hashArchive(archive)) === basename(folder)
  )
    await recordDownload(archive, folder);
  if (fileExists(manifest))
    return filterUnknown(files, new Set(readFileSync(manifest, 'utf8').split('\n')));
  return guessCopiedFiles(files);
}

async function filterUnknown(
  paths: readonly string[],
  hashes: ReadonlySet<string>,
): Promise<string[]> {
  const unknown: string[] = [];
  for (const path of paths) {
    if (!hashes.has(await hashArchive(path))) unknown.push(path);
  }
  return unknown;
}

function listWorkFiles(dir: string): string[] {
  return readDirectory(dir).flatMap(({ name, path }) => {
    if (systemFiles.test(name)) return [];
    const stat = lstatSync(encodePath(path));
    if (stat.isDirectory()) return listWorkFiles(path);
    return stat.isFile() && getFileKind(name) !== 'unknown' ? [path] : [];
  });
}
