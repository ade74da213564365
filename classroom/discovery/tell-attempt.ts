import type { ReadAttempt } from './arrival.ts';
import { findFiles, isNamedFor, listOthers } from './find-file.ts';

const shown = 5;

/** What of an attempt cannot be graded and what to do, a line each. `exercises` are those that count. */
export function tellAttempt(attempt: ReadAttempt, exercises: readonly string[]): string[] {
  const { problem } = attempt.work;
  const missing = listMissing(attempt, exercises, 'not-gradable');
  if (missing.length === 0) return [];
  if (problem !== null) return [`It can't be read: ${problem}.`];
  return [...missing.flatMap((id) => tellExercise(attempt, id)), ...tellOthers(attempt, missing)];
}

/** What was left out of an attempt, a line each: that matters where an exercise may be among it. */
export function tellLeftOut(attempt: ReadAttempt, exercises: readonly string[]): string[] {
  const { problem, leftOut, remarks } = attempt.work;
  const isUnsure = listMissing(attempt, exercises, 'not-gradable').length > 0;
  return isUnsure && problem === null && leftOut.length > 0
    ? remarks.map((remark) => `${remark}.`)
    : [];
}

/** What is good to know of an attempt, a line each: what was passed over, and what looks like work but counts as none. */
export function tellPassedOver(attempt: ReadAttempt, exercises: readonly string[]): string[] {
  const { found } = attempt;
  const [others, missing] = [listOthers(attempt), listMissing(attempt, exercises, 'not-submitted')];
  return [
    ...exercises.flatMap((id) => {
      const files = found.passedOver.get(id);
      return files
        ? [`${found.files.get(id)} was used for ${id} instead of ${listNames(files)}.`]
        : [];
    }),
    ...(others.length > 0 && missing.length > 0
      ? [`${listNames(others)} won't be graded, and ${tellMissing(missing)}.`]
      : []),
  ];
}

/** What there is in an attempt that holds nothing that counts. */
export function tellInstead({ work, found }: ReadAttempt, exercises: readonly string[]): string {
  if (found.files.size === 0) return `It contains no TypeScript, only ${listNames(work.notes)}.`;
  const files = listNames([...found.files.values()]);
  const others = [...found.files.keys()].slice(0, shown).join(', ');
  return `It contains only ${files} for ${others}, which isn't part of this assignment, and ${tellMissing(exercises)}.`;
}

/** The exercises of which an attempt has no file to grade, in one of the two ways. */
export function listMissing(
  attempt: ReadAttempt,
  exercises: readonly string[],
  how: 'not-gradable' | 'not-submitted',
): string[] {
  return [...findFiles(attempt, exercises)].flatMap(([id, found]) =>
    'missing' in found && found.missing === how ? [id] : [],
  );
}

/** Why an exercise's own files cannot be graded. */
function tellExercise({ name, found, elsewhere }: ReadAttempt, id: string): string[] {
  const [files, unfit, branch] = [found.unclear.get(id), found.unfit.get(id), elsewhere.get(id)];
  if (branch === 'HEAD')
    return [`${id} is in the repository's last commit, but missing from its working tree.`];
  if (branch)
    return [
      `The work on ${id} is only on the branch "${branch}". Check out that branch or merge it.`,
    ];
  if (unfit) return [`"${unfit.path}" can't be graded as ${id}: ${unfit.why}.`];
  if (!files) return [];
  const several = files.every((file) => file.includes('/'))
    ? ` If "${name}" contains several students' work, run the command on that folder.`
    : '';
  return [`${id} could be ${listNames(files, 'or')}. Move the wrong ones elsewhere.${several}`];
}

/** Files that may be what is missing, although neither name nor content makes it sure. */
function tellOthers({ work, found }: ReadAttempt, missing: readonly string[]): string[] {
  const named = work.notes.filter((note) => missing.some((id) => isNamedFor(note, id)));
  const others = [...work.others, ...named];
  const unknown = `${listNames(found.others)} doesn't match any known exercise, and ${tellMissing(missing)}. If it's the missing work, rename it to ${missing[0]}.ts.`;
  const isAlone = work.files.size === 0 && work.leftOut.length === 0;
  const other = isAlone
    ? `It contains no TypeScript, only ${listNames(others)}.`
    : `${listNames(others)} can't be graded, and ${tellMissing(missing)}.`;
  return [...(found.others.length > 0 ? [unknown] : []), ...(others.length > 0 ? [other] : [])];
}

function tellMissing(exercises: readonly string[]): string {
  if (exercises.length > shown) return `${exercises.length} exercises are missing`;
  return `${exercises.join(', ')} ${exercises.length > 1 ? 'are' : 'is'} missing`;
}

function listNames(names: readonly string[], last = 'and'): string {
  const few = names.slice(0, shown).map((name) => JSON.stringify(name));
  if (names.length > shown) few.push(`${names.length - shown} more`);
  return few.length < 2 ? few.join('') : `${few.slice(0, -1).join(', ')} ${last} ${few.at(-1)}`;
}
