import * as fc from 'fast-check';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { escapeMarkdown, formatBlockQuote } from './escape-markdown.ts';

it.each([
  'Week 1: Anne-Marie (etcd/mvcc-store)',
  'Handed in 3.0 hours late: 10 % of the points are taken off.',
  'Good! But a < b && 2 * 3 > max_size, {always}.',
])('leaves "%s" unchanged', (text) => {
  expect(escapeMarkdown(text)).toBe(text);
});

it('wraps anything that GitHub would link in a code span', () => {
  expect(escapeMarkdown('@ada see #12 :tada:')).toBe('`@ada` see `#12` `:tada:`');
});

const entities = { lt: '<', gt: '>', quot: '"', '#39': "'", amp: '&' } as Record<string, string>;
const toPlainText = (html: string) =>
  html.replace(/<\/?code>/g, '').replace(/&(lt|gt|quot|#39|amp);/g, (_, name) => entities[name]!);
const pieces = [
  ...'\\`*_{}[]()#+!|~<>&@:-=$.1aé ',
  ...['<b>', '&lt;', '&#45;', 'http://x.org', 'www.x.org', 'a@x.org', '1. ', '---', '**', '](x)'],
];

it('renders any text literally in a paragraph, heading or table cell', async () => {
  const texts = fc
    .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 8 })
    .map((parts) => parts.join('').replace(/ +/g, ' ').trim())
    .filter((text) => text !== '');
  const contexts = [
    ['%', /^<p>(.*)<\/p>\n$/],
    ['# %', /^<h1>(.*)<\/h1>\n$/],
    ['| a | b |\n|---|---|\n| % | end |', /<td>(.*)<\/td>\n<td>end/],
  ] as const;
  const expectLiteral = (text: string) => {
    for (const [template, pattern] of contexts) {
      const html = marked(template.split('%').join(escapeMarkdown(text)), { async: false });
      const rendered = pattern.exec(html)?.[1] ?? html;
      expect(rendered).not.toMatch(/<(?!\/?code>)/);
      expect(toPlainText(rendered)).toBe(text);
    }
  };
  await fc.assert(fc.property(texts, expectLiteral), { seed: 1, numRuns: 3000 });
});

it('preserves line breaks and paragraphs in a block quote', () => {
  expect(marked(formatBlockQuote('Two things:\n- <b>\n\n# Bye'))).toBe(
    '<blockquote>\n<p>Two things:<br>- &lt;b&gt;</p>\n<p># Bye</p>\n</blockquote>\n',
  );
});
