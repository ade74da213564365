/** Who gets a file, by the platform's number, and what the file is called there. */
type Taken = readonly [who: string, file: string] | null;

function readMoodlePart(part: string): Taken {
  const [, number = '', type, plugin, ...rest] = part.split('_');
  const isKnown = /^assign(submission|feedback)$/.test(type ?? '') && plugin === 'file';
  return /^\d+$/.test(number) && isKnown ? [number, rest.join('_')] : null;
}

const isHidden = (path: string) => /(^|\/)[.~][^/]*$/.test(path);

/** The rules of Moodle's importziplib.php before 4.1: the whole path has five parts. */
export function takeIntoOldMoodle(path: string): Taken {
  return isHidden(path) || path.split('_').length < 5 ? null : readMoodlePart(path);
}

/** Its later rules: the first folder or file that has four parts decides. */
export function takeIntoMoodle(path: string): Taken {
  const parts = path.split('/');
  const at = parts.findIndex(readMoodlePart);
  if (isHidden(path) || at < 0) return null;
  const [who, rest] = readMoodlePart(parts[at]!)!;
  return [who, [rest, ...parts.slice(at + 1)].join('/')];
}

/** The rules of Canvas' abstract_assignment.rb. Here the file is the number of the learner's own. */
export function takeIntoCanvas(path: string): Taken {
  const name = path.split('/').at(-1)!;
  const parts = name.split('_').filter((part) => part !== 'LATE');
  if (name.startsWith('._') || parts.at(-1)!.startsWith('link')) return null;
  const [who, file] =
    parts[0] === 'anon' ? parts.slice(1) : parts.filter((one) => /^\d+$/.test(one));
  return who && file ? [who, file] : null;
}
