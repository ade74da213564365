import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';
import { parseExerciseMetadata } from '../../exercises/exercise-metadata.ts';
import { parseHints } from '../../exercises/hints.ts';
import { readInterviewQuestions } from '../../grader/interview-questions.ts';
import { newExerciseFiles } from './new-exercise-files.ts';

const files = newExerciseFiles({
  id: 'etcd/lease',
  lesson: 'etcd/lease',
  title: 'Lease',
  order: 40,
});
const textOf = (path: string) => files.find((file) => file.path === path)!.text;

it("generates exactly the exercise's files and its answer key", () => {
  expect(files.map(({ path }) => path)).toEqual([
    'exercises/etcd/lease/exercise.json',
    'exercises/etcd/lease/brief.md',
    'exercises/etcd/lease/hints.md',
    'exercises/etcd/lease/stub.ts',
    'grader/answer-keys/etcd/lease/suite.test.ts',
    'grader/answer-keys/etcd/lease/reference.ts',
    'grader/answer-keys/etcd/lease/mutants.ts',
    'grader/answer-keys/etcd/lease/interview.yaml',
  ]);
});

it('generates valid metadata and hints that name the same group', () => {
  const { points } = parseExerciseMetadata(
    textOf('exercises/etcd/lease/exercise.json'),
    'exercise.json',
    'etcd/lease',
  );
  expect(
    parseHints(textOf('exercises/etcd/lease/hints.md'), 'hints.md').map(({ group }) => group),
  ).toEqual(Object.keys(points));
});

it('generates syntactically valid TypeScript', () => {
  for (const { path, text } of files.filter((file) => file.path.endsWith('.ts')))
    expect(() => transformSync(text, { loader: 'ts' }), path).not.toThrow();
});

it('generates valid interview questions', () => {
  const folder = mkdtempSync(join(tmpdir(), 'course-new-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const text = textOf('grader/answer-keys/etcd/lease/interview.yaml');
  writeFileSync(join(folder, 'interview.yaml'), text);
  expect(readInterviewQuestions(folder)?.design.question).toContain('Ask why');
});
