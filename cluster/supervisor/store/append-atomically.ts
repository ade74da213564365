import { fstatSync, ftruncateSync, writeSync } from 'node:fs';

/**
 * Appends all of the text or none of it, and returns its length in bytes. The file must be open for
 * appending. If the disk is full, it truncates the partial write and throws, so that later writes
 * don't follow half a line.
 */
export function appendAtomically(file: number, text: string | Buffer): number {
  const bytes = Buffer.from(text as string);
  const originalSize = fstatSync(file).size;
  try {
    for (let offset = 0; offset < bytes.length;) offset += writeSync(file, bytes, offset);
  } catch (error) {
    ftruncateSync(file, originalSize);
    throw error;
  }
  return bytes.length;
}
