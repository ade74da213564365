import type { Owner } from '../../inputs/assignment/identity.ts';
import { couldBeSamePerson } from '../../inputs/common/name-words.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { isFormerId } from '../../store/migration/former-ids.ts';
import { getOwnerId } from '../../uploads/unpacking/downloads/label.ts';
import type { LearnerSubmissions } from '../attempts/class-submissions.ts';
import type { RosterHistory } from './roster-history.ts';

/**
 * Returns an owner's id in the class today, or undefined if they're gone. Between two rosters, the
 * links decide. Someone who wasn't or isn't on the roster is recognized by their work or their id.
 */
export function findOwner(
  { id, name, roster, entries }: Owner,
  history: RosterHistory,
  learners: readonly LearnerSubmissions[],
): string | undefined {
  const row = history.find(roster, id);
  const current = row && history.findCurrent(row);
  if (current) return current.id;
  const fitsName = ({ person }: LearnerSubmissions) =>
    name === id || person.name === person.id || couldBeSamePerson(name, person.name);
  const hasEntry = ({ submissions }: LearnerSubmissions) =>
    submissions.some(({ names }) => names.some((entry) => entries.includes(entry)));
  const clues: readonly ((learner: LearnerSubmissions) => boolean)[] = [
    (learner) => learner.person.id === id && hasEntry(learner),
    (learner) => hasEntry(learner) && fitsName(learner),
    (learner) => learner.person.id === id && fitsName(learner),
    ({ person, attempts }) => isFormerId(id, person.id, attempts),
    hasEntry,
    // An entry that matched no one is known by its account, even if the platform has renamed it.
    ({ submissions }) =>
      !row && submissions.some(({ owners }) => owners.some((owner) => getOwnerId(owner) === id)),
    // A bare number could be anyone's id in another system.
    (learner) =>
      /\D/.test(name) &&
      fitsName(learner) &&
      (learner.person.logins ?? []).map(normalizeId).includes(normalizeId(id)),
  ];
  const candidates = row ? learners.filter(({ inRoster }) => !inRoster) : learners;
  for (const clue of clues) {
    const matches = candidates.filter(clue);
    if (matches.length === 1) return matches[0]!.person.id;
  }
  return undefined;
}
