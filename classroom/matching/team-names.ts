import { formatIdentity } from '../people/identity.ts';
import { normalizeId } from './normalize.ts';

const labels = ['team', 'group', 'gruppe', 'groupe', 'grupo', 'equipe', 'equipo'];

/** Matches the "team" in a normalized name such as `team raft` or `team3`. */
export const teamLabelPattern = new RegExp(`^(?:${labels.join('|')})(?:[ _#.-]+|(?=\\d))`);

/** Lists what else a team may call itself: "Raft" for "Team Raft", and "Team 3" for "3". */
export function listTeamAliases(name: string): string[] {
  const [, bare] = normalizeId(name).split(teamLabelPattern);
  const withoutUmlauts = name.normalize('NFD').replaceAll('\u0308', 'e');
  return [withoutUmlauts, ...(bare ? [bare] : labels.map((label) => `${label} ${name}`))];
}

/** Joins a name's words, but keeps its numbers apart, because `Team 1 (2)` isn't Team 12. */
export function joinTeamName(name: string): string {
  const words = (normalizeId(name).match(/\p{L}+|\p{N}+/gu) ?? []).map(normalizeId);
  return words.join(' ').replace(/(?<!\d) | (?!\d)/g, '');
}

/** Names a team in questions and answers, so that it can't be taken for a student. */
export function formatTeam(name: string): string {
  return formatIdentity({ id: 'team', name });
}
