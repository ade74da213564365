import type { LoadedAttempt } from './class-submissions.ts';
import { findExerciseFiles, isNamedAfter, listUngradableFiles } from './find-exercise-files.ts';

const shown = 5;

/** What of an attempt cannot be graded and what to do, a line each. `exercises` are those that count. */
export function tellAttempt(attempt: LoadedAttempt, exercises: readonly string[]): string[] {
  const { problem } = attempt.contents;
  const missing = listMissing(attempt, exercises, 'not-gradable');
  if (missing.length === 0) return [];
  if (problem !== null) return [`It can't be read: ${problem}.`];
  return [...missing.flatMap((id) => tellExercise(attempt, id)), ...tellOthers(attempt, missing)];
}

/** What was left out of an attempt, a line each: that matters where an exercise may be among it. */
export function tellLeftOut(attempt: LoadedAttempt, exercises: readonly string[]): string[] {
  const { problem, leftOut, remarks } = attempt.contents;
  const isUnsure = listMissing(attempt, exercises, 'not-gradable').length > 0;
  return isUnsure && problem === null && leftOut.length > 0
    ? remarks.map((remark) => `${remark}.`)
    : [];
}

/** What is good to know of an attempt, a line each: what was passed over, and what looks like work but counts as none. */
export function tellPassedOver(attempt: LoadedAttempt, exercises: readonly string[]): string[] {
  const { matches } = attempt;
  const [others, missing] = [
    listUngradableFiles(attempt),
    listMissing(attempt, exercises, 'not-submitted'),
  ];
  return [
    ...exercises.flatMap((id) => {
      const files = matches.passedOver.get(id);
      return files
        ? [`${matches.files.get(id)} was used for ${id} instead of ${listNames(files)}.`]
        : [];
    }),
    ...(others.length > 0 && missing.length > 0
      ? [`${listNames(others)} won't be graded, and ${tellMissing(missing)}.`]
      : []),
  ];
}

/** What there is in an attempt that holds nothing that counts. */
export function tellInstead(
  { contents, matches }: LoadedAttempt,
  exercises: readonly string[],
): string {
  if (matches.files.size === 0)
    return `It contains no TypeScript, only ${listNames(contents.notes)}.`;
  const files = listNames([...matches.files.values()]);
  const others = [...matches.files.keys()].slice(0, shown).join(', ');
  return `It contains only ${files} for ${others}, which isn't part of this assignment, and ${tellMissing(exercises)}.`;
}

/** The exercises of which an attempt has no file to grade, in one of the two ways. */
export function listMissing(
  attempt: LoadedAttempt,
  exercises: readonly string[],
  how: 'not-gradable' | 'not-submitted',
): string[] {
  return [...findExerciseFiles(attempt, exercises)].flatMap(([id, found]) =>
    'missing' in found && found.missing === how ? [id] : [],
  );
}

/** Why an exercise's own files cannot be graded. */
function tellExercise({ name, matches, otherBranches }: LoadedAttempt, id: string): string[] {
  const [files, unfit, branch] = [
    matches.unclear.get(id),
    matches.unfit.get(id),
    otherBranches.get(id),
  ];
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
function tellOthers({ contents, matches }: LoadedAttempt, missing: readonly string[]): string[] {
  const named = contents.notes.filter((note) => missing.some((id) => isNamedAfter(note, id)));
  const others = [...contents.others, ...named];
  const unknown = `${listNames(matches.others)} doesn't match any known exercise, and ${tellMissing(missing)}. If it's the missing work, rename it to ${missing[0]}.ts.`;
  const isAlone = contents.files.size === 0 && contents.leftOut.length === 0;
  const other = isAlone
    ? `It contains no TypeScript, only ${listNames(others)}.`
    : `${listNames(others)} can't be graded, and ${tellMissing(missing)}.`;
  return [...(matches.others.length > 0 ? [unknown] : []), ...(others.length > 0 ? [other] : [])];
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
