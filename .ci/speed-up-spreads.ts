// Node 20 gives each object that `{ ...a, b }` makes a hidden class of its own. That takes ten times as long as in later versions, and
// slows down all code that meets the object. `{ ...null, ...a, ...{ b } }` is the same object, made in another way.
import tokenize from 'js-tokens';

/** Tokens tell enough here, and a parser would add three seconds to the build. */
interface Token {
  readonly text: string;
  readonly start: number;
}

/** What stands between two commas, without what is in its own brackets. */
type Item = Token[];
type Insertion = readonly [at: number, text: string];

/** JavaScript of our own, for the Node that runs this. Lines stay where they are. Later versions are quicker with what was written. */
export function speedUpSpreads(code: string, node = process.versions.node): string {
  if (!node.startsWith('20.') || !/\{\s*\.\.\./.test(code)) return code;
  const insertions = findSpreadLiterals(code).flatMap(listInsertions);
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([at, text], i) => code.slice(insertions[i - 1]?.[0], at) + text);
  return pieces.join('') + code.slice(insertions.at(-1)?.[0]);
}

/** The items of all braces that begin with a spread. */
function findSpreadLiterals(code: string): Item[][] {
  const found: Item[][] = [];
  const open: Item[][] = [[[]]];
  let start = 0;
  for (const { type, value: text } of tokenize(code)) {
    const token = { text, start };
    start += text.length;
    if (/Space|Line|Comment/.test(type)) continue;
    if (/^[)\]}]/.test(text)) {
      const items = open.pop()!.filter((item) => item.length > 0);
      if (text === '}' && isSpread(items[0])) found.push(items);
    }
    if (text === ',') open.at(-1)!.push([]);
    else open.at(-1)!.at(-1)!.push(token);
    if (/^[([{]$|^[`}].*\$\{$/s.test(text)) open.push([[]]);
  }
  return found;
}

function listInsertions(items: readonly Item[]): Insertion[] {
  if (items.length === 1 || !items.every((item) => isSpread(item) || isData(item))) return [];
  const insertions: Insertion[] = [[items[0]![0]!.start, '...null,']];
  for (const [i, item] of items.entries()) {
    if (isSpread(item)) continue;
    const [last, next] = [item.at(-1)!, items[i + 1]];
    if (isSpread(items[i - 1])) insertions.push([item[0]!.start, '...{']);
    if (!next || isSpread(next)) insertions.push([last.start + last.text.length, '}']);
  }
  return insertions;
}

function isSpread(item: Item | undefined): boolean {
  return item?.[0]?.text === '...';
}

/** A name alone, or a key with a value. A spread would call a getter, lose a prototype, and give a method another `super`. */
function isData([key, ...rest]: Item): boolean {
  const next = rest[key!.text === '[' ? 1 : 0];
  return !key!.text.includes('__proto__') && (!next || next.text === ':');
}
