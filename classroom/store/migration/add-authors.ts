// Migrates a class from a release up to 0.12.0, which worked out authors anew in every run and
// stored a team's change once for each member. Every grade, hold, comment and extension stays as it is.
import * as v from 'valibot';
import type { Owner } from '../../inputs/assignment/identity.ts';
import { listOf, parseStored } from '../../inputs/common/stored-json.ts';
import { identifyUpload, type LearnerHistory } from '../../uploads/times/upload-record.ts';
import { parseAdjustmentRow } from '../adjustment-rows.ts';
import { type Adjustment, type TeamTable, teamTables } from '../adjustments.ts';
import type { Authorship } from '../authorship.ts';
import { ClassData } from '../class-data.ts';
import type { Database } from '../database.ts';
import type { StoredLearner, StoredWork } from '../parse-rows.ts';
import { convertChanges } from './convert-changes.ts';
import { deriveAuthors, listUnrecorded, type Possession } from './derive-authors.ts';
import type { FormerRow } from './former-changes.ts';
import { FormerTeams } from './former-teams.ts';
import type { ConvertedRow } from './keep-standing.ts';

const strings = listOf(v.string());

/** Call this once, in the transaction that adds the column `upload_id`. Throws ClassInputError. */
export async function addAuthors(database: Database): Promise<void> {
  const data = new ClassData(database);
  const { facts } = data;
  const rules = await facts.get('rules');
  if (!rules) return;
  const learners = await data.learners();
  const histories = await facts.get('uploads');
  const possessions = await listPossessions(database, learners, histories);
  const { authors, groups, questions } = deriveAuthors(
    possessions,
    learners,
    await facts.get('set-up'),
    { groups: await facts.get('groups'), questions: await facts.get('questions') },
  );
  const recorded = new Map(histories.map(({ id, uploads }) => [id, uploads]));
  const former = { teams: new FormerTeams(learners, recorded), learners, rules };
  const entries = new Map(possessions.map(({ id, relativePath }) => [id, relativePath]));
  const records = [...authors];
  const uploads = { records, byEntry: Map.groupBy(authors, ({ id }) => entries.get(id)!) };
  const works = Map.groupBy(await data.works(), ({ learner }) => learner);
  for (const table of teamTables) {
    const stored = await readRows(database, table);
    const rows = convertChanges(stored, former, uploads);
    const changes = rows.map(({ change, index, rivals }) => {
      if (change.table !== 'overrides') return change;
      const newest = recorded.get(change.learner || stored[index]!.change.learner)?.at(-1);
      const upload = change.upload ?? (newest && identifyUpload(newest));
      const seen = listSeen(change, records, works).filter((id) => !rivals.includes(id));
      return { ...change, upload, seen };
    });
    await database.run(`delete from ${table}`);
    await data.adjustments.appendAll(changes);
    await moveOwners(data, table, stored, rows);
  }
  await facts.set('authors', records);
  if (groups) await facts.set('groups', groups);
  if (questions) await facts.set('questions', questions);
  // Reading them has given the uploads their ids.
  if (histories.some((one) => one.uploads.length > 0)) await facts.set('uploads', histories);
}

/** Lists every student's uploads. Those who have left come first, since theirs may be outdated. */
async function listPossessions(
  database: Database,
  learners: readonly StoredLearner[],
  histories: readonly LearnerHistory[],
): Promise<Possession[]> {
  // Today's schema drops `isOwn`.
  const row = await database.get("select value from facts where name = 'uploads'");
  const stored: { uploads: { isOwn?: boolean }[] }[] = JSON.parse((row?.value as string) || '[]');
  const recorded = histories.flatMap(({ id: learner, uploads }, index) =>
    uploads.map((one, at) => ({ ...one, learner, isOwn: stored[index]!.uploads[at]!.isOwn })),
  );
  const present = new Set(learners.map(({ id }) => id));
  const withRecords = new Set(recorded.map(({ learner }) => learner));
  return [
    ...recorded.filter(({ learner }) => !present.has(learner)),
    ...recorded.filter(({ learner }) => present.has(learner)),
    ...listUnrecorded(learners.filter(({ id }) => !withRecords.has(id))),
  ];
}

async function readRows(database: Database, table: TeamTable): Promise<FormerRow[]> {
  const rows = await database.all(`select * from ${table} order by rowid`);
  return rows.map((row) => ({
    change: { ...parseAdjustmentRow(table, row), table } as Adjustment<TeamTable>,
    team: row.members
      ? { name: row.team as string, members: parseStored(strings, row.members, 'teams') }
      : null,
    entries: row.entries ? parseStored(strings, row.entries, 'teams') : null,
  }));
}

/** The teacher is taken to have seen all the work there is, so that no points are newly in doubt. */
function listSeen(
  { learner, uploadId, exercise }: Adjustment<'overrides'>,
  records: readonly Authorship[],
  works: ReadonlyMap<string, readonly StoredWork[]>,
): string[] {
  const students = uploadId ? records.find(({ id }) => id === uploadId)!.authors : [learner];
  const uploads = records.filter(({ authors }) => authors.some((id) => students.includes(id)));
  const jobs = students
    .flatMap((id) => works.get(id) ?? [])
    .flatMap((work) => (work.exercise === exercise && work.job) || []);
  return [...new Set([...uploads.map(({ id }) => id), ...jobs])];
}

/** The `owners` fact goes by position. It has none yet for the rows since the last run. */
async function moveOwners(
  data: ClassData,
  table: TeamTable,
  stored: readonly FormerRow[],
  rows: readonly ConvertedRow[],
): Promise<void> {
  const all = await data.facts.get('owners');
  const owners = all[table] ?? [];
  if (owners.length === 0) return;
  const roster = (await data.facts.get('rosters')).length - 1;
  const names = new Map((await data.learners()).map(({ id, name }) => [id, name]));
  const entries = new Map(await data.facts.get('entries'));
  const getOwner = ({ change: { learner: id }, index }: ConvertedRow): Owner => {
    const known = stored[index]!.change.learner === id ? owners[index] : undefined;
    return known ?? { id, name: names.get(id) ?? id, roster, entries: entries.get(id) ?? [] };
  };
  await data.facts.set('owners', { ...all, [table]: rows.map(getOwner) });
}
