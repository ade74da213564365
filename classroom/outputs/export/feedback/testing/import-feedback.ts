/**
 * The platform's id for a file's recipient, and the file's name there. Null if the platform would
 * ignore the file.
 */
type ImportedFile = readonly [who: string, file: string] | null;

function parseMoodleSegment(part: string): ImportedFile {
  const [, number = '', type, plugin, ...rest] = part.split('_');
  const isKnown = /^assign(submission|feedback)$/.test(type ?? '') && plugin === 'file';
  return /^\d+$/.test(number) && isKnown ? [number, rest.join('_')] : null;
}

const isHidden = (path: string) => /(^|\/)[.~][^/]*$/.test(path);

/** Simulates Moodle's importziplib.php before 4.1, where the whole path must have five parts. */
export function importFeedbackIntoOldMoodle(path: string): ImportedFile {
  return isHidden(path) || path.split('_').length < 5 ? null : parseMoodleSegment(path);
}

/** Simulates Moodle 4.1 and later, which uses the first folder or file name with four parts. */
export function importFeedbackIntoMoodle(path: string): ImportedFile {
  const parts = path.split('/');
  const index = parts.findIndex(parseMoodleSegment);
  if (isHidden(path) || index < 0) return null;
  const [recipient, rest] = parseMoodleSegment(parts[index]!)!;
  return [recipient, [rest, ...parts.slice(index + 1)].join('/')];
}

/**
 * Simulates Canvas's abstract_assignment.rb. The second element is the id of the student's own
 * file.
 */
export function importFeedbackIntoCanvas(path: string): ImportedFile {
  const name = path.split('/').at(-1)!;
  const parts = name.split('_').filter((part) => part !== 'LATE');
  if (name.startsWith('._') || parts.at(-1)!.startsWith('link')) return null;
  const [recipient, file] =
    parts[0] === 'anon' ? parts.slice(1) : parts.filter((part) => /^\d+$/.test(part));
  return recipient && file ? [recipient, file] : null;
}
