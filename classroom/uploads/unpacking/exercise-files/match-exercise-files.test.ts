import { expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot } from '../../../../grader/course-root.ts';
import { matchExerciseFiles } from './match-exercise-files.ts';
import { getStub } from './stubs.ts';

const catalog = readCatalog(courseRoot);
const stub = (id: string) => getStub(catalog.find((exercise) => exercise.id === id)!).text;

/** Matches these files to exercises. A file without explicit content gets a unique text. */
function matchFiles(...files: (string | [path: string, text: string])[]) {
  const texts = new Map(
    files.map((file) => (typeof file === 'string' ? [file, `// ${file}`] : file)),
  );
  const matches = matchExerciseFiles(catalog, [...texts.keys()], (path) => texts.get(path)!);
  return {
    files: Object.fromEntries(matches.files),
    ambiguous: Object.fromEntries(matches.ambiguous),
    duplicates: Object.fromEntries(matches.duplicates),
    unrecognized: matches.unrecognized,
  };
}

it('finds a workspace at the root', () => {
  expect(matchFiles('etcd/watch.ts', 'notes.ts')).toMatchObject({
    files: { 'etcd/watch': 'etcd/watch.ts' },
    unrecognized: ['notes.ts'],
  });
});

it("doesn't report a student's own imported module as unrecognized", () => {
  expect(
    matchFiles(['etcd/watch.ts', "import { help } from '../own/help.ts';"], 'own/help.ts')
      .unrecognized,
  ).toEqual([]);
});

it('picks the folder with the most exercise files, and reports the duplicates', () => {
  expect(
    matchFiles('old/etcd/watch.ts', 'my-cluster/etcd/watch.ts', 'my-cluster/etcd/lease.ts'),
  ).toMatchObject({
    files: { 'etcd/watch': 'my-cluster/etcd/watch.ts', 'etcd/lease': 'my-cluster/etcd/lease.ts' },
    duplicates: { 'etcd/watch': ['old/etcd/watch.ts'] },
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
  expect(matchFiles(path).files).toEqual({ 'scheduler/taints-tolerations': path });
});

it('finds a file with any name by its exports', () => {
  const text = 'export function toleratesTaint() {}\nexport const filterTaints = () => {};\n';
  expect(matchFiles(['solution.ts', text]).files).toEqual({
    'scheduler/taints-tolerations': 'solution.ts',
  });
});

it("doesn't match a file based on one name that two exercises export", () => {
  expect(matchFiles(['help.ts', 'export function backoffMs() {}'])).toMatchObject({
    files: {},
    unrecognized: ['help.ts'],
  });
});

it("doesn't choose between two different files with the same name", () => {
  expect(matchFiles('a/lease.ts', 'b/lease.ts')).toMatchObject({
    files: {},
    ambiguous: { 'etcd/lease': ['a/lease.ts', 'b/lease.ts'] },
  });
});

it('picks either of two identical files', () => {
  expect(matchFiles(['a/lease.ts', '1'], ['b/lease.ts', '1']).files).toEqual({
    'etcd/lease': 'a/lease.ts',
  });
});

it('prefers an edited file to an unchanged stub at the expected path', () => {
  const untouched = stub('etcd/lease').replaceAll('\n', '\r\n');
  const path = 'etcd/lease (1).ts';
  expect(matchFiles(['etcd/lease.ts', untouched], path)).toMatchObject({
    files: { 'etcd/lease': path },
    duplicates: {},
  });
  expect(matchFiles(['etcd/lease.ts', untouched]).files).toEqual({ 'etcd/lease': 'etcd/lease.ts' });
});

it('lets one loose exercise import another', () => {
  const lease = `${stub('etcd/lease')};1`;
  expect(matchFiles(['watch.ts', "export * from './lease';"], ['lease.ts', lease]).files).toEqual({
    'etcd/watch': 'watch.ts',
    'etcd/lease': 'lease.ts',
  });
});

it("doesn't choose between two copies whose helpers differ", () => {
  const text = "export * from './impl';";
  expect(
    matchFiles(['a/lease.ts', text], 'a/impl.ts', ['b/lease.ts', text], 'b/impl.ts').ambiguous,
  ).toEqual({ 'etcd/lease': ['a/lease.ts', 'b/lease.ts'] });
});
