import { createWriteStream, readFileSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';

/** What goes into the archive. */
export interface ZipContents {
  /** The workspace. */
  readonly root: string;
  /** Relative to it, with `/`. */
  readonly files: readonly string[];
  /** A text of ours, by its name. */
  readonly notes: Readonly<Record<string, string>>;
  readonly now: Date;
}

/** Writes a zip archive; what was at `path` stays until it is whole. */
export async function makeZip(
  path: string,
  { root, files, notes, now }: ZipContents,
): Promise<void> {
  const zip = new ZipFile();
  for (const [name, text] of Object.entries(notes))
    zip.addBuffer(Buffer.from(text), name, { mtime: now, mode: 0o644 });
  for (const file of files) {
    const { mtime } = statSync(join(root, file));
    zip.addBuffer(readFileSync(join(root, file)), file, { mtime, mode: 0o644 });
  }
  zip.end();
  const unfinished = `${path}.part`;
  await pipeline(zip.outputStream, createWriteStream(unfinished));
  renameSync(unfinished, path);
}
