import { chmodSync, copyFileSync, statSync, writeFileSync } from 'node:fs';
import writeFileAtomic from 'write-file-atomic';

/** What to write: text, bytes, or a copy of another file. */
export type FileData = string | Uint8Array | { readonly path: string };

/** Replaces a file with all of `data`, or throws and leaves the file as it was. */
export function writeAtomically(
  path: string,
  data: FileData,
  options?: Pick<writeFileAtomic.Options, 'fsync' | 'chown'>,
): void {
  // On a nearly full disk, the library would write part of the data and report success.
  const tmpfileCreated = (tempFile: string): void => {
    // It has the old file's permissions, which the library sets again afterwards.
    if (!(statSync(tempFile).mode & 0o200)) chmodSync(tempFile, 0o600);
    if (typeof data === 'object' && 'path' in data) copyFileSync(data.path, tempFile);
    else writeFileSync(tempFile, data);
  };
  writeFileAtomic.sync(path, '', { ...options, tmpfileCreated });
}
