import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { courseVersion } from '../../../grader/course-version.ts';
import { loadSuiteCode } from '../../../grader/engine/suite/suite-code.ts';
import { suggestIsolation } from '../../../grader/hosting.ts';
import { graderVersion } from '../grading/grader-version.ts';
import { checkJobSuite, checkRequirements } from './compatibility.ts';

const exercises = new Map(readCatalog(courseRoot).map((each) => [each.id, each]));
const id = 'start/warm-up';
const job = { id: 'j', exercise: id, tree: 't', file: 'f.ts', tries: 0 };

it('rejects a class that needs another version or a stronger sandbox, and says what to do', () => {
  const requirements = { course: graderVersion, sandbox: 'required' } as const;
  expect(() => checkRequirements(requirements, 'bubblewrap')).not.toThrow();
  expect(() => checkRequirements({ ...requirements, course: '9.9.9' }, 'bubblewrap')).toThrow(
    'Install version 9.9.9 here',
  );
  expect(() => checkRequirements(requirements, 'process')).toThrow(suggestIsolation());
  expect(() => checkRequirements({ ...requirements, sandbox: 'auto' }, 'process')).not.toThrow();
});

it("names versions that can be installed, and the grader's revision only if nothing else differs", () => {
  const check = (course: string) => () => checkRequirements({ course, sandbox: 'auto' }, 'process');
  expect(check('0.1.0+2')).toThrow(
    `it uses version 0.1.0 of the course, but this computer has ${courseVersion}. Install version 0.1.0 here, or run \`class grade\` with ${courseVersion}.`,
  );
  expect(check(`${courseVersion}+0`)).toThrow(
    `version ${courseVersion}+0 of the course, but this computer has ${graderVersion}.`,
  );
});

it('rejects a job whose tests differ from the local ones', async () => {
  const { hash } = await loadSuiteCode(id, exercises.get(id)!.answerKey);
  await expect(checkJobSuite({ ...job, suite: hash }, exercises)).resolves.toBeUndefined();
  await expect(checkJobSuite({ ...job, suite: 'another' }, exercises)).rejects.toThrow(
    'the tests for start/warm-up are different here',
  );
  await expect(
    checkJobSuite({ ...job, exercise: 'etcd/new', suite: hash }, exercises),
  ).rejects.toThrow("etcd/new, which isn't in this course");
});
