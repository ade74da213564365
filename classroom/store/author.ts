import { userInfo } from 'node:os';

/**
 * Returns the name to record with manual adjustments: COURSE_MARKER, or else the OS user. Returns
 * null if there's neither.
 */
export function getAuthorName(): string | null {
  try {
    return process.env.COURSE_MARKER?.trim() || userInfo().username;
  } catch {
    // A container may run as a user without a name.
    return null;
  }
}
