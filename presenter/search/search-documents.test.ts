import { describe, expect, it } from 'vitest';
import type { SearchDocument } from '../ports/ports.ts';
import { searchDocuments } from './search-documents.ts';

const text = (kind: SearchDocument['kind'], title: string, body: string): SearchDocument => ({
  kind,
  id: `etcd/${title.toLowerCase()}`,
  title,
  text: body,
});

const documents = [
  text('term', 'lease', 'A time limit that must be renewed.'),
  text('term', 'quorum', 'More than half.'),
  text(
    'lesson',
    'Watching',
    '## The problem\n\nA watcher misses **no** change.\n\n- It names a revision.\n- A [[lease]] ends it.\n\n```quiz\n- question: secret?\n```\n',
  ),
  text('exercise', 'Lessor', 'Build what grants a lease.'),
];
const titles = (query: string) =>
  searchDocuments(documents, query).map((result) => result.doc.title);

it('lists title matches first, then lessons, then exercises', () => {
  expect(titles('lease')).toEqual(['lease', 'Watching', 'Lessor']);
});

it('full-width letters, digits, spaces and punctuation match their ASCII forms, and the reverse', () => {
  expect(titles('Ｃｈａｎｇｅ。　ｗａｔｃｈｅｒ')).toEqual(['Watching']);
  expect(titles('ｅｔｃｄ／ｌｅｓｓｏｒ')).toEqual(['Lessor']);
  const chinese = [text('lesson', '冲突', '状态码（４０９）')];
  for (const query of ['(409)', '（４０９）'])
    expect(searchDocuments(chinese, query)).toHaveLength(1);
});

it('ignores order, case, inflections and the words that phrase a question', () => {
  expect(titles('Change WATCHER')).toEqual(['Watching']);
  expect(searchDocuments(documents, 'Why is my watcher missing changes?')).toMatchObject([
    { words: ['watcher', 'misses', 'change'], isPartial: false, correctedQuery: undefined },
  ]);
});

it('falls back to documents that have only some of the words', () => {
  expect(searchDocuments(documents, 'watcher banana')).toMatchObject([{ isPartial: true }]);
});

describe('as visitors type it', () => {
  const course = [
    text('lesson', 'Workers', 'A worker reads the orders of others. It is not a node.'),
    text('lesson', 'Identity', 'A StatefulSet names its Pods.'),
    text('lesson', 'Copies', 'A ReplicaSet counts Pods.'),
    text('lesson', 'Scaling', 'The Horizontal Pod Autoscaler adds Pods.'),
    text('lesson', 'Admission', 'A validating webhook has a configuration.'),
    text('lesson', 'Proxy', 'Clients reach a Service through the proxy.'),
    text('lesson', 'Registry', 'The kubelet pulls an image.'),
    text('lesson', '仓库', '节点会拉取镜像。'),
    text('lesson', '探针', '探测失败后，容器会重启。'),
  ];

  it.each([
    ['sts', 'Identity'],
    ['rs', 'Copies'],
    ['hpa', 'Scaling'],
    ['HorizontalPodAutoscaler', 'Scaling'],
    ['ValidatingWebhookConfiguration', 'Admission'],
    ['svc not reachable', 'Proxy'],
    ['0/3 failed to pull image "acme/billing:v7"', 'Registry'],
    ['镜像拉取失败', '仓库'],
  ])('%s finds %s', (query, title) => {
    expect(searchDocuments(course, query)[0]?.doc.title).toBe(title);
  });
});

it.each(['(', '[a-', '\\', '.*', '???', '🙂'])('takes %s literally', (query) => {
  expect(() => titles(query)).not.toThrow();
});

it('strips Markdown from the excerpt', () => {
  expect(searchDocuments(documents, 'misses')[0]!.excerpt).toBe('A watcher misses no change.');
  expect(searchDocuments(documents, 'ends')[0]!.excerpt).toBe('A lease ends it.');
});

it("doesn't search quizzes, which would give away their answers", () => {
  expect(titles('secret')).toEqual([]);
});

it('opens a term at the first lesson that links to it, or else mentions it, or nowhere', () => {
  expect(searchDocuments(documents, 'lease')[0]!.opens).toEqual({
    kind: 'lesson',
    id: 'etcd/watching',
  });
  const withMentionedTerm = [...documents, text('term', 'watcher', 'Who wants to be told.')];
  expect(searchDocuments(withMentionedTerm, 'watcher')[0]!.opens).toEqual({
    kind: 'lesson',
    id: 'etcd/watching',
  });
  expect(searchDocuments(documents, 'quorum')[0]!.opens).toBeNull();
});

it('finds nothing for a blank query', () => {
  expect(titles('  ')).toEqual([]);
});

it.each(['taints-tol', 'scheduler/taints'])('%s finds an exercise by its id', (query) => {
  const taints = { ...text('exercise', 'Keep off', 'No.'), id: 'scheduler/taints-tolerations' };
  expect(searchDocuments([...documents, taints], query).map((result) => result.doc)).toEqual([
    taints,
  ]);
});

it.each([
  ['期望', '[[期望状态]]', '[[期望]]'],
  ['watch', '[[watch cache]]', '[[Watches]]'],
  ['lease', '[[lease holder]]', '[[leases]]'],
])("%s doesn't open a lesson that only links to %s", (term, longerLink, exactLink) => {
  const candidates = [
    text('term', term, 'A word.'),
    text('lesson', 'Longer', longerLink),
    text('lesson', 'Own', exactLink),
    text('lesson', 'Later', `[[${term}]]`),
  ];
  expect(searchDocuments(candidates, term)[0]!.opens?.id).toBe('etcd/own');
});
