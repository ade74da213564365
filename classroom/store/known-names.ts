import * as v from 'valibot';
import type { RosterLearner } from '../inputs/assignment/roster-learner.ts';
import { couldBeSamePerson } from '../inputs/common/name-words.ts';
import { listOf } from '../inputs/common/stored-json.ts';
import type { StoredLearner } from './parse-rows.ts';

/** A student's logins and section, as the roster listed them when the class was graded. */
export interface KnownNames {
  readonly logins: readonly string[];
  readonly section: string;
  /** In a term, the student's names in all weeks. */
  readonly aliases?: readonly string[];
  /** The roster's group, even if its members work alone. */
  readonly group?: string;
}

export const StoredNamesSchema = v.partial(
  v.object({ logins: listOf(v.string()), section: v.string(), group: v.string() }),
);

type StoredNames = readonly (readonly [id: string, v.InferOutput<typeof StoredNamesSchema>])[];

/** Lists the parts of a roster that exports need, for storing with the class. */
export function listKnownNames(roster: readonly RosterLearner[]): StoredNames {
  return roster.map(({ id, logins, section, group }) => [id, { logins, section, group }]);
}

/** A student who has no stored names is only known by id and email address. */
export function createNameLookup(names: StoredNames): (learner: StoredLearner) => KnownNames {
  const namesById = new Map(names);
  return ({ id, email, group: team }) => {
    const { logins = [], section = '', group = team } = namesById.get(id) ?? {};
    return { logins: [...new Set([id, email, ...logins])].filter(Boolean), section, group };
  };
}

/** Checks whether a name rules a student out. Ids can match by coincidence, such as across systems. */
export function isSomeoneElse(
  text: string,
  { id, name, aliases = [name] }: Pick<RosterLearner, 'id' | 'name' | 'aliases'>,
): boolean {
  return name !== id && !aliases.some((alias) => couldBeSamePerson(text, alias));
}
