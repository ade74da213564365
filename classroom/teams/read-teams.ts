import { basename } from 'node:path';
import {
  type AdjustmentsByTable,
  type Override,
  type TeamTable,
  teamTables,
} from '../store/adjustments.ts';
import type { ClassData } from '../store/class-data.ts';
import { addEntries } from '../store/migration/add-entries.ts';
import { identifyUpload } from '../times/upload-record.ts';
import { createTranslator, type Shared, shareWithTeams } from './follow-work.ts';
import { settleOverrides } from './settle-adjustments.ts';
import { Teams } from './teams.ts';

/** Every adjustment that can be given to a team, by table and oldest first. */
export type TeamLogs = { readonly [Table in TeamTable]: readonly AdjustmentsByTable[Table][] };

/** Returns the teams of a graded class, as of its last run. */
export async function readTeams(data: ClassData): Promise<Teams> {
  const uploads = new Map((await data.facts.get('uploads')).map((one) => [one.id, one.uploads]));
  const students = (await data.learners()).map((person) => {
    const { id, entry: path, tree } = person;
    const recorded = uploads.get(id) ?? [];
    if (recorded.length > 0 || path === null) return { person, attempts: recorded };
    // Older versions recorded no uploads, only the entry of the last one.
    const upload = { path, relativePath: basename(path), key: tree ?? path, origin: 'kept' };
    return { person, attempts: [upload] };
  });
  return new Teams(students);
}

/** Returns a table's adjustments as they apply to today's teams. */
export async function readSharedLog<Table extends TeamTable>(
  data: ClassData,
  table: Table,
  teams?: Teams,
): Promise<Shared<AdjustmentsByTable[Table]>[]> {
  const log = await data.adjustments.listRecent(table);
  if (!log.some(({ team }) => team)) return log;
  const current = teams ?? (await readTeams(data));
  return shareWithTeams(await addEntries(log, current, data), current);
}

/** Returns the manual points that count, each under the id of a student who gets them. */
export async function readActiveOverrides(data: ClassData): Promise<readonly Override[]> {
  return settleOverrides(await readSharedLog(data, 'overrides')).active;
}

/** Returns the adjustments as they're stored, but in today's form. */
export async function readTeamLogs(data: ClassData, teams: Teams): Promise<TeamLogs> {
  const logs = [];
  for (const table of teamTables)
    logs.push([table, await addEntries(await data.adjustments.list(table), teams, data)]);
  return Object.fromEntries(logs);
}

/** Calls `enroll`, which stores new teams and uploads, and keeps the adjustments with their work. */
export async function keepWithWork(
  data: ClassData,
  enroll: () => Promise<void>,
  getId: (id: string) => string = (id) => id,
): Promise<void> {
  const before = await readTeams(data);
  const logs = await readTeamLogs(data, before);
  const newest = new Map(
    (await data.facts.get('uploads')).map((one) => [one.id, one.uploads.at(-1)]),
  );
  await data.adjustments.recordUploads((id) => newest.get(id) && identifyUpload(newest.get(id)!));
  await enroll();
  const translate = createTranslator(before, await readTeams(data), getId);
  for (const table of teamTables)
    await data.adjustments.updateTeams(table, logs[table].map(translate));
}
