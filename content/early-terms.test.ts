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

it('a term is found where it is used before a text has introduced it', () => {
  expect(findIn('The taints of a node.', 'A [[taint]].')).toEqual(['1 "taint" is']);
  expect(findIn('A [[taint]].', 'The taints of a node.')).toEqual([]);
  expect(findIn('- Some `taint`\n- and | a table |', 'It has [[taints]].')).toEqual([]);
});

it('what nobody needs for the exercise introduces nothing, and need not be introduced', () => {
  expect(findIn('Text.\n\n## More\n\nA [[taint]].', 'The taint.')).toEqual(['2 "taint" is']);
  expect(findIn('Text.\n\n## More\n\nA taint.')).toEqual([]);
});

it('everyday words are no terms: a service, a long term', () => {
  expect(findIn('This service is good in the long term.')).toEqual([]);
  expect(findIn('This Service is good.')).toEqual(['1 "Service" ']);
});
