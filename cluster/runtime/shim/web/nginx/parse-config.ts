/** `listen 80;`, or `server { ... }`. */
export interface Directive {
  readonly name: string;
  readonly words: readonly string[];
  /** File and line: `/etc/nginx/nginx.conf:3`. */
  readonly place: string;
  readonly block?: readonly Directive[];
}

const tokens =
  /#[^\n]*|[;{}]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(?:\$\{\w+\}|[^\s;{}"'])(?:\$\{\w+\}|[^\s;{}])*/gs;

/** Reads the language of nginx' settings. Throws with the words of nginx if a bracket or a semicolon is missing. */
export function parseConfig(text: string, file: string): Directive[] {
  const blocks: Directive[][] = [[]];
  let words: string[] = [];
  const placeAt = (index: number) => `${file}:${text.slice(0, index).split('\n').length}`;
  for (const { 0: token, 1: double, 2: single, index } of text.matchAll(tokens)) {
    if (token.startsWith('#')) continue;
    const quoted = double ?? single;
    if (quoted !== undefined || !/^[;{}]$/.test(token)) {
      words.push(quoted === undefined ? token : readEscapes(quoted));
      continue;
    }
    const [name, ...rest] = words;
    const place = placeAt(index);
    if ((token === '}') !== (name === undefined))
      throw new Error(`unexpected "${token}" in ${place}`);
    words = [];
    if (name === undefined) blocks.pop();
    else if (token === ';') blocks.at(-1)!.push({ name, words: rest, place });
    else {
      const block: Directive[] = [];
      blocks.at(-1)!.push({ name, words: rest, place, block });
      blocks.push(block);
    }
    if (blocks.length === 0) throw new Error(`unexpected "}" in ${place}`);
  }
  if (blocks.length > 1 || words.length > 0)
    throw new Error(`unexpected end of file, expecting ";" or "}" in ${placeAt(text.length)}`);
  return blocks[0]!;
}

const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function readEscapes(text: string): string {
  return text.replace(/\\(["'\\nrt])/g, (_, letter: string) => controls[letter] ?? letter);
}
