import { basename } from 'node:path';
import { groupBy } from '../../platform/index.ts';
import type { Answers } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { getExtendedDueMs } from '../assignment/late-policy.ts';
import { isBlankValue } from '../assignment/roster-cells.ts';
import type { RosterNote } from '../assignment/roster-learner.ts';
import { isIrrelevantField, mentions } from '../assignment/vocabulary.ts';
import {
  type ClassSubmissions,
  hasAttempts,
  type LearnerSubmissions,
  type LoadedAttempt,
} from '../discovery/class-submissions.ts';
import { getAttemptKey } from '../discovery/format-learner.ts';
import { isExpectedFile, type SideFile } from '../intake/side-file.ts';
import type { NameSearch } from '../matching/name-search.ts';
import { normalizeId } from '../matching/normalize.ts';
import { listUngraded } from './beside-zero.ts';
import { kindOfName } from './kind-of-file.ts';
import { type Field, readFields, readOwnFields, rowOf } from './read-fields.ts';
import { thresholds } from './thresholds.ts';
import { parseContent, type UnreadValue } from './unread-value.ts';

/** The subject of times in the names of entries, folders and files. */
const fileNames = 'names of files';

const asideSubjects: Record<RosterNote['kind'], string> = {
  text: 'text beside the table',
  comment: 'cell comments',
  'struck-row': 'struck-through rows',
  'struck-through': 'struck-through cells',
  uncalculated: 'formulas without a result',
};

/** These are a learner's own, however many submissions have one. */
export const notesFile = /\.md$|^(?:readme|notes?\b|todo|package\.json)/i;

interface Context {
  readonly byId: ReadonlyMap<string, LearnerSubmissions>;
  readonly search: NameSearch;
  readonly assignment: Assignment;
  readonly answers: Answers;
}

/** Gathers the values that no reader has used: from the roster, from files beside the submissions, and from the submissions. */
export function collectValues(
  { learners, looseFiles, answers }: Pick<ClassSubmissions, 'learners' | 'looseFiles' | 'answers'>,
  search: NameSearch,
  assignment: Assignment,
): UnreadValue[] {
  const byId = new Map(learners.map((learner) => [learner.person.id, learner]));
  const context = { byId, search, assignment, answers };
  const inSubmissions = keepLatest(learners.flatMap((one) => readSubmission(one, context)));
  return [
    ...readRoster(learners, context),
    ...keepLatest(looseFiles.flatMap((file) => readList(file, context))),
    ...[...groupBy(inSubmissions, ({ subject }) => subject).values()].flatMap((values) =>
      separateReceipts(values, learners),
    ),
  ];
}

function readRoster(
  learners: readonly LearnerSubmissions[],
  { search, assignment }: Context,
): UnreadValue[] {
  const create = (learner: string, subject: string, label: string, text: string): UnreadValue => {
    const content = parseContent(label, text, assignment);
    return { subject, source: subject, origin: 'roster', label, text, learner, ...content };
  };
  const cells = learners.flatMap(({ person: { id, unparsedCells = {} } }) =>
    Object.entries(unparsedCells).map(([column, text]) => ({
      ...create(id, column, column, text),
      // A number below 100 is more often a score than a partner's id.
      named: search.inCell(text, mentions(column, 'group', 'team')).filter((one) => one !== id),
    })),
  );
  const alike = groupBy(cells, ({ subject, text }) => `${subject}\n${text}`);
  const asides = learners.flatMap(({ person }) =>
    (person.rosterNotes ?? []).map(({ kind, column = '', text, isShared }) => ({
      ...create(person.id, asideSubjects[kind], column, text),
      aside: kind,
      isShared,
    })),
  );
  const withPeers = [...alike.values()].flatMap((same) => {
    const peers = same.map(({ learner }) => learner);
    return same.map((cell) => ({ ...cell, peers }));
  });
  return [...withPeers, ...asides];
}

function readList({ name, text }: SideFile, context: Context): UnreadValue[] {
  const { byId, search } = context;
  const fields = readFields(name, text ?? '');
  const isGeneral = !isExpectedFile(name) && search.inRow([name]).length === 0;
  const named = new Set(fields.flatMap((field) => search.inRow(rowOf(field))));
  const working = [...byId.values()].filter(hasAttempts);
  const namedWorking = working.filter(({ person }) => named.has(person.id));
  // A platform's list names almost everyone in full. A teacher's notes name a few, often by first name.
  const isNotes = isGeneral && namedWorking.length <= working.length * thresholds.sparseShare;
  const inRow = (row: readonly string[]) => (isNotes ? search.inProse(row) : search.inRow(row));

  const values = fields.flatMap((field) => {
    // The nearest texts that name somebody: the field's row, the records around it, or the file's name.
    const row = rowOf(field);
    const find = (texts: readonly string[]) => (texts === row ? inRow(row) : search.inRow(texts));
    const nearest = [...field.around, [name]].find((texts) => find(texts).length > 0) ?? [];
    const people = find(nearest).map((id) => byId.get(id)!);
    const entries = new Set(people.map(({ attempts }) => attempts[0]?.path));
    // Outside any row, a value among many learners describes the whole list.
    if (entries.size > 1 && nearest !== row) return [];
    const isShared = entries.size > 1 && people.length < byId.size;
    const keepsWords = isGeneral && !isNotes && nearest === row;
    return people.flatMap((learner) => {
      const value = readField(name, field, learner, people, context, nearest);
      const isKept = value && (isRecognized(value, field.label) || keepsWords);
      return isKept ? { ...value, origin: 'list' as const, isShared } : [];
    });
  });
  if (!isGeneral) return values;

  // Being listed can be the whole message, as in `late.txt` or "Cora is in hospital".
  const source = kindOfName(name);
  const label = source.replace(/\.\w+$/, '');
  const recognized = new Set(values.filter((one) => isRecognized(one, '')).map(learnerOf));
  const content = parseContent('', label, context.assignment);
  const rows = [...new Set(fields.map(rowOf))].flatMap((row) => {
    const ids = inRow(row);
    const isShared = ids.length > 1 && content.late === undefined;
    const value = { subject: source, source, label, text: row.join(' ').trim(), isShared };
    return ids
      .filter((learner) => !recognized.has(learner) || mentions(label, 'excused'))
      .map((learner): UnreadValue => ({ ...value, ...content, origin: 'list', learner }));
  });
  return [...rows, ...values];
}

