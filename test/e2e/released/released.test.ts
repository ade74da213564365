// A file that has passed in a released version passes for ever. `released.txt` lists the references and accepted solutions of
// those versions by git's hash of their text, so the test needs no history.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { type Exercise, readCatalog, secretFiles } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { Grader } from '../../../grader/engine/grader.ts';
import type { ResultRecord } from '../../../grader/verdict/record.ts';

const catalog = readCatalog(courseRoot);
const grader = Grader.open();
afterAll(() => grader.close());

const released = readFileSync(join(import.meta.dirname, 'released.txt'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split(' ') as [hash: string, path: string]);

function findExercise(path: string): Exercise {
  return catalog.find(({ id }) => path.startsWith(`grader/answer-keys/${id}/`))!;
}

function hashAsGit(path: string): string {
  const bytes = readFileSync(path);
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex');
}

function findSolution({ answerKey }: Exercise, hash: string): string | undefined {
  const others = [secretFiles.accepted, 'released']
    .filter((folder) => existsSync(join(answerKey, folder)))
    .flatMap((folder) => readdirSync(join(answerKey, folder)).map((name) => `${folder}/${name}`));
  return [secretFiles.reference, ...others].find(
    (file) => hashAsGit(join(answerKey, file)) === hash,
  );
}

function grade(exercise: Exercise, file: string): Promise<ResultRecord> {
  return grader.grade({ exercise, root: exercise.answerKey, file, owner: 'author', patience: 200 });
}

it.each(released)('%s, released as %s, passes', async (hash, path) => {
  const exercise = findExercise(path);
  const file = findSolution(exercise, hash);
  const keep = `${path} has changed. Keep its released text in ${exercise.answerKey}/released/: git show ${hash}`;
  expect(file, keep).toBeDefined();
  const { status, problem, tests } = await grade(exercise, file!);
  const failed = tests.filter((test) => test.status !== 'passed');
  expect({ problem, failed: failed.map(({ id, message }) => `${id}: ${message}`), status }).toEqual(
    { problem: null, failed: [], status: 'passed' },
  );
});

it.each([
  ['apiserver/rbac-authorizer', 'reference-9298a763.ts', "['*/']"],
  ['apiserver/request-info', 'a-pattern-for-the-path-9298a763.ts', 'reads no field selector'],
  ['controllers/operator', 'reference-fab300bd.ts', 'to UDP'],
])('in %s, %s gets advice, and the reference gets none', async (id, name, advice) => {
  const exercise = catalog.find((each) => each.id === id)!;
  const adviceFor = async (file: string) =>
    (await grade(exercise, file)).tests.flatMap((test) => test.advice ?? []);
  expect(await adviceFor(`released/${name}`)).toEqual([expect.stringContaining(advice)]);
  expect(await adviceFor(secretFiles.reference)).toEqual([]);
});
