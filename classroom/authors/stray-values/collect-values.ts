// Finds text about students that no parser consumed, so that the teacher can be asked about it.
// Each value records its origin: the `roster`, a `list` (a loose file next to the submissions), a
// `receipt` (a file that the platform added to most submissions) or a student's own `note`. An
// entry is a submitted file or folder, which a team may share, and an attempt is one upload of a
// student's work.

import { basename } from 'node:path';
import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { getExtendedDueMs } from '../../inputs/assignment/late-policy.ts';
import type { NameSearch } from '../../inputs/assignment/name-search.ts';
import { isBlankValue } from '../../inputs/assignment/roster-cells.ts';
import type { RosterLearner, RosterNote } from '../../inputs/assignment/roster-learner.ts';
import { isIrrelevantField, mentions } from '../../inputs/assignment/vocabulary.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { isExpectedFile, type SideFile } from '../../uploads/unpacking/side-file.ts';
import {
  type ClassSubmissions,
  hasAttempts,
  type LearnerSubmissions,
  type LoadedAttempt,
} from '../attempts/class-submissions.ts';
import { toNamePattern } from '../attempts/file-patterns.ts';
import { getAttemptKey } from '../attempts/format-learner.ts';
import type { TimeContext } from '../attempts/read-time.ts';
import { thresholds } from '../attempts/thresholds.ts';
import { parseContent, type UnparsedValue } from '../attempts/unparsed-value.ts';
import { listUngradedFiles } from './ask-about-ungraded-files.ts';
import { type Field, readFields, readSubmittedFields, rowOf } from './read-fields.ts';
import { mayBeRemark } from './remarks.ts';

/**
 * The subject (the key that a teacher's answer is stored under) for values found in file and folder
 * names.
 */
const fileNamesSubject = 'names of files';

const noteSubjects: Record<RosterNote['kind'], string> = {
  text: 'text beside the table',
  comment: 'cell comments',
  'struck-row': 'struck-through rows',
  'struck-through': 'struck-through cells',
  uncalculated: 'formulas without a result',
};

/** Files that are always a student's own notes, no matter how many submissions have one. */
export const notesFilePattern = /\.md$|^(?:readme|notes?\b|todo|package\.json)/i;

interface Context {
  readonly byId: ReadonlyMap<string, LearnerSubmissions>;
  readonly search: NameSearch;
  readonly assignment: Assignment;
  readonly answers: Answers;
}

/**
 * Collects the values that no parser consumed from the roster, the files next to the submissions,
 * and the submissions themselves.
 */
export function collectValues(
  { learners, looseFiles, answers }: Pick<ClassSubmissions, 'learners' | 'looseFiles' | 'answers'>,
  search: NameSearch,
  assignment: Assignment,
): UnparsedValue[] {
  const byId = new Map(learners.map((learner) => [learner.person.id, learner]));
  const context = { byId, search, assignment, answers };
  const inSubmissions = keepLatest(learners.flatMap((one) => readSubmission(one, context)));
  return [
    ...collectRosterValues(learners, search, assignment),
    ...keepLatest(looseFiles.flatMap((file) => readLooseFile(file, context))),
    ...[...Map.groupBy(inSubmissions, ({ subject }) => subject).values()].flatMap((values) =>
      separateReceipts(values, learners),
    ),
  ];
}

/** Collects the roster's unparsed cells and its notes. */
export function collectRosterValues(
  learners: readonly Pick<LearnerSubmissions, 'person'>[],
  search: NameSearch,
  assignment: TimeContext['assignment'],
): UnparsedValue[] {
  const create = (
    person: RosterLearner,
    subject: string,
    label: string,
    text: string,
  ): UnparsedValue => {
    const content = parseContent(label, text, { person, assignment });
    return {
      subject,
      source: subject,
      origin: 'roster',
      label,
      text,
      learner: person.id,
      ...content,
    };
  };
  const cells = learners.flatMap(({ person }) =>
    Object.entries(person.unparsedCells ?? {}).map(([column, text]) => ({
      ...create(person, column, column, text),
      // A number below 100 is more often a score than a partner's id.
      mentionedIds: search
        .inCell(text, mentions(column, 'group', 'team'))
        .filter((one) => one !== person.id),
    })),
  );
  const byText = Map.groupBy(cells, ({ subject, text }) => `${subject}\n${text}`);
  const notes = learners.flatMap(({ person }) =>
    (person.rosterNotes ?? []).map(({ kind, column = '', text, isShared }) => ({
      ...create(person, noteSubjects[kind], column, text),
      noteKind: kind,
      isShared,
    })),
  );
  const withPeers = [...byText.values()].flatMap((group) => {
    const peers = group.map(({ learner }) => learner);
    return group.map((cell) => ({ ...cell, peers }));
  });
  return [...withPeers, ...notes];
}

