// Messages for the teacher about one attempt, which is a single upload of a student's work. An
// exercise without a usable file is either `not-submitted` (a zero) or `not-gradable` (the work may
// be there, so someone has to look).
import { projectExercise } from '../../inputs/assignment/project.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import { findExerciseFiles, isNamedAfter, listUngradableFiles } from './find-exercise-files.ts';

const maxListed = 5;

/**
 * Describes what can't be graded in an attempt and how to fix it, one line each. `exercises` are
 * the assignment's exercise ids.
 */
export function describeAttemptProblems(
  attempt: LoadedAttempt,
  exercises: readonly string[],
): string[] {
  const { problem } = attempt.contents;
  const missing = listMissing(attempt, exercises, 'not-gradable');
  if (missing.length === 0) return [];
  if (problem !== null) return [`It can't be read: ${problem}.`];
  return [
    ...missing.flatMap((id) => describeExerciseProblem(attempt, id)),
    ...describeUnknownFiles(attempt, missing),
  ];
}

/**
 * Describes the files that were skipped in an attempt, one line each, if a missing exercise might
 * be among them.
 */
export function describeSkippedFiles(
  attempt: LoadedAttempt,
  exercises: readonly string[],
): string[] {
  const { problem, skippedFiles, remarks } = attempt.contents;
  const isUncertain = listMissing(attempt, exercises, 'not-gradable').length > 0;
  return isUncertain && problem === null && skippedFiles.length > 0
    ? remarks.map((remark) => `${remark}.`)
    : [];
}

/**
 * Lists informational notes about an attempt: duplicate files that weren't used, and files that
 * look like work but won't be graded.
 */
export function describeUnusedFiles(
  attempt: LoadedAttempt,
  exercises: readonly string[],
): string[] {
  const { matches } = attempt;
  const others = listUngradableFiles(attempt);
  const missing = listMissing(attempt, exercises, 'not-submitted');
  return [
    ...exercises.flatMap((id) => {
      const files = matches.duplicates.get(id);
      return files
        ? [`${matches.files.get(id)} was used for ${id} instead of ${formatQuotedList(files)}.`]
        : [];
    }),
    ...(others.length > 0 && missing.length > 0
      ? [`${formatQuotedList(others)} won't be graded, and ${formatMissing(missing)}.`]
      : []),
  ];
}

/** Describes what an attempt contains when it has none of the assignment's exercises. */
export function describeUnrelatedFiles(
  { contents, matches }: LoadedAttempt,
  exercises: readonly string[],
): string {
  if (matches.files.size === 0 && contents.files.size > 0)
    return `It contains no exercise, only ${formatQuotedList([...contents.files.keys()])}.`;
  if (matches.files.size === 0)
    return `It contains no TypeScript, only ${formatQuotedList(contents.notes)}.`;
  const files = formatQuotedList([...matches.files.values()]);
  const others = [...matches.files.keys()].slice(0, maxListed).join(', ');
  return `It contains only ${files} for ${others}, which isn't part of this assignment, and ${formatMissing(exercises)}.`;
}

/** Lists the exercises that are missing from an attempt with the given status. */
export function listMissing(
  attempt: LoadedAttempt,
  exercises: readonly string[],
  status: 'not-gradable' | 'not-submitted',
): string[] {
  return [...findExerciseFiles(attempt, exercises)].flatMap(([id, result]) =>
    'missing' in result && result.missing === status ? [id] : [],
  );
}

/** Explains why the files that match an exercise can't be graded. */
function describeExerciseProblem(
  { name, contents, matches, otherBranches }: LoadedAttempt,
  id: string,
): string[] {
  const files = matches.ambiguous.get(id);
  const invalid = matches.invalid.get(id);
  const branch = otherBranches.get(id);
  if (branch && !branch.exercises)
    return [
      `The work on ${id} may be on the branch "${branch.name}", which can't be read. Clone the repository again without --filter.`,
    ];
  if (branch?.name === 'HEAD')
    return [`${id} is in the repository's last commit, but missing from its working tree.`];
  const branches = contents.branches.flatMap((one) =>
    one.exercises?.includes(id) ? one.name : [],
  );
  // A template's branches are in every repository, and one of them may have the solution.
  if (branch)
    return [
      `There is code for ${id} only on the branch ${formatQuotedList(branches, 'and')}, but the course can't tell who wrote it. Check out a branch only if it's the student's own work. Otherwise, set the points with \`class override\`.`,
    ];
  if (invalid) return [`"${invalid.path}" can't be graded as ${id}: ${invalid.reason}.`];
  if (!files) return [];
  const multipleLearnersHint = files.every((file) => file.includes('/'))
    ? ` If "${name}" contains several students' work, run the command on that folder.`
    : '';
  return [
    `${id} could be ${formatQuotedList(files, 'or')}. Move the wrong ones elsewhere.${multipleLearnersHint}`,
  ];
}

/**
 * Describes the files that might be a missing exercise, although neither their name nor their
 * content confirms it.
 */
function describeUnknownFiles(
  { contents, matches }: LoadedAttempt,
  missing: readonly string[],
): string[] {
  const named = contents.notes.filter((note) => missing.some((id) => isNamedAfter(note, id)));
  const ungradableFiles = [...contents.ungradable, ...named];
  const { id, file } = projectExercise;
  const fix =
    missing[0] === id
      ? `put it next to a script ${file} that starts it`
      : `rename it to ${missing[0]}.ts`;
  const unrecognizedMessage = `${formatQuotedList(matches.unrecognized)} doesn't match any known exercise, and ${formatMissing(missing)}. If it's the missing work, ${fix}.`;
  const hasNoTypeScript =
    contents.files.size === 0 && contents.skippedFiles.length === 0 && missing[0] !== id;
  const ungradableMessage = hasNoTypeScript
    ? `It contains no TypeScript, only ${formatQuotedList(ungradableFiles)}.`
    : `${formatQuotedList(ungradableFiles)} can't be graded, and ${formatMissing(missing)}.`;
  return [
    ...(matches.unrecognized.length > 0 ? [unrecognizedMessage] : []),
    ...(ungradableFiles.length > 0 ? [ungradableMessage] : []),
  ];
}

function formatMissing(exercises: readonly string[]): string {
  if (exercises.length > maxListed) return `${exercises.length} exercises are missing`;
  return `${exercises.join(', ')} ${exercises.length > 1 ? 'are' : 'is'} missing`;
}

function formatQuotedList(names: readonly string[], conjunction = 'and'): string {
  const items = names.slice(0, maxListed).map((name) => JSON.stringify(name));
  if (names.length > maxListed) items.push(`${names.length - maxListed} more`);
  return items.length < 2
    ? items.join('')
    : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
}
