/** A simple directive such as `listen 80;`, or a block such as `server { ... }`. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  /** File and line: `/etc/nginx/nginx.conf:3`. */
  readonly position: string;
  readonly block?: readonly Directive[];
}

const tokens =
  /#[^\n]*|[;{}]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(?:\$\{\w+\}|[^\s;{}"'])(?:\$\{\w+\}|[^\s;{}])*/gs;

/** Parses an nginx configuration. Throws nginx's own error if a brace or semicolon is missing. */
export function parseConfig(text: string, file: string): Directive[] {
  const blocks: Directive[][] = [[]];
  let pending: string[] = [];
  const positionAt = (index: number) => `${file}:${text.slice(0, index).split('\n').length}`;
  for (const { 0: token, 1: double, 2: single, index } of text.matchAll(tokens)) {
    if (token.startsWith('#')) continue;
    const quoted = double ?? single;
    if (quoted !== undefined || !/^[;{}]$/.test(token)) {
      pending.push(quoted === undefined ? token : unescapeString(quoted));
      continue;
    }
    const [name, ...rest] = pending;
    const position = positionAt(index);
    if ((token === '}') !== (name === undefined))
      throw new Error(`unexpected "${token}" in ${position}`);
    pending = [];
    if (name === undefined) blocks.pop();
    else if (token === ';') blocks.at(-1)!.push({ name, args: rest, position });
    else {
      const block: Directive[] = [];
      blocks.at(-1)!.push({ name, args: rest, position, block });
      blocks.push(block);
    }
    if (blocks.length === 0) throw new Error(`unexpected "}" in ${position}`);
  }
  if (blocks.length > 1 || pending.length > 0)
    throw new Error(`unexpected end of file, expecting ";" or "}" in ${positionAt(text.length)}`);
  return blocks[0]!;
}

const escapeSequences: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function unescapeString(text: string): string {
  return text.replace(/\\(["'\\nrt])/g, (_, char: string) => escapeSequences[char] ?? char);
}
