import { type Place, TemplateError } from './template-error.ts';

/** A word or sign of an action. */
export interface Token {
  readonly kind: 'text' | 'number' | 'word' | 'variable' | 'fields' | 'sign';
  /** As it is meant: a text without its quotes, fields as `.a.b`. */
  readonly text: string;
  /** Whether it follows the token before it without a blank: `(...).name`. */
  readonly isGlued: boolean;
  readonly at: Place;
}

const patterns: readonly (readonly [Token['kind'], RegExp])[] = [
  ['text', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['number', /[-+]?\d+(?:\.\d+)?(?![\w.])/y],
  ['fields', /(?:\.[A-Za-z_]\w*)+/y],
  ['variable', /\$\w*/y],
  ['word', /[A-Za-z_]\w*/y],
  ['sign', /:=|[=|(),.]/y],
];

/** Reads an action from `start` to its `}}`. `trims` says whether a `-` stands before it. */
export function readTokens(
  template: string,
  start: number,
  placeOf: (index: number) => Place,
): { tokens: Token[]; end: number; trims: boolean } {
  const tokens: Token[] = [];
  const blank = /\s*/y;
  let index = start;
  for (;;) {
    blank.lastIndex = index;
    const blanks = blank.exec(template)![0].length;
    index += blanks;
    if (template.startsWith('}}', index)) return { tokens, end: index + 2, trims: false };
    if (blanks > 0 && template.startsWith('-}}', index))
      return { tokens, end: index + 3, trims: true };
    const found = findToken(template, index);
    if (!found) {
      if (isOpen(template, index))
        throw new TemplateError(placeOf(start), 'this {{ has no closing }}');
      const rest = template.slice(index).split('\n')[0]!.slice(0, 20);
      throw new TemplateError(placeOf(index), `can't parse ${rest}`);
    }
    const [kind, text] = found;
    const meant = kind === 'text' ? readText(text) : text;
    tokens.push({ kind, text: meant, isGlued: blanks === 0, at: placeOf(index) });
    index += text.length;
  }
}

/** Whether the next action begins before this one ends. */
function isOpen(template: string, index: number): boolean {
  const [end, next] = ['}}', '{{'].map((sign) => template.indexOf(sign, index));
  return end! < 0 || (next! >= 0 && next! < end!);
}

function findToken(template: string, index: number): readonly [Token['kind'], string] | undefined {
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

function readText(text: string): string {
  const inside = text.slice(1, -1);
  if (text.startsWith('`')) return inside;
  return inside.replace(/\\(.)/g, (_, sign: string) => escapes.get(sign) ?? sign);
}
