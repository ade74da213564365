import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';

/** Writes a checksum next to a file, to detect corruption or a file from another cluster. */
export function writeChecksum(path: string, text: string): void {
  writeFileSync(getChecksumPath(path), hash(text), { mode: 0o600, flush: true });
}

/**
 * Returns true if a file matches its checksum. Files from older versions have none, and are trusted
 * unless they're empty.
 */
export function isIntact(path: string): boolean {
  const checksumPath = getChecksumPath(path);
  if (!existsSync(checksumPath)) return statSync(path).size > 0;
  return readFileSync(checksumPath, 'utf8') === hash(readFileSync(path));
}

export function getChecksumPath(path: string): string {
  return `${path}.sha256`;
}

function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
