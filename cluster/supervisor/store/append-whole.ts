import { fstatSync, ftruncateSync, writeSync } from 'node:fs';

/**
 * Writes a text behind what a file has, and gives its length in bytes. The file must be open for appending. Throws when the disk is
 * full: then nothing of the text is there, and what comes next does not stand behind half of it.
 */
export function appendWhole(file: number, text: string | Buffer): number {
  const bytes = Buffer.from(text as string);
  const before = fstatSync(file).size;
  try {
    for (let at = 0; at < bytes.length; ) at += writeSync(file, bytes, at);
  } catch (error) {
    ftruncateSync(file, before);
    throw error;
  }
  return bytes.length;
}
