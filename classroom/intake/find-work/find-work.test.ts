import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { findWork } from './find-work.ts';
import { stubOf } from './stubs.ts';

const catalog = readCatalog(courseRoot);
const stub = (id: string) => stubOf(catalog.find((exercise) => exercise.id === id)!).text;

/** Files by path; a text of its own for each name unless it is given. */
function findAmong(...files: (string | [path: string, text: string])[]) {
  const texts = new Map(
    files.map((file) => (typeof file === 'string' ? [file, `// ${file}`] : file)),
  );
  const found = findWork(catalog, [...texts.keys()], (path) => texts.get(path)!);
  return {
    files: Object.fromEntries(found.files),
    unclear: Object.fromEntries(found.unclear),
    passedOver: Object.fromEntries(found.passedOver),
    others: found.others,
  };
}

it('finds the workspace at the top', () => {
  expect(findAmong('etcd/watch.ts', 'notes.ts')).toMatchObject({
    files: { 'etcd/watch': 'etcd/watch.ts' },
    others: ['notes.ts'],
  });
});

it("does not wonder about a learner's own module", () => {
  expect(
    findAmong(['etcd/watch.ts', "import { help } from '../own/help.ts';"], 'own/help.ts').others,
  ).toEqual([]);
});

it('finds the workspace in a folder, the one with most of the work, and says what else was there', () => {
  expect(
    findAmong('old/etcd/watch.ts', 'my-cluster/etcd/watch.ts', 'my-cluster/etcd/lease.ts'),
  ).toMatchObject({
    files: { 'etcd/watch': 'my-cluster/etcd/watch.ts', 'etcd/lease': 'my-cluster/etcd/lease.ts' },
    passedOver: { 'etcd/watch': ['old/etcd/watch.ts'] },
  });
});

it.each([
  'taints-tolerations.ts',
  'scheduler/taints-tolerations (1).ts',
  'taints-tolerations-1.ts',
  'taints-tolerations-2 (3).ts',
  'Taints-Tolerations.ts',
  'SCHEDULER/TAINTS-TOLERATIONS.ts',
  'taints_tolerations.ts',
  'taintsTolerations - Copy.ts',
  'taints-tolerations copy 2.ts',
  'week 1/mine/taints-tolerations.ts',
])('finds a renamed file: %s', (path) => {
  expect(findAmong(path).files).toEqual({ 'scheduler/taints-tolerations': path });
});

it('finds a file of any name by what it exports', () => {
  const text = 'export function toleratesTaint() {}\nexport const filterTaints = () => {};\n';
  expect(findAmong(['solution.ts', text]).files).toEqual({
    'scheduler/taints-tolerations': 'solution.ts',
  });
});

it('does not take a file for an exercise because of one name that two exercises export', () => {
  expect(findAmong(['help.ts', 'export function backoffMs() {}'])).toMatchObject({
    files: {},
    others: ['help.ts'],
  });
});

it('does not choose between two files of one name', () => {
  expect(findAmong('a/lease.ts', 'b/lease.ts')).toMatchObject({
    files: {},
    unclear: { 'etcd/lease': ['a/lease.ts', 'b/lease.ts'] },
  });
});

it('needs no choice between two equal files', () => {
  expect(findAmong(['a/lease.ts', '1'], ['b/lease.ts', '1']).files).toEqual({
    'etcd/lease': 'a/lease.ts',
  });
});

it('prefers the file that was worked on to the untouched stub in the right place', () => {
  const [untouched, path] = [stub('etcd/lease').replaceAll('\n', '\r\n'), 'etcd/lease (1).ts'];
  expect(findAmong(['etcd/lease.ts', untouched], path)).toMatchObject({
    files: { 'etcd/lease': path },
    passedOver: {},
  });
  expect(findAmong(['etcd/lease.ts', untouched]).files).toEqual({ 'etcd/lease': 'etcd/lease.ts' });
});
