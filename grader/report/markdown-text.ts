import { makeVisible } from '../../text/index.ts';

const longest = 20_000;

/** What GitHub turns into a link, a mention or a picture even behind a backslash. Only a code span keeps it text. */
const linked = /:\/\/|www\.|(?:mailto|xmpp):|@.|#\d|:[\w+-]+:/i;
/** Signs where they would mean something; others stay bare, so that the source reads well. */
const meaningful =
  /[\\`[|~$]|(?<! )\*|\*(?! )|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|(?<=\])\(|&(?=#?\w+;)|#(?=#*$)/gu;
/** What begins a heading, a quote, a list or a rule: the last sign of it. */
const opening = /^(\d+(?=[.)](?: |$))|(?=[#>+=-]))/;

/** A text inside a line of Markdown that stays the text it is: no link, no HTML, no mention, no table cell ends in it. */
export function markdownText(text: string): string {
  const parts = makeVisible(text, longest)
    .replace(/\s+/g, ' ')
    .trim()
    .split(/([^ `|]+)/);
  let [done, plain] = ['', ''];
  for (const part of parts)
    if (linked.test(part)) [done, plain] = [`${done}${escapeSigns(plain)}\`${part}\``, ''];
    else plain += part;
  return (done + escapeSigns(plain)).replace(opening, '$1\\');
}

/** Older kinds of Markdown know no `\<`, so what could begin a tag is an entity. */
function escapeSigns(text: string): string {
  return text.replace(meaningful, '\\$&').replace(/<(?![ =])/g, '&lt;');
}

/** A text of several lines as a quote; its lines stay lines. */
export function markdownQuote(text: string): string {
  const lines = text.trim().split(/\r?\n/).map(markdownText);
  return lines.map((line, at) => (line ? `> ${line}${lines[at + 1] ? '  ' : ''}` : '>')).join('\n');
}

/** Lines of text as a code block; whatever they hold, they do not end it. */
export function markdownCode(text: string): string {
  const shown = makeVisible(text, longest);
  const longestRun = Math.max(2, ...[...shown.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longestRun + 1);
  return `${fence}text\n${shown.replace(/\n$/, '')}\n${fence}`;
}
