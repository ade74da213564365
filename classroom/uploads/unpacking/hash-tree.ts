import { createHash } from 'node:crypto';

/** Computes one hash for a submission from its file paths and content hashes. */
export function hashTree(files: ReadonlyMap<string, string>): string {
  const hash = createHash('sha256');
  for (const path of [...files.keys()].sort()) hash.update(`${path}\0${files.get(path)}\n`);
  return hash.digest('hex').slice(0, 32);
}

/** Returns the SHA-256 hash in hex. */
export function hashBytes(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex');
}
