import { readInputBytes } from '../common/read-input-bytes.ts';
import { decodeFile } from '../tables/encoding.ts';

/** Reads an assignment file in any encoding. Throws ClassInputError if it can't be read. */
export function readAssignmentFile(path: string): { text: string; path: string } {
  return { text: decodeFile(readInputBytes(path, 'assignment'), path).text, path };
}
