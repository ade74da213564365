import { type SourcePosition, TemplateError } from './template-error.ts';

/**
 * A token in a template action. The kind `text` is a string literal, and `sign` is an operator or
 * punctuation.
 */
export interface Token {
  readonly kind: 'text' | 'number' | 'word' | 'variable' | 'fields' | 'sign';
  /** The token's value. Strings are unquoted, and fields look like `.a.b`. */
  readonly text: string;
  /** True if no whitespace separates this token from the previous one, as in `(...).name`. */
  readonly isAdjacent: boolean;
  readonly at: SourcePosition;
}

const patterns: readonly (readonly [Token['kind'], RegExp])[] = [
  ['text', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['number', /[-+]?\d+(?:\.\d+)?(?![\w.])/y],
  ['fields', /(?:\.[A-Za-z_]\w*)+/y],
  ['variable', /\$\w*/y],
  ['word', /[A-Za-z_]\w*/y],
  ['sign', /:=|[=|(),.]/y],
];

/**
 * Tokenizes an action from `start` up to its `}}`. `trims` is true if the action ends with `-}}`.
 */
export function tokenizeAction(
  template: string,
  start: number,
  positionOf: (index: number) => SourcePosition,
): { tokens: Token[]; end: number; trims: boolean } {
  const tokens: Token[] = [];
  const whitespace = /\s*/y;
  let index = start;
  for (;;) {
    whitespace.lastIndex = index;
    const whitespaceLength = whitespace.exec(template)![0].length;
    index += whitespaceLength;
    if (template.startsWith('}}', index)) return { tokens, end: index + 2, trims: false };
    if (whitespaceLength > 0 && template.startsWith('-}}', index))
      return { tokens, end: index + 3, trims: true };
    const match = matchToken(template, index);
    if (!match) {
      if (isUnclosed(template, index))
        throw new TemplateError(positionOf(start), 'this {{ has no closing }}');
      const rest = template.slice(index).split('\n')[0]!.slice(0, 20);
      throw new TemplateError(positionOf(index), `can't parse ${rest}`);
    }
    const [kind, text] = match;
    const value = kind === 'text' ? unquote(text) : text;
    tokens.push({ kind, text: value, isAdjacent: whitespaceLength === 0, at: positionOf(index) });
    index += text.length;
  }
}

/** Checks whether the action lacks a `}}` before the next `{{` or the end of the file. */
function isUnclosed(template: string, index: number): boolean {
  const [end, next] = ['}}', '{{'].map((delimiter) => template.indexOf(delimiter, index));
  return end! < 0 || (next! >= 0 && next! < end!);
}

function matchToken(template: string, index: number): readonly [Token['kind'], string] | undefined {
  for (const [kind, pattern] of patterns) {
    pattern.lastIndex = index;
    const match = pattern.exec(template);
    if (match) return [kind, match[0]];
  }
  return undefined;
}

const escapes = new Map([
  ['n', '\n'],
  ['t', '\t'],
  ['r', '\r'],
]);

function unquote(text: string): string {
  const content = text.slice(1, -1);
  if (text.startsWith('`')) return content;
  return content.replace(/\\(.)/g, (_, char: string) => escapes.get(char) ?? char);
}
