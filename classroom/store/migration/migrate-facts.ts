// What earlier releases stored in the `facts` table, and how to bring it up to date. They didn't
// record a version, so each migration goes by the value's shape. Its result isn't validated yet.
import { basename } from 'node:path';
import { createProfiles, RosterComparison } from '../../inputs/assignment/compare-rosters.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { type Rosters, toIdentity } from '../../inputs/assignment/identity.ts';
import type { LearnerHistory } from '../../uploads/times/upload-record.ts';
import type { Fact, FactName } from '../fact-schemas.ts';
import { createNameLookup } from '../known-names.ts';
import type { StoredLearner } from '../parse-rows.ts';
import type { Question } from '../questions.ts';
import type { UncertainTimes } from '../uncertain-times.ts';
import { addBases } from './migrate-questions.ts';
import { migrateUploads, type StoredHistory } from './migrate-uploads.ts';

/** The rest of the class, from which a missing value is derived. */
export interface FactSource {
  get<Name extends FactName>(name: Name): Promise<Fact<Name>>;
  learners(): Promise<readonly StoredLearner[]>;
}

/** Each receives the stored value, or undefined if there is none. */
export const factMigrations: Partial<
  Record<FactName, (stored: never, source: FactSource) => unknown>
> = {
  rules: migrateRules,
  'grades before': (grades?: { rules: Partial<GradingRules> } | null) =>
    grades && { ...grades, rules: migrateRules(grades.rules) },
  entries: async (stored: unknown, source) => stored ?? (await listLastEntries(source)),
  rosters: migrateRosters,
  uploads: (stored: readonly StoredHistory[] | undefined, source) =>
    stored ? migrateUploads(stored) : listClaims(source),
  'unsure times': omitDerivedDoubts,
  questions: (stored: readonly Question[] | undefined, source) =>
    addSettledBy(stored && addBases(stored), source),
  notes: (notes?: readonly string[]) => notes?.filter((note) => !isTimeWarning(note)),
};

/** Settings that didn't exist yet get the value that their absence meant. */
function migrateRules(rules?: Partial<GradingRules>): Partial<GradingRules> | undefined {
  const settings = { attempts: 'last', count: 'tests', weight: 1, timeZone: null } as const;
  return rules && { ...settings, excused: [], goals: [], ...rules };
}

/** Only each student's last entry used to be stored. */
async function listLastEntries(source: FactSource): Promise<Fact<'entries'>> {
  const learners = await source.learners();
  return learners.map(({ id, entry }) => [id, entry === null ? [] : [basename(entry)]]);
}

/** Only the last roster used to be stored, as the class's students. */
async function migrateRosters(stored: Rosters | undefined, source: FactSource): Promise<Rosters> {
  if (stored) return (await source.get('rosters version')) ? stored : keepRowLinks(stored);
  const getNames = createNameLookup(await source.get('names'));
  const enrolled = (await source.learners()).filter(({ inRoster }) => inRoster);
  return [enrolled.map((learner) => toIdentity({ ...learner, ...getNames(learner) }))];
}

/**
 * Rows used to be linked by their number and the first word of the name. Stored grades rest on
 * those links, so record them as renames, which the teacher is told about and can undo.
 */
function keepRowLinks(rosters: Rosters): Rosters {
  const profiles = createProfiles(rosters);
  return profiles.map((rows, index) => {
    const links = profiles
      .slice(0, index)
      .flatMap((earlier) => new RosterComparison(earlier, rows).matches)
      .filter(({ reason }) => reason === 'same row');
    return rows.map((row) => {
      const former = links.flatMap(({ pair: [a, b] }) => (b === row ? toIdentity(a.identity) : []));
      return former.length > 0 ? { ...row.identity, former } : row.identity;
    });
  });
}

/** Before uploads were recorded, a roster's time belonged to the files of the last one. */
async function listClaims(source: FactSource): Promise<LearnerHistory[]> {
  const evidence = new Map(await source.get('evidence'));
  return (await source.learners()).map(({ id, tree, submittedMs: ms }) => {
    const from = evidence.get(id)?.attempts.at(-1)?.time.source ?? 'teacher';
    const claim = tree && ms !== null && from === 'teacher' ? { ms, upload: tree } : undefined;
    return { version: 1, id, uploads: [], claim };
  });
}

/** Doubts used to be stored. They're now derived, for every student whose uploads are recorded. */
async function omitDerivedDoubts(
  stored: UncertainTimes | undefined,
  source: FactSource,
): Promise<UncertainTimes | undefined> {
  if (!stored) return undefined;
  const histories = await source.get('uploads');
  const derived = new Set(histories.filter(({ uploads }) => uploads.length).map(({ id }) => id));
  return Object.fromEntries(
    Object.entries(stored).map(([doubt, ids]) => [doubt, ids.filter((id) => !derived.has(id))]),
  );
}

/** A question about a time didn't name its upload, but meant the newest of those affected. */
async function addSettledBy(
  stored: readonly Question[] | undefined,
  source: FactSource,
): Promise<readonly Question[] | undefined> {
  const lacksUpload = ({ about, settledBy }: Question) => about === 'time' && !settledBy;
  if (!stored?.some(lacksUpload)) return stored;
  const histories = await source.get('uploads');
  const listUploads = ({ learners, attempts = [] }: Question) =>
    histories
      .filter(({ id }) => learners.includes(id))
      .flatMap(({ id, uploads }) =>
        uploads
          .filter(({ number, origin }) => origin !== 'added' && attempts.includes(number))
          .slice(-1)
          .map(({ number }) => [id, number] as const),
      );
  return stored.map((one) => (lacksUpload(one) ? { ...one, settledBy: listUploads(one) } : one));
}

/** These warnings used to be among the notes, where they can't be kept up to date. */
function isTimeWarning(note: string): boolean {
  return note.endsWith('time in the roster\'s "submitted" column.');
}
