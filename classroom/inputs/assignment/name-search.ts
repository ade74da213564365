import { getNameWords } from '../common/name-words.ts';
import { normalizeId } from '../common/normalize.ts';
import type { Account } from './account.ts';
import { findMentions, type Mention, splitWords } from './find-mentions.ts';
import { RosterIndex } from './roster-index.ts';
import type { RosterLearner } from './roster-learner.ts';
import { mentions } from './vocabulary.ts';

const maxSearchedLength = 1000;

/** The names under which a student submitted something. */
interface NamedWork {
  readonly names: readonly string[];
  readonly owners: readonly { readonly accounts?: readonly Account[] | undefined }[];
}

/**
 * Finds the students that a row, cell or sentence refers to. Every method returns their ids.
 * `inRow`, `inCell` and `inProse` are increasingly lenient, and each includes the matches of the
 * one before. An entry name is the name of a student's submitted file or folder.
 */
export class NameSearch {
  readonly #index: RosterIndex;
  readonly #byEntry = new Map<string, string[]>();
  readonly #byFirstName = new Map<string, string[]>();
  readonly #rows = new WeakMap<readonly string[], string[]>();

  constructor(learners: readonly { person: RosterLearner; submissions?: readonly NamedWork[] }[]) {
    this.#index = new RosterIndex(learners.map(({ person }) => person));
    for (const { person, submissions = [] } of learners) {
      const accounts = submissions.flatMap(({ owners }) =>
        owners.flatMap((one) => one.accounts ?? []),
      );
      const entries = submissions.flatMap(({ names }) => names);
      const stems = entries.map((name) => name.replace(/(?:\.tar)?\.\w+$/, ''));
      for (const key of [...entries, ...stems, ...accounts.map(({ name }) => name)].map(
        normalizeId,
      )) {
        if (!isShortNumber(key)) this.#byEntry.getOrInsert(key, []).push(person.id);
      }
      const [firstName] = getNameWords(person.name.split(',').at(-1)!);
      if (firstName) this.#byFirstName.getOrInsert(firstName, []).push(person.id);
    }
  }

  /**
   * Searches by id, email address, full name and entry name. A login that could be an ordinary word
   * must fill a whole cell.
   */
  inRow(cells: readonly string[]): string[] {
    const cached = this.#rows.get(cells);
    if (cached) return cached;
    const parts = cells
      .flatMap((text) => [text, ...text.split(/[/,;:|\t]/)])
      .map(normalizeId)
      .filter((part) => !isShortNumber(part));
    const ids = [
      ...parts.flatMap((part) => [...(this.#byEntry.get(part) ?? []), ...this.#byId(part)]),
      ...this.#mentions(cells.join(' ')).flatMap(({ learners }) => idsOf(learners)),
    ];
    // A short number only counts as an id at the start of a row that names no one else.
    const first = ids.length === 0 && cells.length > 1 ? this.#byId(cells[0]!) : [];
    const uniqueIds = [...new Set([...ids, ...first])];
    this.#rows.set(cells, uniqueIds);
    return uniqueIds;
  }

  /**
   * Like `inRow`, but also matches a login among other words, or a cell that holds just one part of
   * a name that's unique in the class.
   */
  inCell(text: string, acceptsShortIds = false): string[] {
    const words = normalizeId(text.slice(0, maxSearchedLength)).split(/[\s,;&+/()]+/);
    const logins = words.filter((word) => acceptsShortIds || !/^(?:\d{1,2}|100)$/.test(word));
    const byWord = idsOf(this.#index.words.find(text));
    const ids = [...this.inRow([text]), ...logins.flatMap((word) => this.#byId(word))];
    return [...new Set([...ids, ...(byWord.length === 1 ? byWord : [])])];
  }

  /**
   * Like `inCell`, but also matches first names, as teachers use them in notes. If the sentence
   * grants an extension or an excusal, "everyone" and last names match too.
   */
  inProse(cells: readonly string[]): string[] {
    const text = cells.join(' ').slice(0, maxSearchedLength);
    const isGrant = mentions(text, 'extension', 'excused');
    const matchedWords = new Set(
      this.#mentions(text).flatMap(({ words }) => words.map((one) => one.text)),
    );
    const words = [...text.matchAll(/[\p{L}\p{M}]+/gu)].filter(
      ([word]) => !matchedWords.has(normalizeId(word)),
    );
    const byName = words.flatMap(({ 0: word, index }) => {
      // Chinese names are written without spaces around them, and often without the family name.
      if (/\p{sc=Han}/u.test(word))
        return idsOf(
          this.#index.learners.filter(
            ({ name }) => /^\p{sc=Han}{2,}$/u.test(name) && word.includes(name.slice(-2)),
          ),
        );
      // Without a capital letter, "will" and "may" are just words.
      if (!/^\p{Lu}/u.test(word) && /\p{L}/u.test(text.slice(0, index)) && !isGrant) return [];
      const byFirstName = this.#byFirstName.get(normalizeId(word));
      return byFirstName ?? (isGrant ? idsOf(this.#index.words.find(word)) : []);
    });
    const ids = [...new Set([...this.inRow(cells), ...this.inCell(text), ...byName])];
    const isForAll = mentions(text, 'everyone') && (isGrant || mentions(text, 'deadline'));
    return ids.length === 0 && isForAll ? idsOf(this.#index.learners) : ids;
  }

  #byId(text: string): string[] {
    return idsOf([...this.#index.fuzzyIds.find(text), ...this.#index.mailboxes.find(text)]);
  }

  #mentions(text: string): Mention[] {
    return findMentions(this.#index, splitWords(text.slice(0, maxSearchedLength))).filter(
      ({ kind, text }) => kind !== 'word' && (kind !== 'number' || text.length >= 5),
    );
  }
}

function idsOf(learners: Iterable<RosterLearner>): string[] {
  return [...learners].map(({ id }) => id);
}

/** Checks for a number of up to three digits, which is likely to be points or a count. */
function isShortNumber(text: string): boolean {
  return /^\d{0,3}$/.test(text);
}
