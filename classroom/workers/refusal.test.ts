import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { courseVersion } from '../../grader/course-version.ts';
import { loadSuiteCode } from '../../grader/engine/suite/suite-code.ts';
import { examineDemand, examineJob } from './refusal.ts';

const exercises = new Map(readCatalog(courseRoot).map((each) => [each.id, each]));
const id = 'start/warm-up';
const job = { id: 'j', exercise: id, tree: 't', file: 'f.ts', tries: 0 };

it('a class of another version, or one that needs a better box, is refused with what to do', () => {
  const demand = { course: courseVersion, sandbox: 'required' } as const;
  expect(() => examineDemand(demand, 'bubblewrap')).not.toThrow();
  expect(() => examineDemand({ ...demand, course: '9.9.9' }, 'bubblewrap')).toThrow(
    'Install version 9.9.9 here',
  );
  expect(() => examineDemand(demand, 'process')).toThrow('course doctor');
  expect(() => examineDemand({ ...demand, sandbox: 'auto' }, 'process')).not.toThrow();
});

it('a job whose tests are others here is refused', async () => {
  const { hash } = await loadSuiteCode(id, exercises.get(id)!.answerKey);
  await expect(examineJob({ ...job, suite: hash }, exercises)).resolves.toBeUndefined();
  await expect(examineJob({ ...job, suite: 'another' }, exercises)).rejects.toThrow(
    'the tests for start/warm-up are different here',
  );
  await expect(
    examineJob({ ...job, exercise: 'etcd/new', suite: hash }, exercises),
  ).rejects.toThrow("etcd/new, which isn't in this course");
});
