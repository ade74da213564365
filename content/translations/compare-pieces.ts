import { basename } from 'node:path';
import { diffArrays } from 'diff';
import { AuthorError } from '../../exercises/index.ts';
import { listNames } from '../../text/words.ts';
import type { Translation } from './find-translations.ts';
import type { Piece } from './read-pieces.ts';

type Pieces = readonly Piece[];
type Pair = readonly [english?: Piece, own?: Piece];
type Key = (piece: Piece) => string;

const byKind: Key = ({ kind }) => kind;
const byMarks: Key = ({ kind, marks, parts = [] }) => [kind, marks, parts.map(byMarks)].join();

/** `rule 3`, `rules 1 to 5`, `steps 2, 3 and 4`. */
const citation = /\b(?:rule|step)s? \d+(?:(?:,| and| or| to) \d+)*/gi;

const keepTitle =
  'start a line with bold text only where the original does, and keep that text in English: it names the tests for the rules below';

/** Where a translation departs from its original. What cannot be read is not compared. */
export function comparePieces(
  translation: Translation,
  originals: Pieces | undefined,
  translated: Pieces | undefined,
): AuthorError[] {
  if (!originals || !translated) return [];
  return align(originals, translated, [byMarks, byKind]).flatMap(([english, own]) => {
    const place = own ? `${translation.file}:${own.line}` : translation.file;
    const source = `${basename(translation.original)}${english ? `:${english.line}` : ''}`;
    const wrong = (problem: string, fix: string) => [new AuthorError(place, '', problem, fix)];
    if (!own) return wrong(`is missing the ${english!.kind} at ${source}`, 'add it');
    if (!english) return wrong(`this ${own.kind} is not in ${source}`, 'remove it');
    const differences = tellDifferences(english, own);
    const problem = `this ${own.kind} ${differences}, unlike ${source}`;
    const fix = differences.includes('"**') ? keepTitle : 'make it match the original';
    return [
      ...(differences ? wrong(problem, fix) : []),
      ...comparePieces(translation, english.parts, own.parts),
    ];
  });
}

function tellDifferences(english: Piece, own: Piece): string {
  const numbersIn = (text = ''): string[] => text.match(/\d+/g) ?? [];
  const uncited = (english.prose?.match(citation) ?? []).filter((cited) =>
    numbersIn(cited).some((number) => !numbersIn(own.prose).includes(number)),
  );
  const only = (one: Piece, other: Piece) =>
    one.marks.filter((mark) => !other.marks.includes(mark));
  const tell = (verb: string, marks: readonly string[]) =>
    marks.length > 0 ? [`${verb} ${listNames(marks.map((mark) => `"${mark}"`))}`] : [];
  return listNames([
    ...tell('has', only(own, english)),
    ...tell('lacks', only(english, own)),
    ...tell('lacks a number from', uncited),
  ]);
}

/** Pairs what is alike by the first key, and what lies between by the next. So one lost piece is one finding. */
function align(english: Pieces, own: Pieces, [key, ...weaker]: readonly Key[]): Pair[] {
  if (english.map(byKind).join() === own.map(byKind).join())
    return english.map((piece, index) => [piece, own[index]]);
  if (!key) return [...english.map((a): Pair => [a]), ...own.map((b): Pair => [undefined, b])];
  const [left, right] = [[...english], [...own]];
  const pairs: Pair[] = [];
  let [lost, extra] = [0, 0];
  for (const { added, removed, count } of diffArrays(english.map(key), own.map(key))) {
    if (removed) lost += count;
    else if (added) extra += count;
    else {
      pairs.push(...align(left.splice(0, lost), right.splice(0, extra), weaker));
      pairs.push(...align(left.splice(0, count), right.splice(0, count), []));
      [lost, extra] = [0, 0];
    }
  }
  return [...pairs, ...align(left, right, weaker)];
}
