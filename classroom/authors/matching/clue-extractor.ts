import {
  areIndependent,
  findMentions,
  type Mention,
  splitWords,
  type Word,
} from '../../inputs/assignment/find-mentions.ts';
import type { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import { teamLabelPattern } from '../../inputs/assignment/team-names.ts';
import { getNameWords, isGenericWord } from '../../inputs/common/name-words.ts';
import type { Clue } from './clue.ts';
import { isYearOfDate, looksLikeDate } from './dates.ts';
import { innerSeparators, listCommon, NamingPatterns } from './naming-patterns.ts';

/**
 * Finds out which students a string such as a file name refers to. The string is split into words,
 * and each run of words that matches an id, login, email address, name or team on the roster is a
 * mention. Mentions of words that most strings share are dropped, and the rest become clues.
 *
 * A clue that could be a coincidence, such as an id that looks like a date, gets a caveat. To judge
 * that, the string is compared with its peers (`texts`), such as the other file names in the
 * download.
 */
export class ClueExtractor {
  /**
   * Words from the assignment's title and words that most strings contain. They don't identify
   * anyone.
   */
  readonly #commonWords: ReadonlySet<string>;
  readonly #patterns: NamingPatterns | null;

  /** Without `texts` to compare against, every string is assumed to be meant as someone's name. */
  constructor(
    private readonly index: RosterIndex,
    title = '',
    texts: readonly string[] | null = null,
  ) {
    const all = [...new Set(texts)].filter(Boolean).map(splitWords);
    const terms = all.map((words) => listTerms(index, words));
    // With only three strings, a word can be in a majority by chance, as one student's login and
    // part of another's name.
    const isCoincidence = (text: string) =>
      all.length === 3 &&
      index.fuzzyIds.find(text).size + index.findTeam(text).size > 0 &&
      terms.some((one) => !one.includes(text));
    const common = listCommon(terms).filter((text) => !isCoincidence(text));
    this.#commonWords = new Set([...common, ...splitWords(title).map(({ text }) => text)]);
    const parsed = all.map((words) => ({
      words,
      mentions: findMentions(index, words).filter((one) => !this.#isCommon(one)),
    }));
    this.#patterns = texts && new NamingPatterns(parsed, (word) => this.#isNoise(word));
  }

  /** Returns the clues in a string, most reliable first. */
  extract(text: string): Clue[] {
    const words = splitWords(text);
    const all = findMentions(this.index, words);
    const distinctive = all.filter((one) => !this.#isCommon(one));
    const names = all.filter(({ kind, isTeam }) =>
      isTeam ? this.#listOtherWords(words, all).length === 0 : kind === 'name',
    );
    const mentions = distinctive.length > 0 ? distinctive : names;
    const otherWords = this.#listOtherWords(words, mentions);
    const hasFullName = mentions.some(({ kind }) => kind === 'name');
    const adjacentName = hasFullName ? '' : otherWords.map((one) => one.text).join(' ');
    const caveat = this.#findCaveat(mentions, words, otherWords);
    const team = mentions.find(({ isTeam }) => isTeam);
    // Members confirm their team, and don't contradict each other.
    const owners = mentions.filter(
      ({ isTeam, learners }) => isTeam || ![...learners].some((one) => team?.learners.has(one)),
    );
    const clues = owners.map((mention): Clue => {
      const isId = mention.kind === 'id' || mention.kind === 'number';
      const reason = `${mention.isTeam ? 'the team name ' : ''}"${mention.text}" is in "${text}"`;
      if (team) return { method: 'group', learners: mention.learners, reason, caveat };
      return {
        method: isId ? 'inner-id' : 'part',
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

  /** Returns the words in a string that could be a person's name. */
  findNames(text: string): string {
    const otherWords = this.#listOtherWords(splitWords(text.replace(/@\S+/g, '')), []);
    return otherWords.map((one) => one.text).join(' ');
  }

  #listOtherWords(words: readonly Word[], mentions: readonly Mention[]): Word[] {
    const used = new Set(mentions.flatMap((one) => one.words));
    const members = mentions.flatMap(({ isTeam, learners }) => (isTeam ? [...learners] : []));
    const memberNames = members.flatMap(({ name }) => getNameWords(name));
    for (const word of words) {
      if (memberNames.includes(word.text)) used.add(word);
    }
    // The letter of "Group A" is not an initial.
    const isLabel = (position: number) =>
      /^[a-z]$/.test(words[position]!.text) && isGenericWord(words[position - 1]?.text ?? '');
    return words.filter(
      (one, position) =>
        !used.has(one) && !/\d/.test(one.text) && !this.#isNoise(one) && !isLabel(position),
    );
  }

  #isNoise({ text }: Word): boolean {
    return this.#commonWords.has(text) || isGenericWord(text.replace(/\d{1,2}$/, ''));
  }

  #isCommon({ text, words, isTeam }: Mention): boolean {
    if (this.#commonWords.has(text)) return true;
    // In week 1, "Team 1" is still a name, although neither of its words is distinctive.
    return !(isTeam && teamLabelPattern.test(text)) && words.every((one) => this.#isNoise(one));
  }

  /**
   * Returns the reason the mentions could be a coincidence, if any. Two independent clues rule that
   * out, unless one is a date or could be the rest of an unknown person's name.
   */
  #findCaveat(
    mentions: readonly Mention[],
    words: readonly Word[],
    otherWords: readonly Word[],
  ): string | undefined {
    const parts = mentions.filter((one) =>
      mentions.some((name) => this.#couldBePartOfName(one, name, words)),
    );
    const significant = mentions.filter((one) => !parts.includes(one) && !this.#isDate(one, words));
    if (hasTwoClues(significant)) return undefined;
    const unknown = [...otherWords, ...parts.flatMap((one) => one.words)];
    return (significant.length > 0 ? significant : mentions)
      .map((one) => this.#findMentionCaveat(one, words, unknown))
      .find(Boolean);
  }

  /**
   * Checks whether a login could be part of the name: `Ann Lee-Ott` isn't necessarily Ann Lee with
   * her login `ott`. It's a real login if most strings have one there or, with no strings to
   * compare, if a comma precedes it.
   */
  #couldBePartOfName(login: Mention, name: Mention, words: readonly Word[]): boolean {
    if (login.isTeam || name.isTeam) return false;
    if (name.kind !== 'name' || login.kind !== 'word' || !areIndependent(login, name)) return false;
    if (/\d/.test(login.text) || /[a-z]/.test(login.text) !== /[a-z]/.test(name.text)) return false;
    return !(this.#patterns?.isUsualLoginSlot(login, name, words) ?? login.words[0]!.gap === ', ');
  }

  #isDate(mention: Mention, words: readonly Word[]): boolean {
    if (isYearOfDate(mention.words[0]!, words)) return true;
    return looksLikeDate(mention.text) && this.#patterns?.isUsualPosition(mention, words) === false;
  }

  #findMentionCaveat(
    mention: Mention,
    words: readonly Word[],
    otherWords: readonly Word[],
  ): string | undefined {
    if (this.#isCommon(mention)) return "that doesn't distinguish the entries";
    if (this.#isDate(mention, words)) return 'that number could be a date';
    const isLonger = isPartOfLongerName(
      mention,
      words,
      otherWords,
      this.#patterns?.nameSeparators ?? [],
    );
    const longerNameCaveat = isLonger ? 'it could be part of a longer name' : undefined;
    if (mention.kind === 'name')
      return (!mention.isTeam && mention.words.some((one) => this.#isNoise(one))) ||
        this.#patterns?.overlapsLoginSlot(mention, words)
        ? 'part of it could mean something else there'
        : longerNameCaveat;
    const isUsualPosition = this.#patterns?.isUsualPosition(mention, words);
    // `Paula Abel` isn't necessarily Paul Abel with his login `paula`.
    if (mention.kind === 'id')
      return isUsualPosition || /[\d@]/.test(mention.text) ? undefined : longerNameCaveat;
    const isAmongWords = mention.kind === 'word' && otherWords.length > 0;
    // Teams' names vary in length, so their positions rarely form a pattern.
    const isInPlace = isUsualPosition !== false || (mention.isTeam && mention.kind === 'word');
    if (!isAmongWords && isInPlace) return undefined;
    return `that ${mention.kind} could mean something else there`;
  }

  /**
   * A login or a name without spaces may be another student's first name: `Lina` isn't necessarily
   * Li Na.
   */
  #findNamesakes({ text }: Mention): Clue[] {
    const learners = this.index.words.find(text);
    if (learners.size === 0) return [];
    return [{ method: 'part', learners, reason: `"${text}" is part of a name` }];
  }
}

function hasTwoClues(mentions: readonly Mention[]): boolean {
  return mentions.some((one) => mentions.some((other) => areIndependent(one, other)));
}

/**
 * Lists the words, with each full name as a single term, so that a common last name isn't mistaken
 * for part of the assignment's title.
 */
function listTerms(index: RosterIndex, words: readonly Word[]): string[] {
  const names = findMentions(index, words).filter(({ kind, isTeam }) => kind === 'name' || isTeam);
  const others = words.filter((one) => !names.some((name) => name.words.includes(one)));
  return [...names, ...others].map(({ text }) => text);
}

/** Separators that occur inside a name. */
const nameSeparatorPattern = /^(?:[ '’·・‐–-]|, ?|\. )$/;

/**
 * Checks whether an unknown word is attached to a mention like part of a name: `Ann Lee-Smith`,
 * `Mary_Ann_Lee`. `separators` are characters used in place of spaces.
 */
function isPartOfLongerName(
  mention: Mention,
  words: readonly Word[],
  unknown: readonly Word[],
  separators: readonly string[],
): boolean {
  const spaces = [...separators, ...innerSeparators(mention)];
  const isJoined = ({ gap }: Word) =>
    nameSeparatorPattern.test(gap.replace(/.$/, (char) => (spaces.includes(char) ? ' ' : char)));
  const first = mention.words[0]!;
  const last = mention.words.at(-1)!;
  const before = words[words.indexOf(first) - 1];
  const after = words[words.indexOf(last) + 1];
  return unknown.some(
    (one) => (one === before && isJoined(first)) || (one === after && isJoined(one)),
  );
}
