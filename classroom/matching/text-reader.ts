import type { Clue } from './clue.ts';
import { isYearOfDate, looksLikeDate } from './dates.ts';
import {
  areIndependent,
  findMentions,
  type Mention,
  splitWords,
  type Word,
} from './find-mentions.ts';
import { innerSeparators, listCommon, NamingPatterns } from './naming-patterns.ts';
import type { RosterIndex } from './roster-index.ts';
import { isThing } from './shared-name.ts';

/**
 * The one rule for clues inside longer texts: an id, a login, an address or a whole name counts wherever it stands between
 * separators. What can fit by accident is judged by the other texts of the same kind, such as the names of all entries.
 */
export class TextReader {
  /** Words of the assignment, and those that most texts have. They tell nobody apart. */
  readonly #usual: ReadonlySet<string>;
  readonly #habits: NamingPatterns | null;

  /** Without `texts`, each text is taken to be meant as somebody's name. */
  constructor(
    private readonly index: RosterIndex,
    title = '',
    texts: readonly string[] | null = null,
  ) {
    const all = [...new Set(texts)].filter(Boolean).map(splitWords);
    const terms = all.map((words) => listTerms(index, words));
    // In two of three texts, a word can be one learner's login and a part of another one's name.
    const isChance = (text: string) =>
      all.length === 3 &&
      index.likeIds.find(text).size > 0 &&
      terms.some((one) => !one.includes(text));
    const usual = listCommon(terms).filter((text) => !isChance(text));
    this.#usual = new Set([...usual, ...splitWords(title).map(({ text }) => text)]);
    const read = all.map((words) => ({
      words,
      mentions: findMentions(index, words).filter((one) => !this.#isUsual(one)),
    }));
    this.#habits = texts && new NamingPatterns(read, (word) => this.#isPlain(word));
  }

  /** The clues in a text, the surest first. */
  read(text: string): Clue[] {
    const words = splitWords(text);
    const all = findMentions(this.index, words);
    const own = all.filter((one) => !this.#isUsual(one));
    const mentions = own.length > 0 ? own : all.filter(({ kind }) => kind === 'name');
    const rest = this.#listRest(words, mentions);
    const isNamed = mentions.some(({ kind }) => kind === 'name');
    const adjacentName = isNamed ? '' : rest.map((one) => one.text).join(' ');
    const caveat = this.#doubtAll(mentions, words, rest);
    const clues = mentions.map((mention): Clue => {
      const isSure = mention.kind === 'id' || mention.kind === 'number';
      const reason = `"${mention.text}" is in "${text}"`;
      return {
        method: isSure ? 'inner-id' : 'part',
        learners: mention.learners,
        reason,
        adjacentName,
        caveat,
      };
    });
    return [
      ...clues.sort((a, b) => Number(a.method === 'part') - Number(b.method === 'part')),
      ...(hasTwoClues(mentions) ? [] : mentions.flatMap((one) => this.#findNamesakes(one))),
    ];
  }

  /** The words of a text that can be a person's name. */
  findNames(text: string): string {
    const rest = this.#listRest(splitWords(text.replace(/@\S+/g, '')), []);
    return rest.map((one) => one.text).join(' ');
  }

  #listRest(words: readonly Word[], mentions: readonly Mention[]): Word[] {
    const used = new Set(mentions.flatMap((one) => one.words));
    // The letter of "Group A" is not an initial.
    const isLabel = (at: number) =>
      /^[a-z]$/.test(words[at]!.text) && isThing(words[at - 1]?.text ?? '');
    return words.filter(
      (one, at) => !used.has(one) && !/\d/.test(one.text) && !this.#isPlain(one) && !isLabel(at),
    );
  }

  #isPlain({ text }: Word): boolean {
    return this.#usual.has(text) || isThing(text.replace(/\d{1,2}$/, ''));
  }

  #isUsual({ text, words }: Mention): boolean {
    return this.#usual.has(text) || words.every((one) => this.#isPlain(one));
  }

  /** Two clues do not both fit by accident, unless one of them is a date, or can be more of a stranger's name. */
  #doubtAll(
    mentions: readonly Mention[],
    words: readonly Word[],
    rest: readonly Word[],
  ): string | undefined {
    const parts = mentions.filter((one) =>
      mentions.some((name) => this.#canBelongTo(one, name, words)),
    );
    const telling = mentions.filter((one) => !parts.includes(one) && !this.#isDate(one, words));
    if (hasTwoClues(telling)) return undefined;
    const unknown = [...rest, ...parts.flatMap((one) => one.words)];
    return (telling.length > 0 ? telling : mentions)
      .map((one) => this.#findDoubt(one, words, unknown))
      .find(Boolean);
  }

  /** `Ann Lee-Ott` need not be Ann Lee with her login `ott`. Who is asked for a name and a login puts a comma between them. */
  #canBelongTo(login: Mention, name: Mention, words: readonly Word[]): boolean {
    if (name.kind !== 'name' || login.kind !== 'word' || !areIndependent(login, name)) return false;
    if (/\d/.test(login.text) || /[a-z]/.test(login.text) !== /[a-z]/.test(name.text)) return false;
    return !(this.#habits?.isUsualLoginSlot(login, name, words) ?? login.words[0]!.gap === ', ');
  }

  #isDate(mention: Mention, words: readonly Word[]): boolean {
    if (isYearOfDate(mention.words[0]!, words)) return true;
    return looksLikeDate(mention.text) && this.#habits?.isUsualPosition(mention, words) === false;
  }

  #findDoubt(mention: Mention, words: readonly Word[], rest: readonly Word[]): string | undefined {
    if (this.#isUsual(mention)) return "that doesn't distinguish the entries";
    if (this.#isDate(mention, words)) return 'that number could be a date';
    const isLonger = goesOn(mention, words, rest, this.#habits?.nameSeparators ?? []);
    const longer = isLonger ? 'it could be part of a longer name' : undefined;
    if (mention.kind === 'name')
      return mention.words.some((one) => this.#isPlain(one)) ||
        this.#habits?.overlapsLoginSlot(mention, words)
        ? 'part of it could mean something else there'
        : longer;
    const isPlaced = this.#habits?.isUsualPosition(mention, words);
    // `Paula Abel` need not be Paul Abel with his login `paula`.
    if (mention.kind === 'id') return isPlaced || /[\d@]/.test(mention.text) ? undefined : longer;
    const isAmongWords = mention.kind === 'word' && rest.length > 0;
    if (!isAmongWords && isPlaced !== false) return undefined;
    return `that ${mention.kind} could mean something else there`;
  }

  /** A login can be another learner's first name, and so can a name without spaces: `Lina` need not be Li Na. */
  #findNamesakes({ text }: Mention): Clue[] {
    const learners = this.index.words.find(text);
    if (learners.size === 0) return [];
    return [{ method: 'part', learners, reason: `"${text}" is part of a name`, adjacentName: '' }];
  }
}

function hasTwoClues(mentions: readonly Mention[]): boolean {
  return mentions.some((one) => mentions.some((other) => areIndependent(one, other)));
}

/** The words of a text, with each whole name as one: a family name that many learners have is no word of the assignment. */
function listTerms(index: RosterIndex, words: readonly Word[]): string[] {
  const names = findMentions(index, words).filter(({ kind }) => kind === 'name');
  const others = words.filter((one) => !names.some((name) => name.words.includes(one)));
  return [...names, ...others].map(({ text }) => text);
}

/** What stands between the parts of a name. */
const nameGap = /^(?:[ '’·・‐–-]|, ?|\. )$/;

/** Whether an unknown word is joined to a mention as the parts of a name are: `Ann Lee-Smith`, `Mary_Ann_Lee`. `joins` stand for spaces. */
function goesOn(
  mention: Mention,
  words: readonly Word[],
  unknown: readonly Word[],
  joins: readonly string[],
): boolean {
  const spaces = [...joins, ...innerSeparators(mention)];
  const isJoined = ({ gap }: Word) =>
    nameGap.test(gap.replace(/.$/, (sign) => (spaces.includes(sign) ? ' ' : sign)));
  const [first, last] = [mention.words[0]!, mention.words.at(-1)!];
  const [before, after] = [words[words.indexOf(first) - 1], words[words.indexOf(last) + 1]];
  return unknown.some(
    (one) => (one === before && isJoined(first)) || (one === after && isJoined(one)),
  );
}