function readSubmission(learner: LearnerSubmissions, context: Context): UnreadValue[] {
  const { byId, search } = context;
  const entry = learner.attempts[0]?.path;
  // In a team's file, each member can have their own deadline.
  const isAboutTeammate = ({ around }: Field) => {
    const ids = around.map((texts) => search.inRow(texts)).find((some) => some.length > 0);
    return ids?.every(
      (id) => id !== learner.person.id && byId.get(id)!.attempts[0]?.path === entry,
    );
  };
  const inFiles = learner.sideFiles.flatMap((file) =>
    readOwnFields(file).flatMap((field) => {
      const value = readField(file.name, field, learner, [learner], context);
      return value && isRecognized(value, field.label) && !isAboutTeammate(field) ? value : [];
    }),
  );
  const inNames = learner.attempts.flatMap((attempt) =>
    listNames(attempt, learner).flatMap((value) => {
      const field = { label: '', value, around: [] };
      const found = readField(fileNames, field, learner, [], context);
      const change = { label: 'timestamp', attempt: getAttemptKey(attempt) };
      return found?.isNearDeadline ? { ...found, ...change } : [];
    }),
  );
  // The course can't read "extension-approved.pdf", but its name says enough.
  const documents = listUngraded(learner).flatMap(({ name }) => {
    const field = { label: '', value: basename(name), around: [] };
    const isLetter = mentions(field.value, 'extension') && !name.endsWith('.ts');
    return (isLetter && readField(fileNames, field, learner, [], context)) || [];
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
): UnreadValue | null {
  const source = kindOfName(file, owners);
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
    ...parseContent(key, text, assignment),
  };
}

/** Whether a parser or the vocabulary finds something in the value. */
function isRecognized(value: UnreadValue, label: string): boolean {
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

/** The parts of an attempt's paths, without the learner's ids, which can look like dates. */
function listNames(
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

/** The attempt that one of the texts names, or else the last. */
function findAttempt(
  { attempts }: LearnerSubmissions,
  texts: readonly string[],
): string | undefined {
  const isNamed = (start: string) => texts.some((text) => `${text}/`.includes(`${start}/`));
  const inEntry = attempts.filter(({ name }) => isNamed(name));
  const own = inEntry.findLast(({ name, upload }) => isNamed(`${name}/${upload}`));
  const attempt = own ?? inEntry.at(-1) ?? attempts.at(-1);
  return attempt && getAttemptKey(attempt);
}

/** A log has several times for one attempt. The latest counts, so a learner gains nothing by adding one. */
function keepLatest(values: readonly UnreadValue[]): UnreadValue[] {
  const size = ({ date, duration }: UnreadValue) =>
    date ? date.days[0]! + (date.timeMs ?? 0) : getExtendedDueMs(0, duration?.length ?? null)!;
  const kind = (one: UnreadValue) => (one.isNearDeadline ? 'time' : one.duration ? '' : one.text);
  const key = (one: UnreadValue) => [one.subject, one.learner, one.attempt, kind(one)].join('\n');
  const sorted = values.toSorted((a, b) => size(a) - size(b));
  return [...new Map(sorted.map((value) => [key(value), value])).values()];
}

/** Finds out who wrote a kind of file, and drops what comes from a template or from the download itself. */
function separateReceipts(
  values: UnreadValue[],
  learners: readonly LearnerSubmissions[],
): UnreadValue[] {
  const working = learners.filter(hasAttempts).length;
  const count = (some: UnreadValue[]) => new Set(some.map(learnerOf)).size;
  const isInMost = (some: UnreadValue[]) => count(some) > working * thresholds.sparseShare;
  const isRepeated = (some: UnreadValue[]) =>
    isInMost(some) && count(some) >= Math.max(2, Math.min(working, thresholds.sparseCount + 1));
  const alike = [...groupBy(values, ({ text }) => text).values()];
  if (notesFile.test(values[0]!.source)) return alike.filter((same) => !isRepeated(same)).flat();
  if (alike.length === 1 && values[0]!.late === undefined && isRepeated(values)) return [];
  return isInMost(values) ? values.map((value) => ({ ...value, origin: 'receipt' })) : values;
}

function learnerOf({ learner }: UnreadValue): string {
  return learner;
}
