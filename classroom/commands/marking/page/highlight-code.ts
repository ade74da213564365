import hljs from 'highlight.js/lib/core';
import typescript from 'highlight.js/lib/languages/typescript';
import { createElement } from './dom.ts';

hljs.registerLanguage('typescript', typescript);

/** Highlighting a longer file would freeze the page for seconds. */
const maxCharacters = 200_000;

/** A piece of a line and its highlight.js class. */
export type Token = readonly [text: string, kind: string];

/**
 * Returns the tokens of each line. Highlights the whole file at once, because comments and strings
 * can span lines.
 */
export function highlightCode(code: readonly string[]): Token[][] {
  const text = code.join('\n');
  if (text.length > maxCharacters) return code.map((line) => [[line, '']]);
  // This is safe: highlight.js escapes the code, nothing in a template element runs, and we only
  // read text from it.
  const { value } = hljs.highlight(text, { language: 'typescript', ignoreIllegals: true });
  const { content } = createElement('template', { innerHTML: value });
  const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT);
  const lines: Token[][] = [[]];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    for (const [index, part] of node.textContent!.split('\n').entries()) {
      if (index > 0) lines.push([]);
      if (part) lines.at(-1)!.push([part, node.parentElement?.className ?? '']);
    }
  }
  return lines;
}
