import type { ClassSetup } from '../store/class-setup.ts';
import { parseTeams } from './fake-teams.ts';

/** Formats a roster in the form that `parseTeams` takes as CSV. */
export function formatRosterCsv(roster: string, column: string = 'group'): string {
  const rows = parseTeams(roster).map(({ id, group }) => `${id},${id},${group}`);
  return [`id,name,${column}`, ...rows].join('\n');
}

/** Creates what a week in `out` saves about its inputs. */
export function createFakeSetup(
  out: string,
  csv: string | null,
  path: string = '/roster.csv',
): ClassSetup {
  const roster = csv === null ? null : { path, base64: Buffer.from(csv).toString('base64') };
  return { out, submissions: '/in', roster, assignment: null, answers: {} };
}
