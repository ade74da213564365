// Finds students who may have submitted nothing because a partner submitted for both. That's only
// evidence about an upload's authors, and the teacher decides.

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decodeText, scanTokens } from '../../../text/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { splitWords } from '../../inputs/assignment/find-mentions.ts';
import { NameSearch } from '../../inputs/assignment/name-search.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { getColumnKind } from '../../inputs/tables/column-kinds.ts';
import type { Authorship } from '../../store/authorship.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { SideFile } from '../../uploads/unpacking/side-file.ts';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  Partner,
} from '../attempts/class-submissions.ts';
import { toNamePattern } from '../attempts/file-patterns.ts';
import { hasStartedWork } from '../attempts/find-exercise-files.ts';
import { thresholds } from '../attempts/thresholds.ts';
import { readFields, truncateMiddle } from './read-fields.ts';

/**
 * Finds students without work who are named together with a submitter in signatures, code comments
 * or other files. `trees` is the folder that holds the students' files.
 */
export function findPartners(
  { learners, looseFiles, authors }: Pick<ClassSubmissions, 'learners' | 'looseFiles' | 'authors'>,
  assignment: Assignment,
  trees: string,
): Partner[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const withoutWork = learners.filter(
    (learner) => !hasStartedWork(learner, exercises) && learner.possibleMatches.length === 0,
  );
  if (withoutWork.length === 0) return [];
  const search = new NameSearch(learners);
  const byId = new Map(learners.map((learner) => [learner.person.id, learner]));
  // Prefilter by word, because searching every line of a large class for every student would take
  // minutes.
  const words = new Set(withoutWork.flatMap(listWords));
  const mayNameNonSubmitter = (texts: readonly string[]) =>
    splitWords(texts.join(' ')).some(({ text }) => words.has(text));
  // A teacher's list may only have first names.
  const findInList = (row: readonly string[]) =>
    search.inRow(row).length > 0 ? search.inRow(row) : search.inProse(row);
  const toPartners = (source: string, text: string, ids: readonly string[]): Partner[] => {
    const team = [...new Set(ids)].map((id) => byId.get(id)!);
    const submitters = team.filter((one) => hasStartedWork(one, exercises));
    const distinctTrees = new Set(submitters.map(({ attempts }) => attempts.at(-1)!.contents.tree));
    if (distinctTrees.size !== 1 || team.length > thresholds.maxTeamSize) return [];
    const others = team.filter((one) => withoutWork.includes(one));
    return submitters.flatMap(({ person: { id: submitter } }) =>
      others.map(({ person }) => ({ source, learner: person.id, submitter, text: text.trim() })),
    );
  };
  const reassigned = authors.filter(
    (one) => one.senders.length > 0 && !one.senders.some((id) => one.authors.includes(id)),
  );
  const inSubmissions = learners.flatMap((author) => {
    const learner = omitUploads(author, reassigned);
    const { person, attempts, sideFiles } = learner;
    const lines = [
      ...attempts.flatMap(({ contents, matches }) => [
        ...[...contents.signatures].filter((one) => !contents.rememberedSignatures.has(one)),
        ...`${contents.archivePrefix}${[...matches.files.values()].join('/')}`.split('/'),
      ]),
      ...listComments(learner, assignment, trees),
      ...sideFiles.flatMap(({ name, text }) => [
        basename(name),
        ...truncateMiddle(text).split('\n'),
      ]),
    ];
    return [...new Set(lines)].flatMap((line) => {
      const parts = [line, ...line.split(/\s(?:and|und|et|y|with|mit)\s|[&+"']/)];
      return toPartners('', line, [
        person.id,
        ...(mayNameNonSubmitter(parts) ? search.inRow(parts) : []),
      ]);
    });
  });
  const inLists = looseFiles.flatMap((file) =>
    listTeams(file).flatMap((rows) =>
      toPartners(
        toNamePattern(file.name),
        rows.flat().join(', '),
        rows.some(mayNameNonSubmitter) ? rows.flatMap(findInList) : [],
      ),
    ),
  );
  const all = [...inSubmissions, ...inLists];
  return [...new Map(all.map((one) => [`${one.learner}\n${one.submitter}`, one])).values()];
}

/** An upload that was taken from its sender says nothing about who works with its new authors. */
function omitUploads(
  learner: LearnerSubmissions,
  uploads: readonly Authorship[],
): LearnerSubmissions {
  return {
    ...learner,
    attempts: learner.attempts.filter(({ id }) => !uploads.some((one) => one.id === id)),
    sideFiles: learner.sideFiles.filter(
      ({ name }) => !uploads.some((one) => name.startsWith(`${one.name}/`)),
    ),
  };
}

/** Returns the comment lines that a student added to the stubs. */
function listComments(
  { attempts }: LearnerSubmissions,
  { exercises }: Assignment,
  trees: string,
): string[] {
  return attempts.flatMap(({ contents, matches }) =>
    exercises.flatMap(({ exercise }) => {
      const file = matches.files.get(exercise.id);
      const text = file ? decodeText(readFileSync(join(trees, contents.tree, file))) : '';
      const comments = [...scanTokens(text)].filter(({ kind }) => kind === 'comment');
      const lines = comments
        .flatMap((comment) => comment.text.split('\n'))
        .map((line) => line.trim());
      return lines.filter((line) => !getStub(exercise).text.includes(line));
    }),
  );
}

function listWords({ person: { id, name, email, logins = [] } }: LearnerSubmissions): string[] {
  const text = [id, name, normalizeId(name).replaceAll(' ', ''), email, ...logins].join(' ');
  return splitWords(text.replace(/@\S+/g, '')).map((word) => word.text);
}

/**
 * Lists the possible teams in a file: each row, and each set of rows with the same value in a group
 * column.
 */
function listTeams({ name, text }: SideFile): (readonly string[])[][] {
  const teams = new Map<unknown, (readonly string[])[]>();
  for (const { label, value, contexts } of readFields(name, text ?? '')) {
    // In JSON, the first two contexts are the key and the object's own values.
    const row = contexts[contexts.length > 2 ? 2 : 0] ?? [];
    if (row.length < 50) teams.set(row, [row]);
    if (getColumnKind(label) === 'group') teams.getOrInsert(value, []).push(row);
  }
  return [...teams.values()];
}
