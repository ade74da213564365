import { userInfo } from 'node:os';

/** The name under which decisions are recorded: COURSE_MARKER, or else the user of this computer. Null where there is neither. */
export function nameAuthor(): string | null {
  try {
    return process.env.COURSE_MARKER?.trim() || userInfo().username;
  } catch {
    // A container can run as a user that has no name.
    return null;
  }
}
