import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';

shareGrader();

const id = 'start/warm-up';

it("matches an archive that `hand-in` renamed to make room for someone else's", async () => {
  const dir = createTempDir('course-shared-');
  const run = (line: string, ...args: string[]) =>
    runCourseInProcess(dir, [...line.split(' '), ...args]);
  await run('init');
  cpSync(
    join(courseRoot, 'grader/answer-keys', id, 'reference.ts'),
    join(dir, 'my-cluster', `${id}.ts`),
  );
  writeFileSync(join(dir, 'my-cluster/assignment.json'), JSON.stringify({ exercises: [id] }));
  const students = ['1001,Ada Abel,Red', '1002,Ben Brandt,Red', '1003,Cleo Conti,'];
  writeFileSync(join(dir, 'roster.csv'), ['id,name,team', ...students].join('\n'));
  mkdirSync(join(dir, 'in'));
  for (const from of ['Ada Abel, 1001, Ben Brandt, 1002', 'Cleo Conti, 1003'])
    await run('hand-in --workspace my-cluster --out in --from', from);
  expect(readdirSync(join(dir, 'in'))).toContainEqual(expect.stringContaining('-previous-1'));

  const { code, out } = await run(
    'class grade in --assignment my-cluster/assignment.json --roster roster.csv --groups teams --sandbox auto --out week',
  );
  expect(code, out).toBe(0);
  const { learners } = JSON.parse((await run('class export --format json --out week')).out);
  expect(learners.map(({ total }: { total: number }) => total)).toEqual([100, 100, 100]);
});
