import type { Account } from '../assignment/account.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { listNameVariants, normalizeId } from './normalize.ts';
import { namesIn } from './shared-name.ts';

export type People = ReadonlySet<RosterLearner>;

const nobody: People = new Set();

/** Learners by texts of one kind, compared as `fold` makes them alike. */
class PeopleBy {
  readonly #people = new Map<string, Set<RosterLearner>>();

  constructor(private readonly fold: (text: string) => string = normalizeId) {}

  add(learner: RosterLearner, ...texts: readonly string[]): void {
    for (const key of new Set(texts.map(this.fold)))
      if (key !== '') this.#people.set(key, (this.#people.get(key) ?? new Set()).add(learner));
  }

  /** Learners with this text; nobody for an empty one. */
  find(text: string): People {
    return this.#people.get(this.fold(text)) ?? nobody;
  }
}

const letterForLetter = (text: string) => text.normalize('NFC').trim();

/** A roster that finds people by whatever it knows of them. */
export class RosterIndex {
  /** By the roster's column for names in the class's folder. */
  readonly entries = new PeopleBy(letterForLetter);
  readonly likeEntries = new PeopleBy();
  /** By what the school calls them. */
  readonly ids = new PeopleBy(letterForLetter);
  readonly likeIds = new PeopleBy();
  /** By what stands before the @ of their e-mail address. */
  readonly mailboxes = new PeopleBy();
  readonly names = new PeopleBy();
  /** By each word of their names. */
  readonly words = new PeopleBy();
  readonly groups = new PeopleBy();
  readonly #accounts = new PeopleBy();

  constructor(readonly learners: readonly RosterLearner[]) {
    for (const learner of learners) this.#add(learner);
  }

  /** By what a platform calls them. */
  findAccount(account: Account): People {
    return this.#accounts.find(tellAccount(account));
  }

  /** Somebody's whole name, however a system writes it. */
  findName(name: string): People {
    return this.names.find(listNameVariants(name)[0] ?? '');
  }

  findGroup(name: string): People {
    const members = this.groups.find(name);
    return members.size > 0 ? members : this.groups.find(listNameVariants(name)[0] ?? '');
  }

  #add(learner: RosterLearner): void {
    const { id, name, email, entry, group, logins = [], accounts = [] } = learner;
    const ids = [id, email, ...logins];
    if (entry !== id) this.entries.add(learner, entry);
    if (entry !== id) this.likeEntries.add(learner, entry);
    this.ids.add(learner, ...ids);
    this.likeIds.add(learner, ...ids);
    const mailboxes = ids.filter((one) => one.includes('@')).map(mailboxOf);
    this.mailboxes.add(learner, ...mailboxes);
    this.names.add(learner, ...listNameVariants(name));
    this.words.add(learner, ...namesIn(name));
    this.groups.add(learner, group, ...listNameVariants(group));
    this.#accounts.add(learner, ...accounts.map(tellAccount));
    // Many schools use their own logins on GitHub.
    if (accounts.every(({ platform }) => platform !== 'GitHub'))
      for (const one of [...ids, ...mailboxes])
        this.#accounts.add(learner, tellAccount({ platform: 'GitHub', name: one }));
  }
}

function mailboxOf(address: string): string {
  return address.slice(0, address.indexOf('@'));
}

function tellAccount({ platform, name }: Account): string {
  return `${platform} ${normalizeId(name)}`;
}
