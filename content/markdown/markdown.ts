import { Marked, type Token, type TokenizerAndRendererExtension } from 'marked';
import { AuthorError } from '../../exercises/index.ts';
import { checkTerm } from '../check-term.ts';
import type { Glossary } from '../glossary.ts';
import { moreTitle } from '../lesson.ts';

/** Parses a glossary term such as `[[lease]]`. */
const term: TokenizerAndRendererExtension = {
  name: 'term',
  level: 'inline',
  start: (text) => text.indexOf('[['),
  tokenizer(text) {
    const [raw, word] = /^\[\[([^\]\n]+)\]\]/.exec(text) ?? [];
    return raw ? { type: 'term', raw, text: word } : undefined;
  },
};

const markdown = new Marked({ gfm: true, extensions: [term] });

/**
 * The fence languages that aren't code. They must be at the top level, not inside a list or quote.
 */
export const specialFences = ['diagram', 'quiz', 'simulation', 'try'];

/** The supported callout types, as in `> [!NOTE]`. */
export const callouts = ['NOTE', 'WARNING', 'HISTORY'];

/** Splits Markdown into marked's tokens. */
export function lex(text: string): Token[] {
  return markdown.lexer(text);
}

/** Returns true for the heading of the "More" section. */
export function isMoreHeading(token: Token): boolean {
  return token.type === 'heading' && token.depth === 2 && token.text === moreTitle;
}

/** Returns a fenced code block's language, or '' for any other token. */
export function getFenceLanguage(token: Token): string {
  return token.type === 'code' ? String(token.lang ?? '').split(/\s/)[0]! : '';
}

/** Throws AuthorError for Markdown that a terminal can't render or that's clearly a mistake. */
export function checkMarkdown(tokens: readonly Token[], glossary: Glossary, file: string): void {
  markdown.walkTokens([...tokens], (token) => {
    if (token.type === 'term') checkTerm(token.text, glossary, file);
    if (token.type === 'html') checkHtml(token.raw, file);
    if (token.type === 'code') checkFence(token, file);
    if (token.type === 'blockquote') checkCallout(token.text, file);
    if (token.type === 'heading' && token.depth === 1)
      throw new AuthorError(
        file,
        `"# ${token.text}"`,
        'is a top-level heading',
        'use ##; the title belongs in the front matter',
      );
  });
}

function checkHtml(raw: string, file: string): void {
  if (/^\s*<!--[\s\S]*-->\s*$/.test(raw)) return;
  throw new AuthorError(
    file,
    `"${raw.trim().split('\n')[0]}"`,
    "is HTML, which a terminal can't render",
    'use Markdown, or wrap it in backticks if you mean it literally',
  );
}

function checkFence(token: Token, file: string): void {
  if (token.type !== 'code' || token.codeBlockStyle === 'indented') return;
  const start = `the code block "${token.text.split('\n')[0]}"`;
  const fence = getFenceLanguage(token);
  if (!fence)
    throw new AuthorError(
      file,
      start,
      'has no language',
      'add one after ```, or `text` if none applies',
    );
  if (specialFences.includes(fence))
    throw new AuthorError(
      file,
      start,
      `is a ${fence} inside a list or a quote`,
      'move it to the left margin',
    );
}

function checkCallout(text: string, file: string): void {
  const [mark, word] = /^\[!(\w+)\]/.exec(text) ?? [];
  if (word && !callouts.includes(word))
    throw new AuthorError(
      file,
      mark!,
      'is not a known callout',
      `use one of ${callouts.map((name) => `[!${name}]`).join(', ')}`,
    );
}
