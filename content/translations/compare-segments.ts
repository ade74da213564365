import { basename } from 'node:path';
import { diffArrays } from 'diff';
import { AuthorError } from '../../exercises/index.ts';
import { formatList } from '../../text/words.ts';
import type { Translation } from './find-translations.ts';
import type { Segment } from './read-segments.ts';

type Segments = readonly Segment[];
type Pair = readonly [english?: Segment, localized?: Segment];
type MatchKey = (segment: Segment) => string;

const byKind: MatchKey = ({ kind }) => kind;
const byInvariants: MatchKey = ({ kind, invariants, parts = [] }) =>
  [kind, invariants, parts.map(byInvariants)].join();

/** Matches references such as `rule 3`, `rules 1 to 5` and `steps 2, 3 and 4`. */
const citationPattern = /\b(?:rule|step)s? \d+(?:(?:,| and| or| to) \d+)*/gi;

const boldTitleFix =
  'start a line with bold text only where the original does, and give a step or test group its step:: title from locales/, or its English title';

/**
 * Reports where a translation's structure differs from its original. Skips anything that couldn't
 * be parsed.
 */
export function compareSegments(
  translation: Translation,
  originals: Segments | undefined,
  translated: Segments | undefined,
): AuthorError[] {
  if (!originals || !translated) return [];
  return align(originals, translated, [byInvariants, byKind]).flatMap(([english, localized]) => {
    const location = localized ? `${translation.file}:${localized.line}` : translation.file;
    const source = `${basename(translation.original)}${english ? `:${english.line}` : ''}`;
    const toErrors = (problem: string, fix: string) => [
      new AuthorError(location, '', problem, fix),
    ];
    if (!localized) return toErrors(`is missing the ${english!.kind} at ${source}`, 'add it');
    if (!english) return toErrors(`this ${localized.kind} is not in ${source}`, 'remove it');
    const differences = describeDifferences(english, localized);
    const problem = `this ${localized.kind} ${differences}, unlike ${source}`;
    const fix = differences.includes('"**') ? boldTitleFix : 'make it match the original';
    return [
      ...(differences ? toErrors(problem, fix) : []),
      ...compareSegments(translation, english.parts, localized.parts),
    ];
  });
}

function describeDifferences(english: Segment, localized: Segment): string {
  const numbersIn = (text = ''): string[] => text.match(/\d+/g) ?? [];
  const uncited = (english.prose?.match(citationPattern) ?? []).filter((cited) =>
    numbersIn(cited).some((number) => !numbersIn(localized.prose).includes(number)),
  );
  const difference = (segment: Segment, other: Segment) =>
    segment.invariants.filter((invariant) => !other.invariants.includes(invariant));
  const formatClause = (verb: string, invariants: readonly string[]) =>
    invariants.length > 0
      ? [`${verb} ${formatList(invariants.map((invariant) => `"${invariant}"`))}`]
      : [];
  return formatList([
    ...formatClause('has', difference(localized, english)),
    ...formatClause('lacks', difference(english, localized)),
    ...formatClause('lacks a number from', uncited),
  ]);
}

/**
 * Pairs segments that match on the first key, then aligns the gaps using the next key, so that one
 * missing segment produces only one error.
 */
function align(
  english: Segments,
  localized: Segments,
  [key, ...fallbackKeys]: readonly MatchKey[],
): Pair[] {
  if (english.map(byKind).join() === localized.map(byKind).join())
    return english.map((segment, index) => [segment, localized[index]]);
  if (!key)
    return [...english.map((a): Pair => [a]), ...localized.map((b): Pair => [undefined, b])];
  const left = [...english];
  const right = [...localized];
  const pairs: Pair[] = [];
  let missing = 0;
  let extra = 0;
  for (const { added, removed, count } of diffArrays(english.map(key), localized.map(key))) {
    if (removed) missing += count;
    else if (added) extra += count;
    else {
      pairs.push(...align(left.splice(0, missing), right.splice(0, extra), fallbackKeys));
      pairs.push(...align(left.splice(0, count), right.splice(0, count), []));
      [missing, extra] = [0, 0];
    }
  }
  return [...pairs, ...align(left, right, fallbackKeys)];
}
