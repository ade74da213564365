import { execFileSync } from 'node:child_process';
import { createWriteStream, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { pack } from 'tar-stream';
import { ZipFile } from 'yazl';

/** File contents by path. */
export type Files = Readonly<Record<string, string>>;

/** Writes files under `dir`, creating folders as needed. */
export function writeFiles(dir: string, files: Files): void {
  mkdirSync(dir, { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
}

/** Writes a zip archive. `links` maps symlink names to their targets. */
export async function writeZip(
  path: string,
  files: Readonly<Record<string, string | Buffer>>,
  links: Files = {},
  mtime: Date = new Date(),
): Promise<void> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files))
    zip.addBuffer(Buffer.from(content), name, { mtime });
  for (const [name, target] of Object.entries(links))
    zip.addBuffer(Buffer.from(target), name, { mode: 0o120777 });
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(path));
}

/** A tar entry that isn't a regular file. */
export interface SpecialEntry {
  readonly name: string;
  readonly type: 'symlink' | 'link' | 'character-device' | 'fifo';
  readonly linkname?: string;
}

export async function writeTarGz(
  path: string,
  files: Readonly<Record<string, string | Buffer>>,
  specialEntries: readonly SpecialEntry[] = [],
  mtime: Date = new Date(),
): Promise<void> {
  const tar = pack();
  for (const [name, text] of Object.entries(files)) tar.entry({ name, mtime }, text);
  for (const entry of specialEntries) tar.entry({ ...entry, size: 0 });
  tar.finalize();
  await pipeline(tar, createGzip({ level: 1 }), createWriteStream(path));
}

/** Creates a Git repository in `dir` with a single commit dated `date`. */
export function createRepository(dir: string, files: Files, date: string): void {
  writeFiles(dir, files);
  git(dir, date, 'init', '--quiet', '--initial-branch=main');
  git(dir, date, 'add', '--all');
  git(dir, date, 'commit', '--quiet', '--message=work');
}

/** Runs git with a fixed author and date, ignoring the user's and the system's configuration. */
export function git(dir: string, date: string, ...args: string[]): void {
  const person = { NAME: 'learner', EMAIL: 'learner@example.org', DATE: date };
  const env = Object.fromEntries(
    Object.entries(person).flatMap(([field, value]) => [
      [`GIT_AUTHOR_${field}`, value],
      [`GIT_COMMITTER_${field}`, value],
    ]),
  );
  execFileSync('git', args, {
    cwd: dir,
    env: { PATH: process.env.PATH, HOME: dir, GIT_CONFIG_NOSYSTEM: '1', ...env },
    stdio: 'pipe',
  });
}
