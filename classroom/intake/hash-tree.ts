import { createHash } from 'node:crypto';

/** One hash for the files of a submission, by their paths and the hashes of their bytes. */
export function hashTree(files: ReadonlyMap<string, string>): string {
  const hash = createHash('sha256');
  for (const path of [...files.keys()].sort()) hash.update(`${path}\0${files.get(path)}\n`);
  return hash.digest('hex').slice(0, 32);
}

/** SHA-256 of a file's bytes, or of a text's. */
export function hashBytes(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex');
}
