import { expect, it } from 'vitest';
import { AuthorError } from '../exercises/validate-content.ts';
import { checkTerm } from './check-term.ts';
import { parseGlossary, readGlossary } from './glossary.ts';
import { createLessonFolder } from './testing/lesson-folder.ts';

const glossary = parseGlossary(
  'lease: A time limit.\nRevision: A number.\nproxy: In between.\nproperty: What one has.\n',
  'g.yaml',
);

it('sorts its entries alphabetically', () => {
  expect(glossary.entries.map(({ term }) => term)).toEqual([
    'lease',
    'property',
    'proxy',
    'Revision',
  ]);
});

it.each([
  ['lease', 'lease'],
  ['Leases', 'lease'],
  ['revision', 'Revision'],
  ['proxies', 'proxy'],
  ['properties', 'property'],
  ['constructor', 'undefined'],
])('finds %s as %s', (word, term) => {
  expect(String(glossary.find(word)?.term)).toBe(term);
});

it('uses the requested language, falls back to English, and is empty without a file', () => {
  const root = createLessonFolder({
    'glossary.en.yaml': 'lease: A time limit.\nkey: A name.',
    'glossary.zh.yaml': 'lease: { term: 租约, also: [租期], definition: 时限。 }',
  });
  const { find } = readGlossary(root, 'zh');
  const definitions = ['租约', '租期', 'Leases', 'key'].map((word) => find(word)?.definition);
  expect(definitions).toEqual(['时限。', '时限。', '时限。', 'A name.']);
  expect(readGlossary(root, 'nn').find('lease')?.definition).toBe('A time limit.');
  expect(readGlossary(createLessonFolder({})).entries).toEqual([]);
});

it.each([
  ['lease:', /lease is null/],
  ['- lease', /the glossary is a list/],
  ['lease: [1, 2]', /lease/],
  ['lease: a\nlease: b', /is not valid YAML: Map keys must be unique/],
])('reports an authoring error for %j', (yaml, message) => {
  expect(() => parseGlossary(yaml, 'g.yaml')).toThrow(AuthorError);
  expect(() => parseGlossary(yaml, 'g.yaml')).toThrow(message);
});

it('names a missing term and suggests the closest one', () => {
  const check = () => checkTerm('revison', glossary, 'en.md');
  expect(check).toThrow(
    'en.md: [[revison]] is not in the glossary. Fix: add it to lessons/glossary.en.yaml or use an existing term, such as [[Revision]].',
  );
});
