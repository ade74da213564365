import { isCalendarDay, looksLikeDate } from './dates.ts';
import { areApart, type Mention, type Word } from './find-mentions.ts';

/** A text in words, with what it mentions. */
export interface ReadText {
  readonly words: readonly Word[];
  readonly mentions: readonly Mention[];
}

/** How most texts of one kind are built. A clue that stands where the others have theirs does not fit by accident. */
export class Habits {
  /** Signs with which most texts join the parts of a name. */
  readonly joins: readonly string[];
  readonly #places: ReadonlySet<string>;
  readonly #slots: ReadonlySet<string>;

  /** `isPlain` tells the words that are no clues. */
  constructor(
    texts: readonly ReadText[],
    private readonly isPlain: (word: Word) => boolean,
  ) {
    this.joins = listCommon(
      texts.map(({ mentions }) => mentions.filter(isName).flatMap(innerGaps)),
    );
    this.#places = this.#listPlaces(texts);
    this.#slots = new Set(listCommon(texts.map(listSlots)));
  }

  /** Whether most texts that have this place have somebody of the roster there. */
  hasPlace(mention: Mention, words: readonly Word[]): boolean {
    return this.#places.has(this.#placeOf(mention.words[0]!, words));
  }

  /** Whether most texts have a name and a login in just this way. */
  hasSlot(login: Mention, name: Mention, words: readonly Word[]): boolean {
    return this.#slots.has(slotOf(login, name, words));
  }

  /** Whether a name of three words or more begins or ends where most texts have a login. */
  coversSlot(name: Mention, words: readonly Word[]): boolean {
    const own = name.words;
    const isLogin = (word: Word) =>
      this.hasSlot({ ...name, words: [word] }, { ...name, words: own.slice(1, -1) }, words);
    return own.length > 2 && [own[0]!, own.at(-1)!].some(isLogin);
  }

  /** A number is placed by its length and order: the second one of eight digits. A word is placed by its neighbours. */
  #placeOf(word: Word, words: readonly Word[]): string {
    const isLike = ({ text }: Word) => /^\d+$/.test(text) && text.length === word.text.length;
    if (isLike(word)) return `${word.text.length} digits ${words.filter(isLike).indexOf(word)}`;
    const tell = (one: Word | undefined) => {
      if (!one) return 'nothing';
      return this.isPlain(one) ? `"${one.text}"` : /^\d+$/.test(one.text) ? 'number' : 'word';
    };
    const at = words.indexOf(word);
    return `between ${tell(words[at - 1])} and ${tell(words[at + 1])}`;
  }

  #listPlaces(texts: readonly ReadText[]): Set<string> {
    const places = countTexts(
      texts.map(({ words }) => words.map((one) => this.#placeOf(one, words))),
    );
    const fits = new Map<string, Set<string>>();
    for (const { words, mentions } of texts)
      for (const one of mentions.filter((each) => !isName(each))) {
        const place = this.#placeOf(one.words[0]!, words);
        fits.set(place, (fits.get(place) ?? new Set()).add(one.text));
      }
    const habits = [...fits].filter(
      ([place, found]) =>
        isTelling([...found], texts.length) && found.size > places.get(place)! / 2,
    );
    return new Set(habits.map(([place]) => place));
  }
}

/** What more than half of some texts have, and at least two. Each text is a list of what it has. */
export function listCommon(texts: readonly (readonly string[])[]): string[] {
  const common = [...countTexts(texts)].filter(
    ([, count]) => count > 1 && count > texts.length / 2,
  );
  return common.map(([item]) => item);
}

function countTexts(texts: readonly (readonly string[])[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const item of texts.flatMap((items) => [...new Set(items)]))
    counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

/** Days follow each other as student numbers do, so several of them can fit by one accident. */
function isTelling(found: readonly string[], texts: number): boolean {
  if (found.length > 1) return !found.every(isCalendarDay);
  return texts === 1 && /\d{5}/.test(found[0]!) && !looksLikeDate(found[0]!);
}

function listSlots({ words, mentions }: ReadText): string[] {
  const logins = mentions.filter(({ kind }) => kind === 'id' || kind === 'word');
  return mentions
    .filter(isName)
    .flatMap((name) =>
      logins.filter((one) => areApart(one, name)).map((one) => slotOf(one, name, words)),
    );
}

/** Names differ in length, so a login is counted from the end of the text that lies away from the name. */
function slotOf({ words: own }: Mention, name: Mention, words: readonly Word[]): string {
  const [first, last] = [words.indexOf(own[0]!), words.indexOf(own.at(-1)!)];
  return first < words.indexOf(name.words[0]!)
    ? `${first} from the start, before "${words[last + 1]!.gap}"`
    : `${words.length - last} from the end, after "${own[0]!.gap}"`;
}

function isName({ kind }: Mention): boolean {
  return kind === 'name';
}

/** The signs that stand for a space inside a mention. */
export function innerGaps({ words }: Mention): string[] {
  return words.slice(1).flatMap(({ gap }) => (/^[._+]$/.test(gap) ? [gap] : []));
}
