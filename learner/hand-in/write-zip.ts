import { createWriteStream, readFileSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';

/** What goes into the archive. */
export interface ZipContents {
  /** The workspace directory. */
  readonly root: string;
  /** Paths relative to `root`, with forward slashes. */
  readonly files: readonly string[];
  /** Generated text files, as a map from name to content. */
  readonly notes: Readonly<Record<string, string>>;
  readonly now: Date;
}

/**
 * Writes a zip archive. An existing file at `path` is only replaced once the archive is complete.
 */
export async function writeZip(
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
  const partialPath = `${path}.part`;
  await pipeline(zip.outputStream, createWriteStream(partialPath));
  renameSync(partialPath, path);
}