function readLooseFile({ name, text }: SideFile, context: Context): UnparsedValue[] {
  const { byId, search } = context;
  const fields = readFields(name, text ?? '');
  const isGeneral = !isExpectedFile(name) && search.inRow([name]).length === 0;
  const named = new Set(fields.flatMap((field) => search.inRow(rowOf(field))));
  const submitters = [...byId.values()].filter(hasAttempts);
  const namedSubmitters = submitters.filter(({ person }) => named.has(person.id));
  // A platform's list names almost everyone in full. A teacher's notes name a few, often by first
  // name.
  const isNotes = isGeneral && namedSubmitters.length <= submitters.length * thresholds.sparseShare;
  const inRow = (row: readonly string[]) => (isNotes ? search.inProse(row) : search.inRow(row));

  const values = fields.flatMap((field) => {
    // Use the closest context that names someone: the field's row, its enclosing records, or the
    // file name.
    const row = rowOf(field);
    const find = (texts: readonly string[]) => (texts === row ? inRow(row) : search.inRow(texts));
    const nearest = [...field.contexts, [name]].find((texts) => find(texts).length > 0) ?? [];
    const mentioned = find(nearest).map((id) => byId.get(id)!);
    const entries = new Set(mentioned.map(({ attempts }) => attempts[0]?.path));
    // A value outside any row, in a list of many students, describes the list as a whole.
    if (entries.size > 1 && nearest !== row) return [];
    const isShared = entries.size > 1 && mentioned.length < byId.size;
    const keepsWords = isGeneral && !isNotes && nearest === row;
    return mentioned.flatMap((learner) => {
      const value = readField(name, field, learner, mentioned, context, nearest);
      const isKept = value && (isRecognized(value, field.label) || keepsWords);
      return isKept ? { ...value, origin: 'list' as const, isShared } : [];
    });
  });
  if (!isGeneral) return values;

  // Just being listed can be the message, as in `late.txt` or "Cora is in hospital".
  const source = toNamePattern(name);
  const label = source.replace(/\.\w+$/, '');
  const recognized = new Set(values.filter((one) => isRecognized(one, '')).map(learnerOf));
  const content = parseContent('', label, context);
  // A platform's list of submissions also has a row for each student who submitted nothing.
  const listsSubmissions = !isNotes && recognized.size > 0 && !mentions(label, 'noGrade');
  const rows = [...Map.groupBy(fields, rowOf)].flatMap(([row, cells]) => {
    const ids = inRow(row);
    const isEmptyRow = (id: string) =>
      listsSubmissions &&
      !hasAttempts(byId.get(id)!) &&
      !cells.some((cell) => mayBeRemark(cell, search));
    const isShared = ids.length > 1 && content.late === undefined;
    const value = { subject: source, source, label, text: row.join(' ').trim(), isShared };
    return ids
      .filter(
        (learner) =>
          !(recognized.has(learner) || isEmptyRow(learner)) || mentions(label, 'excused'),
      )
      .map((learner): UnparsedValue => ({ ...value, ...content, origin: 'list', learner }));
  });
  return [...rows, ...values];
}

function readSubmission(learner: LearnerSubmissions, context: Context): UnparsedValue[] {
  const { byId, search } = context;
  const entry = learner.attempts[0]?.path;
  // In a team's file, each member may have their own deadline.
  const isAboutTeammate = ({ contexts }: Field) => {
    const ids = contexts.map((texts) => search.inRow(texts)).find((subset) => subset.length > 0);
    return ids?.every(
      (id) => id !== learner.person.id && byId.get(id)!.attempts[0]?.path === entry,
    );
  };
  const inFiles = learner.sideFiles.flatMap((file) =>
    readSubmittedFields(file).flatMap((field) => {
      const value = readField(file.name, field, learner, [learner], context);
      return value && isRecognized(value, field.label) && !isAboutTeammate(field) ? value : [];
    }),
  );
  const inNames = learner.attempts.flatMap((attempt) =>
    listPathSegments(attempt, learner).flatMap((value) => {
      const field = { label: '', value, contexts: [] };
      const found = readField(fileNamesSubject, field, learner, [], context);
      const change = { label: 'timestamp', attempt: getAttemptKey(attempt) };
      return found?.isNearDeadline ? { ...found, ...change } : [];
    }),
  );
  // We can't read "extension-approved.pdf", but its name says enough.
  const documents = listUngradedFiles(learner).flatMap(({ name }) => {
    const field = { label: '', value: basename(name), contexts: [] };
    const isExtensionLetter = mentions(field.value, 'extension') && !name.endsWith('.ts');
    return (isExtensionLetter && readField(fileNamesSubject, field, learner, [], context)) || [];
  });
  return [...inFiles, ...inNames, ...documents];
}

