import { expect, it } from 'vitest';
import { findEarlyTerms } from './early-terms.ts';
import { parseGlossary } from './glossary.ts';
import { lex } from './markdown/markdown.ts';

const glossary = parseGlossary('Service: one address\ntaint: keeps Pods away\nterm: a time', 'g');
const findIn = (...texts: string[]) =>
  findEarlyTerms(
    texts.map((text, index) => ({ file: `${index + 1}.md`, tokens: lex(text) })),
    glossary,
  ).map(({ message }) => message.split('.md: ').slice(0, 2).join(' ').slice(0, 12));

it("reports a term that's used before it's introduced", () => {
  expect(findIn('The taints of a node.', 'A [[taint]].')).toEqual(['1 "taint" is']);
  expect(findIn('A [[taint]].', 'The taints of a node.')).toEqual([]);
  expect(findIn('- Some `taint`\n- and | a table |', 'It has [[taints]].')).toEqual([]);
});

it('ignores the More section, both for introducing and for using terms', () => {
  expect(findIn('Text.\n\n## More\n\nA [[taint]].', 'The taint.')).toEqual(['2 "taint" is']);
  expect(findIn('Text.\n\n## More\n\nA taint.')).toEqual([]);
});

it('doesn\'t treat everyday words such as "service" or "long term" as terms', () => {
  expect(findIn('This service is good in the long term.')).toEqual([]);
  expect(findIn('This Service is good.')).toEqual(['1 "Service" ']);
});
