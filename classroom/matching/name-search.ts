import { addTo } from '../../platform/index.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { mentions } from '../assignment/vocabulary.ts';
import type { HandIn } from '../intake/hand-in.ts';
import { findMentions, type Mention, splitWords } from './find-mentions.ts';
import { foldId } from './fold.ts';
import { RosterIndex } from './roster-index.ts';
import { namesIn } from './shared-name.ts';

const maxSearchedLength = 1000;

/** Finds the learners that a row, a cell or a sentence is about. Every method returns their ids. */
export class NameSearch {
  readonly #index: RosterIndex;
  readonly #byEntry = new Map<string, string[]>();
  readonly #byFirstName = new Map<string, string[]>();
  readonly #rows = new WeakMap<readonly string[], string[]>();

  constructor(learners: readonly { person: RosterLearner; handIns?: readonly HandIn[] }[]) {
    this.#index = new RosterIndex(learners.map(({ person }) => person));
    for (const { person, handIns = [] } of learners) {
      const accounts = handIns.flatMap(({ owners }) => owners.flatMap((one) => one.accounts ?? []));
      const entries = handIns.flatMap(({ names }) => names);
      const stems = entries.map((name) => name.replace(/(?:\.tar)?\.\w+$/, ''));
      for (const key of [...entries, ...stems, ...accounts.map(({ name }) => name)].map(foldId))
        if (!isShortNumber(key)) addTo(this.#byEntry, key, person.id);
      const [firstName] = namesIn(person.name.split(',').at(-1)!);
      if (firstName) addTo(this.#byFirstName, firstName, person.id);
    }
  }

  /** By ids, addresses, full names and entry names. A login that could be an ordinary word must fill a whole cell. */
  inRow(cells: readonly string[]): string[] {
    const cached = this.#rows.get(cells);
    if (cached) return cached;
    const parts = cells
      .flatMap((text) => [text, ...text.split(/[/,;:|\t]/)])
      .map(foldId)
      .filter((part) => !isShortNumber(part));
    const ids = [
      ...parts.flatMap((part) => [...(this.#byEntry.get(part) ?? []), ...this.#byId(part)]),
      ...this.#mentions(cells.join(' ')).flatMap(({ people }) => idsOf(people)),
    ];
    // A short number is an id only at the start of a row that names nobody else.
    const first = ids.length === 0 && cells.length > 1 ? this.#byId(cells[0]!) : [];
    const found = [...new Set([...ids, ...first])];
    this.#rows.set(cells, found);
    return found;
  }

  /** Also by a login among other words, or by one part of a name if that's all the cell says and only one learner has it. */
  inCell(text: string, acceptsShortIds = false): string[] {
    const words = foldId(text.slice(0, maxSearchedLength)).split(/[\s,;&+/()]+/);
    const logins = words.filter((word) => acceptsShortIds || !/^(?:\d{1,2}|100)$/.test(word));
    const byWord = idsOf(this.#index.words.find(text));
    const ids = [...this.inRow([text]), ...logins.flatMap((word) => this.#byId(word))];
    return [...new Set([...ids, ...(byWord.length === 1 ? byWord : [])])];
  }

  /** Also by first name, and by "everyone" or a last name where the sentence grants something. Teachers write their notes that way. */
  inProse(cells: readonly string[]): string[] {
    const text = cells.join(' ').slice(0, maxSearchedLength);
    const isGrant = mentions(text, 'extension', 'excused');
    const taken = new Set(
      this.#mentions(text).flatMap(({ words }) => words.map((one) => one.text)),
    );
    const words = [...text.matchAll(/[\p{L}\p{M}]+/gu)].filter(
      ([word]) => !taken.has(foldId(word)),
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
      const byFirstName = this.#byFirstName.get(foldId(word));
      return byFirstName ?? (isGrant ? idsOf(this.#index.words.find(word)) : []);
    });
    const ids = [...new Set([...this.inRow(cells), ...this.inCell(text), ...byName])];
    const isForAll = mentions(text, 'everyone') && (isGrant || mentions(text, 'deadline'));
    return ids.length === 0 && isForAll ? idsOf(this.#index.learners) : ids;
  }

  #byId(text: string): string[] {
    return idsOf([...this.#index.likeIds.find(text), ...this.#index.mailboxes.find(text)]);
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

/** Points and counts are such numbers. */
function isShortNumber(text: string): boolean {
  return /^\d{0,3}$/.test(text);
}
