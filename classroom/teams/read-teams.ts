import type { ClassData } from '../store/class-data.ts';
import { Teams } from './teams.ts';

/** Returns the teams of a graded class, as of its last run. */
export async function readTeams(data: ClassData): Promise<Teams> {
  const uploads = new Map((await data.facts.get('uploads')).map((one) => [one.id, one.uploads]));
  return Teams.fromStored(await data.learners(), uploads);
}
