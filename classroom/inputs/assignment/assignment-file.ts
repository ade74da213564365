import { readInputBytes } from '../common/read-input-bytes.ts';
import { decodeFile } from '../tables/encoding.ts';

/** Reads an assignment file. Throws ClassInputError if it can't be read. */
export function readAssignmentFile(path: string): { text: string; path: string } {
  return { text: decodeFile({ bytes: readInputBytes(path, 'assignment'), path }), path };
}
