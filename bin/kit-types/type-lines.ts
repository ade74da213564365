import { cutAtWord, fillLine, indentLines, type Line, span, wrapLine } from '../../text/index.ts';
import type { KitType } from './kit-type.ts';

/** A comment with its indentation, or a line of code. */
const parts = /^( *)(?:\/\*\*([\s\S]*?)\*\/|(.*))$/gm;

/** A declaration in lines of this width. The types that can be looked up from it stand out. */
export function declarationLines({ declaration, uses }: KitType, width: number): Line[] {
  return [...declaration.matchAll(parts)].flatMap(([, spaces = '', comment, code = '']) => {
    const indent = spaces.slice(spaces.length / 2);
    if (comment !== undefined) return commentLines(comment, indent, width);
    const words = code
      .split(/\b/)
      .map((word) => (uses.includes(word) ? span(word, 'accent') : span(word)));
    const [first = [], ...rest] = wrapLine(words, width - indent.length - 4);
    return [[span(indent), ...first], ...rest.map((row) => [span(`${indent}    `), ...row])];
  });
}

/** Paragraphs and the items of a list each begin a line. Upstream's links would take more rows than its words. */
function commentLines(comment: string, indent: string, width: number): Line[] {
  const mark = span(`${indent}// `, 'muted');
  return comment
    .replace(/^ *\* ?/gm, '')
    .replace(/ More info: http\S+/g, '')
    .trim()
    .split(/\n\s*\n|\n(?=- )/)
    .flatMap((text) =>
      wrapLine([span(text.replace(/\s+/g, ' '), 'muted')], width - mark.text.length),
    )
    .map((row) => [mark, ...row]);
}

const widestName = 26;

/** One line for each: the name, and as much of what it is as has room. */
export function summaryLines(types: readonly KitType[], width: number): Line[] {
  const column = Math.min(widestName, Math.max(0, ...types.map(({ name }) => name.length)));
  return types.map(({ name, summary }) => {
    const room = Math.max(column, name.length) + 2;
    return [
      ...fillLine([span(name, 'strong')], room),
      ...cutAtWord([span(summary, 'muted')], width - room),
    ];
  });
}

/** A heading with such lines below it. */
export function listLines(heading: string, types: readonly KitType[], width: number): Line[] {
  return [[span(heading, 'heading')], ...indentLines(summaryLines(types, width - 2), '  ')];
}
