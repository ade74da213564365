import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';

/** Notes beside a file what is in it, so that damage is noticed, and a file of another cluster. */
export function sealFile(path: string, text: string): void {
  writeFileSync(sealOf(path), hash(text), { mode: 0o600, flush: true });
}

/** Whether a file has what it was sealed with. One of an older course has no seal, and is believed unless it is empty. */
export function isIntact(path: string): boolean {
  const seal = sealOf(path);
  if (!existsSync(seal)) return statSync(path).size > 0;
  return readFileSync(seal, 'utf8') === hash(readFileSync(path));
}

/** Where the seal of a file lies. */
export function sealOf(path: string): string {
  return `${path}.sha256`;
}

function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
