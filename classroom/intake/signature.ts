import { makeVisible } from '../../text/index.ts';

/** The note that `course hand-in` puts into its archive. */
export const handInNote = 'hand-in.txt';

/** Characters of a signature that are read. */
export const longestSignature = 200;

/** The line of the note that says whose hand-in it is. */
export function writeSignature(from: string): string {
  return `From: ${from}`;
}

/** Whose a hand-in says that it is; undefined for any other file, and for a note without that line. */
export function readSignature(path: string, content: Buffer): string | undefined {
  if (path.split('/').at(-1) !== handInNote) return undefined;
  const [, from] = /^From: (.*\S)/m.exec(content.toString()) ?? [];
  return from && makeVisible(from.slice(0, longestSignature));
}
