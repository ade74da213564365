import type { RosterLearner } from '../../assignment/roster-learner.ts';
import type { StoredLearner } from '../../store/read-rows.ts';

/** By which names and in which section the roster knew a learner when the class was graded. */
export interface KnownNames {
  readonly logins: readonly string[];
  readonly section: string;
  /** The roster's group, also where its members work alone. */
  readonly group?: string;
}

/** What the store keeps of a roster for exports, as text. */
export function writeKnownNames(roster: readonly RosterLearner[]): string {
  return JSON.stringify(
    roster.map(({ id, logins, section, group }) => [id, { logins, section, group }]),
  );
}

/** Reads that again; a class of an older version has none, and its learners are known by id and e-mail address. */
export function readKnownNames(text: string | null): (learner: StoredLearner) => KnownNames {
  const known = new Map<string, Partial<KnownNames>>(JSON.parse(text ?? '[]'));
  return ({ id, email, group: team }) => {
    const { logins = [], section = '', group = team } = known.get(id) ?? {};
    return { logins: [...new Set([id, email, ...logins])].filter(Boolean), section, group };
  };
}
