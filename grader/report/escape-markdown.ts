import { escapeControlChars, escapeUnprintable } from '../../text/index.ts';

const maxChars = 20_000;

/**
 * Text that GitHub turns into a link, mention or emoji even after a backslash. Only a code span
 * prevents that.
 */
const autolinkPattern = /:\/\/|www\.|(?:mailto|xmpp):|@.|#\d|:[\w+-]+:/i;
/**
 * Characters in positions where Markdown would interpret them. Others stay unescaped to keep the
 * source readable.
 */
const specialCharPattern =
  /[\\`[|~$]|(?<! )\*|\*(?! )|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|(?<=\])\(|&(?=#?\w+;)|#(?=#*$)/gu;
/** Matches up to the character that would start a heading, quote, list, rule or CI command. */
const blockStartPattern = /^(\d+(?=[.)](?: |$))|(?=[#>+=-]|::))/;

/**
 * Escapes text for inline Markdown, so that it can't create a link, HTML or a mention, or end a
 * table cell.
 */
export function escapeMarkdown(text: string): string {
  const parts = escapeUnprintable(text)
    .replace(/\s+/g, ' ')
    .trim()
    .split(/([^ `|]+)/);
  let output = '';
  let pending = '';
  for (const part of parts) {
    if (autolinkPattern.test(part))
      [output, pending] = [`${output}${escapeSpecialChars(pending)}\`${part}\``, ''];
    else pending += part;
  }
  return (output + escapeSpecialChars(pending)).replace(blockStartPattern, '$1\\');
}

/** `<` becomes an entity, because older Markdown dialects don't support `\<`. */
function escapeSpecialChars(text: string): string {
  return text.replace(specialCharPattern, '\\$&').replace(/<(?![ =])/g, '&lt;');
}

/** Formats text as a block quote and preserves its line breaks. */
export function formatBlockQuote(text: string): string {
  const lines = escapeUnprintable(text)
    .trim()
    .split(/\r\n?|\n/)
    .map(escapeMarkdown);
  return lines.map((line, i) => (line ? `> ${line}${lines[i + 1] ? '  ' : ''}` : '>')).join('\n');
}

/** Formats text as a code block, with a fence that the text can't close. */
export function formatCodeBlock(text: string): string {
  const sanitized = escapeControlChars(text, maxChars);
  const longestRun = Math.max(2, ...[...sanitized.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longestRun + 1);
  return `${fence}text\n${sanitized.replace(/\n$/, '')}\n${fence}`;
}
