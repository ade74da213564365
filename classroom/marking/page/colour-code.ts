import hljs from 'highlight.js/lib/core';
import typescript from 'highlight.js/lib/languages/typescript';
import { make } from './dom.ts';

hljs.registerLanguage('typescript', typescript);

/** To colour a longer file would stop the page for seconds. */
const mostCharacters = 200_000;

/** A piece of a line, and the highlighter's class for it. */
export type Token = readonly [text: string, kind: string];

/** The tokens of each line. A comment or a string can go over several lines, so the file is read as a whole. */
export function colourCode(code: readonly string[]): Token[][] {
  const text = code.join('\n');
  if (text.length > mostCharacters) return code.map((line) => [[line, '']]);
  // The highlighter escapes the code, nothing in a template runs, and only text is taken out of it.
  const { value } = hljs.highlight(text, { language: 'typescript', ignoreIllegals: true });
  const { content } = make('template', { innerHTML: value });
  const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT);
  const lines: Token[][] = [[]];
  for (let node = walker.nextNode(); node; node = walker.nextNode())
    for (const [index, part] of node.textContent!.split('\n').entries()) {
      if (index > 0) lines.push([]);
      if (part) lines.at(-1)!.push([part, node.parentElement?.className ?? '']);
    }
  return lines;
}
