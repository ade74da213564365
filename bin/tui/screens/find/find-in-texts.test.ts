import { expect, it } from 'vitest';
import type { SearchDocument } from '../../ports.ts';
import { findInTexts } from './find-in-texts.ts';

const text = (kind: SearchDocument['kind'], title: string, words: string): SearchDocument => ({
  kind,
  id: `etcd/${title.toLowerCase()}`,
  title,
  text: words,
});

const texts = [
  text('term', 'lease', 'A time limit that must be renewed.'),
  text('term', 'quorum', 'More than half.'),
  text(
    'lesson',
    'Watching',
    '## The problem\n\nA watcher misses **no** change.\n\n- It names a revision.\n- A [[lease]] ends it.\n\n```quiz\n- question: secret?\n```\n',
  ),
  text('exercise', 'Lessor', 'Build what grants a lease.'),
];
const titles = (query: string) => findInTexts(texts, query).map((found) => found.text.title);

it('titles come first, then texts, in the order of the course', () => {
  expect(titles('lease')).toEqual(['lease', 'Watching', 'Lessor']);
});

it('full-width letters, digits, spaces and punctuation match their ASCII forms, and the reverse', () => {
  expect(titles('Ｃｈａｎｇｅ。　ｗａｔｃｈｅｒ')).toEqual(['Watching']);
  expect(titles('ｅｔｃｄ／ｌｅｓｓｏｒ')).toEqual(['Lessor']);
  const chinese = [text('lesson', '冲突', '状态码（４０９）')];
  for (const query of ['(409)', '（４０９）']) expect(findInTexts(chinese, query)).toHaveLength(1);
});

it('all words have to stand in one paragraph, in any order and in any capitals', () => {
  expect(titles('Change WATCHER')).toEqual(['Watching']);
  expect(titles('watcher revision')).toEqual([]);
});

it('a paragraph is shown without its marks', () => {
  expect(findInTexts(texts, 'misses')[0]!.excerpt).toBe('A watcher misses no change.');
  expect(findInTexts(texts, 'ends')[0]!.excerpt).toBe('A lease ends it.');
});

it('a quiz is not searched: it would give its answers away', () => {
  expect(titles('secret')).toEqual([]);
});

it('a term opens the first lesson that marks it, else the first that holds it, or nothing', () => {
  expect(findInTexts(texts, 'lease')[0]!.opens).toEqual({ kind: 'lesson', id: 'etcd/watching' });
  const held = [...texts, text('term', 'watcher', 'Who wants to be told.')];
  expect(findInTexts(held, 'watcher')[0]!.opens).toEqual({ kind: 'lesson', id: 'etcd/watching' });
  expect(findInTexts(texts, 'quorum')[0]!.opens).toBeNull();
});

it('no words find nothing', () => {
  expect(titles('  ')).toEqual([]);
});

it.each(['taints-tol', 'scheduler/taints'])('%s finds an exercise by its id', (query) => {
  const taints = { ...text('exercise', 'Keep off', 'No.'), id: 'scheduler/taints-tolerations' };
  expect(findInTexts([...texts, taints], query).map((found) => found.text)).toEqual([taints]);
});

it.each([
  ['期望', '[[期望状态]]', '[[期望]]'],
  ['watch', '[[watch cache]]', '[[Watches]]'],
  ['lease', '[[lease holder]]', '[[leases]]'],
])('%s opens no lesson that marks only %s', (term, longer, own) => {
  const all = [
    text('term', term, 'A word.'),
    text('lesson', 'Longer', longer),
    text('lesson', 'Own', own),
    text('lesson', 'Later', `[[${term}]]`),
  ];
  expect(findInTexts(all, term)[0]!.opens?.id).toBe('etcd/own');
});
