/** `listen 80;`, or `server { ... }`. */
export interface Directive {
  readonly name: string;
  readonly words: readonly string[];
  readonly block?: readonly Directive[];
}

const tokens = /#[^\n]*|[;{}]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|[^\s;{}"']+/gs;

/** Reads the language of nginx' settings. Throws with the words of nginx if a bracket or a semicolon is missing. */
export function parseConfig(text: string): Directive[] {
  const blocks: Directive[][] = [[]];
  let words: string[] = [];
  for (const [token, double, single] of text.matchAll(tokens)) {
    if (token.startsWith('#')) continue;
    const quoted = double ?? single;
    if (quoted !== undefined || !/^[;{}]$/.test(token)) {
      words.push(quoted === undefined ? token : readEscapes(quoted));
      continue;
    }
    const [name, ...rest] = words;
    if ((token === '}') !== (name === undefined)) throw new Error(`unexpected "${token}"`);
    words = [];
    if (name === undefined) blocks.pop();
    else if (token === ';') blocks.at(-1)!.push({ name, words: rest });
    else {
      const block: Directive[] = [];
      blocks.at(-1)!.push({ name, words: rest, block });
      blocks.push(block);
    }
    if (blocks.length === 0) throw new Error('unexpected "}"');
  }
  if (blocks.length > 1 || words.length > 0)
    throw new Error('unexpected end of file, expecting ";" or "}"');
  return blocks[0]!;
}

const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function readEscapes(text: string): string {
  return text.replace(/\\(["'\\nrt])/g, (_, letter: string) => controls[letter] ?? letter);
}