function readField(
  file: string,
  { label, value: text }: Field,
  learner: LearnerSubmissions,
  owners: readonly LearnerSubmissions[],
  { search, assignment, answers }: Context,
  row: readonly string[] = [],
): UnparsedValue | null {
  const source = toNamePattern(file, owners);
  const key = search.inCell(label).length > 0 ? '' : label;
  const subject = key ? `${source}: ${key}` : source;
  if (!answers.has(subject) && isIrrelevantField(label, text)) return null;
  return {
    subject,
    source,
    origin: 'note',
    label: key || source.replace(/\.\w+$/, ''),
    text,
    learner: learner.person.id,
    attempt: findAttempt(learner, [file, ...row]),
    ...parseContent(key, text, { person: learner.person, assignment }),
  };
}

/** Checks whether a parser or a keyword matches anything in the value. */
function isRecognized(value: UnparsedValue, label: string): boolean {
  const { text, isNearDeadline, duration, late } = value;
  if (mentions(label, 'chosenAttempt')) return true;
  if (isBlankValue(text)) return false;
  return (
    isNearDeadline ||
    duration !== null ||
    late !== undefined ||
    mentions(label, 'extension', 'allowance', 'late', 'excused') ||
    mentions(text, 'extension', 'excused', 'noGrade', 'hasWork', 'void')
  );
}

/**
 * Lists the segments of an attempt's paths, with the student's ids removed because they can look
 * like dates.
 */
function listPathSegments(
  { relativePath, upload, contents, matches }: LoadedAttempt,
  { person }: LearnerSubmissions,
): string[] {
  const { id, logins = [id] } = person;
  const paths = [relativePath, contents.archivePrefix, upload, ...matches.files.values()];
  return [...new Set(paths.flatMap((path) => path.split('/')))].map((name) =>
    name.replace(/\d{5,}/g, (number) =>
      logins.some((login) => login.includes(normalizeId(number))) ? '' : number,
    ),
  );
}

/** Returns the key of the attempt that one of the texts names, or else of the last attempt. */
function findAttempt(
  { attempts }: LearnerSubmissions,
  texts: readonly string[],
): string | undefined {
  const isNamed = (start: string) => texts.some((text) => `${text}/`.includes(`${start}/`));
  const inEntry = attempts.filter(({ name }) => isNamed(name));
  const exactMatch = inEntry.findLast(({ name, upload }) => isNamed(`${name}/${upload}`));
  const attempt = exactMatch ?? inEntry.at(-1) ?? attempts.at(-1);
  return attempt && getAttemptKey(attempt);
}

/**
 * Keeps the latest of several times for one attempt, as in a log, so that a student gains nothing
 * by adding one.
 */
function keepLatest(values: readonly UnparsedValue[]): UnparsedValue[] {
  const magnitude = ({ date, duration }: UnparsedValue) =>
    date ? date.days[0]! + (date.timeMs ?? 0) : getExtendedDueMs(0, duration?.length ?? null)!;
  const kind = (one: UnparsedValue) => (one.isNearDeadline ? 'time' : one.duration ? '' : one.text);
  const key = (one: UnparsedValue) => [one.subject, one.learner, one.attempt, kind(one)].join('\n');
  const sorted = values.toSorted((a, b) => magnitude(a) - magnitude(b));
  return [...new Map(sorted.map((value) => [key(value), value])).values()];
}

/**
 * Marks values that most submissions have as platform receipts, and drops those that come from a
 * template or from the download itself.
 */
function separateReceipts(
  values: UnparsedValue[],
  learners: readonly LearnerSubmissions[],
): UnparsedValue[] {
  const submitterCount = learners.filter(hasAttempts).length;
  const count = (subset: UnparsedValue[]) => new Set(subset.map(learnerOf)).size;
  const isInMost = (subset: UnparsedValue[]) =>
    count(subset) > submitterCount * thresholds.sparseShare;
  const isRepeated = (subset: UnparsedValue[]) =>
    isInMost(subset) &&
    count(subset) >= Math.max(2, Math.min(submitterCount, thresholds.sparseCount + 1));
  const byText = [...Map.groupBy(values, ({ text }) => text).values()];
  if (notesFilePattern.test(values[0]!.source))
    return byText.filter((group) => !isRepeated(group)).flat();
  if (byText.length === 1 && values[0]!.late === undefined && isRepeated(values)) return [];
  return isInMost(values) ? values.map((value) => ({ ...value, origin: 'receipt' })) : values;
}

function learnerOf({ learner }: UnparsedValue): string {
  return learner;
}
