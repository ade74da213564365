import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';

const exercise = 'scheduler/node-resources-fit';

it('shows what a file and its helper print while they load, without control characters', () => {
  const folder = mkdtempSync(join(tmpdir(), 'course-console-'));
  const workspace = join(folder, 'my-cluster');
  onTestFinished(() => {
    course(workspace, ['cluster', 'down']);
    rmSync(folder, { recursive: true, force: true });
  });
  expect(course(folder, ['init', workspace])).toMatchObject({ code: 0 });
  const { answerKey, file } = readCatalog(courseRoot).find(({ id }) => id === exercise)!;
  const reference = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
  const prints = String.raw`import './helper.ts';
    console.log('\x1b[2J\r\ndefault/web/web: forged');
    process.stdout.write('raw');
    console.log('x'.repeat(2000));`;
  writeFileSync(join(workspace, file), `${prints}\n${reference}`);
  writeFileSync(join(workspace, 'scheduler/helper.ts'), 'console.log({ loaded: true });');
  expect(course(workspace, ['cluster', 'up', '--with', exercise])).toMatchObject({ code: 0 });

  expect(course(workspace, ['cluster', 'logs']).out.split('\n').slice(0, 4)).toEqual([
    'scheduler/helper.ts: { loaded: true }',
    String.raw`${file}: \u001b[2J\u000d`,
    `${file}: default/web/web: forged`,
    `${file}: raw`,
  ]);
  const env = { COURSE_LANGUAGE: 'zh-CN', LC_ALL: 'C.UTF-8' };
  expect(course(workspace, ['cluster', 'logs', '--grep', 'xxx'], env).out).toContain(
    `${file}: ${'x'.repeat(1000)} （这一行的其余部分已省略）\n`,
  );
});
