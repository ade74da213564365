import { areIndependent, type Mention, type Word } from '../../inputs/assignment/find-mentions.ts';
import { isCalendarDay, looksLikeDate } from './dates.ts';

/** A string split into words, with the roster mentions found in it. */
export interface ParsedText {
  readonly words: readonly Word[];
  readonly mentions: readonly Mention[];
}

/**
 * Learns the naming convention of a set of strings, such as a download's file names, to tell real
 * identifiers from coincidences. A mention is a run of words that matches the roster. If most names
 * look like `week1_20260042.zip`, a student id in that position is trusted, while the same digits
 * elsewhere may be a date. A login slot is the position of a login in strings that also have a full
 * name.
 */
export class NamingPatterns {
  /** The characters that most strings use between the parts of a name. */
  readonly nameSeparators: readonly string[];
  readonly #positions: ReadonlySet<string>;
  readonly #loginSlots: ReadonlySet<string>;

  /** `isNoise` identifies words that can't be clues. */
  constructor(
    texts: readonly ParsedText[],
    private readonly isNoise: (word: Word) => boolean,
  ) {
    this.nameSeparators = listCommon(
      texts.map(({ mentions }) => mentions.filter(isName).flatMap(innerSeparators)),
    );
    this.#positions = this.#findUsualPositions(texts);
    this.#loginSlots = new Set(listCommon(texts.map(listLoginSlots)));
  }

  /** Checks whether this position usually holds a roster match, among the strings that have it. */
  isUsualPosition(mention: Mention, words: readonly Word[]): boolean {
    return this.#positions.has(this.#positionOf(mention.words[0]!, words));
  }

  /** Checks whether most strings arrange a name and a login this way. */
  isUsualLoginSlot(login: Mention, name: Mention, words: readonly Word[]): boolean {
    return this.#loginSlots.has(loginSlotOf(login, name, words));
  }

  /**
   * Checks whether a name of three or more words starts or ends where most strings have a login.
   */
  overlapsLoginSlot(name: Mention, words: readonly Word[]): boolean {
    const nameWords = name.words;
    const isLogin = (word: Word) =>
      this.isUsualLoginSlot(
        { ...name, words: [word] },
        { ...name, words: nameWords.slice(1, -1) },
        words,
      );
    return nameWords.length > 2 && [nameWords[0]!, nameWords.at(-1)!].some(isLogin);
  }

  /**
   * Returns a key for a word's position. A number is identified by length and order ("the second
   * eight-digit number"), and any other word by its neighbors.
   */
  #positionOf(word: Word, words: readonly Word[]): string {
    const isSameLengthNumber = ({ text }: Word) =>
      /^\d+$/.test(text) && text.length === word.text.length;
    if (isSameLengthNumber(word))
      return `${word.text.length} digits ${words.filter(isSameLengthNumber).indexOf(word)}`;
    const describeNeighbor = (neighbor: Word | undefined) => {
      if (!neighbor) return 'nothing';
      return this.isNoise(neighbor)
        ? `"${neighbor.text}"`
        : /^\d+$/.test(neighbor.text)
          ? 'number'
          : 'word';
    };
    const index = words.indexOf(word);
    return `between ${describeNeighbor(words[index - 1])} and ${describeNeighbor(words[index + 1])}`;
  }

  #findUsualPositions(texts: readonly ParsedText[]): Set<string> {
    const positionCounts = countOccurrences(
      texts.map(({ words }) => words.map((one) => this.#positionOf(one, words))),
    );
    const matches = texts.flatMap(({ words, mentions }) =>
      mentions
        .filter((one) => !isName(one))
        .map((one) => ({ text: one.text, position: this.#positionOf(one.words[0]!, words) })),
    );
    const usual = [...Map.groupBy(matches, ({ position }) => position)].filter(
      ([position, group]) => {
        const distinct = [...new Set(group.map(({ text }) => text))];
        const isMajority = distinct.length > positionCounts.get(position)! / 2;
        return isMajority && isSignificant(distinct, texts.length);
      },
    );
    return new Set(usual.map(([position]) => position));
  }
}

/** Returns the items that occur in more than half of the lists, and in at least two. */
export function listCommon(lists: readonly (readonly string[])[]): string[] {
  const common = [...countOccurrences(lists)].filter(
    ([, count]) => count > 1 && count > lists.length / 2,
  );
  return common.map(([item]) => item);
}

function countOccurrences(lists: readonly (readonly string[])[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const item of lists.flatMap((items) => [...new Set(items)]))
    counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

/**
 * Checks whether the matches are evidence of a pattern. Dates are consecutive like student numbers,
 * so one coincidence can make several of them match.
 */
function isSignificant(matches: readonly string[], textCount: number): boolean {
  if (matches.length > 1) return !matches.every(isCalendarDay);
  return textCount === 1 && /\d{5}/.test(matches[0]!) && !looksLikeDate(matches[0]!);
}

function listLoginSlots({ words, mentions }: ParsedText): string[] {
  const logins = mentions.filter(({ kind }) => kind === 'id' || kind === 'word');
  return mentions
    .filter(isName)
    .flatMap((name) =>
      logins.filter((one) => areIndependent(one, name)).map((one) => loginSlotOf(one, name, words)),
    );
}

/**
 * Returns a key for a login's position. Names vary in length, so it counts from the end of the
 * string that's away from the name.
 */
function loginSlotOf(
  { words: loginWords }: Mention,
  name: Mention,
  words: readonly Word[],
): string {
  const first = words.indexOf(loginWords[0]!);
  const last = words.indexOf(loginWords.at(-1)!);
  return first < words.indexOf(name.words[0]!)
    ? `${first} from the start, before "${words[last + 1]!.gap}"`
    : `${words.length - last} from the end, after "${loginWords[0]!.gap}"`;
}

function isName({ kind }: Mention): boolean {
  return kind === 'name';
}

/** Returns the characters used in place of spaces inside a mention. */
export function innerSeparators({ words }: Mention): string[] {
  return words.slice(1).flatMap(({ gap }) => (/^[._+]$/.test(gap) ? [gap] : []));
}
