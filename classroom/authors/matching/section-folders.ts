import { basename, dirname } from 'node:path';
import type { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { EntryLabel } from '../../uploads/unpacking/downloads/label.ts';

/** Tells apart `Monday/Team 1.zip` and `Tuesday/Team 1.zip`, if each section has its own team 1. */
export function labelSectionTeam(label: EntryLabel, index: RosterIndex): EntryLabel {
  const listTeams = (name: string): string[] => [
    ...new Set([...index.findTeam(name)].map(({ group }) => group)),
  ];
  const { owners, entry } = label;
  if (owners.length !== 1 || listTeams(owners[0]!.name).length < 2) return label;
  const teams = listTeams(`${basename(dirname(entry.path))} ${owners[0]!.name}`);
  return teams.length === 1 ? { ...label, owners: [{ ids: [], name: teams[0]! }] } : label;
}
