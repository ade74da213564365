import { readGivenBytes } from '../setup/files.ts';
import { decodeFile } from '../tables/encoding.ts';

/** The assignment that the teacher named, in any encoding. Throws ClassInputError when it cannot be read. */
export function readAssignmentFile(path: string): { text: string; path: string } {
  return { text: decodeFile(readGivenBytes(path, 'assignment'), path), path };
}
