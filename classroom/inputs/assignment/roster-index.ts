import { getNameWords } from '../common/name-words.ts';
import { joinName, listNameVariants, normalizeId } from '../common/normalize.ts';
import type { Account } from './account.ts';
import type { RosterLearner } from './roster-learner.ts';
import { TeamNames } from './team-names.ts';

export type LearnerSet = ReadonlySet<RosterLearner>;

const noLearners: LearnerSet = new Set();

/**
 * Maps one kind of key, such as an id or a name, to students. Keys are compared after `normalize`.
 */
class LearnerLookup {
  readonly #learners = new Map<string, Set<RosterLearner>>();

  constructor(private readonly normalize: (text: string) => string = normalizeId) {}

  add(learner: RosterLearner, ...texts: readonly string[]): void {
    for (const key of new Set(texts.map(this.normalize))) {
      if (key !== '') this.#learners.set(key, (this.#learners.get(key) ?? new Set()).add(learner));
    }
  }

  /** Returns the students with this key. An empty key matches no one. */
  find(text: string): LearnerSet {
    if (this.#learners.size === 0) return noLearners;
    return this.#learners.get(this.normalize(text)) ?? noLearners;
  }
}

const normalizeExact = (text: string) => text.normalize('NFC').trim();

/**
 * Looks up the students on a roster by id, name, email address, group or account. The `fuzzy…`
 * indexes ignore case, accents and leading zeros.
 */
export class RosterIndex {
  /**
   * Keyed by the roster's `entry` column, which names a student's file or folder in the download.
   */
  readonly entries = new LearnerLookup(normalizeExact);
  readonly fuzzyEntries = new LearnerLookup();
  /** Keyed by the school's identifiers: id, email address and logins. */
  readonly ids = new LearnerLookup(normalizeExact);
  readonly fuzzyIds = new LearnerLookup();
  /** Keyed by the part of the email address before the @. */
  readonly mailboxes = new LearnerLookup();
  readonly names = new LearnerLookup();
  /** Keyed by each word of the name. */
  readonly words = new LearnerLookup();
  readonly #accounts = new LearnerLookup();
  readonly #teams: TeamNames<RosterLearner>;
  readonly #withTeams: boolean;

  constructor(
    readonly learners: readonly RosterLearner[],
    { withTeams = false } = {},
  ) {
    for (const learner of learners) this.#add(learner);
    this.#teams = new TeamNames(learners, ({ group }) => group);
    this.#withTeams = withTeams;
  }

  /** Looks up students by their account on a platform. */
  findAccount(account: Account): LearnerSet {
    return this.#accounts.find(accountKey(account));
  }

  /** Looks up students by full name, regardless of word order and punctuation. */
  findName(name: string): LearnerSet {
    return this.names.find(joinName(name));
  }

  /** Looks up a team's members by its full name. */
  findGroup(name: string): LearnerSet {
    return new Set(this.#teams.find(name, { withAliases: false }));
  }

  /** Looks up a team's members by some of a text's words. Finds no one without `withTeams`. */
  findTeam(name: string): LearnerSet {
    return this.#withTeams ? new Set(this.#teams.find(name)) : noLearners;
  }

  #add(learner: RosterLearner): void {
    const { id, name, email, entry, logins = [], accounts = [] } = learner;
    const ids = [id, email, ...logins];
    if (entry !== id) this.entries.add(learner, entry);
    if (entry !== id) this.fuzzyEntries.add(learner, entry);
    this.ids.add(learner, ...ids);
    this.fuzzyIds.add(learner, ...ids);
    const mailboxes = ids.filter((one) => one.includes('@')).map(mailboxOf);
    this.mailboxes.add(learner, ...mailboxes);
    this.names.add(learner, ...(learner.aliases ?? [name]).flatMap(listNameVariants));
    this.words.add(learner, ...getNameWords(name));
    this.#accounts.add(learner, ...accounts.map(accountKey));
    // At many schools, students use their school login on GitHub.
    if (accounts.every(({ platform }) => platform !== 'GitHub')) {
      for (const one of [...ids, ...mailboxes])
        this.#accounts.add(learner, accountKey({ platform: 'GitHub', name: one }));
    }
  }
}

function mailboxOf(address: string): string {
  return address.slice(0, address.indexOf('@'));
}

function accountKey({ platform, name }: Account): string {
  return `${platform} ${normalizeId(name)}`;
}
