// GitHub and Docker read these files on other people's machines, where a mistake shows up too late.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { hasPrograms } from '../../support/test-images.ts';

it("passes actionlint with the teachers' workflow and our own", nightly, async ({ skip }) => {
  if (!hasPrograms('actionlint')) skip();
  const own = readdirSync(join(courseRoot, '.github/workflows'));
  const files = [
    'classroom/pipelines/github-workflow.yml',
    ...own.map((name) => `.github/workflows/${name}`),
  ];
  // It would also run these two linters, but only on machines that have them.
  const args = ['-shellcheck=', '-pyflakes=', ...files];
  const result = await execa('actionlint', args, { cwd: courseRoot, reject: false });
  expect(result).toMatchObject({ stdout: '', exitCode: 0 });
});

it("lets Docker Compose read the workers' file, given a password", nightly, async ({ skip }) => {
  if (!hasPrograms('docker-compose')) skip();
  const readConfig = (password: string) =>
    execa('docker-compose', ['config'], {
      cwd: join(courseRoot, 'classroom/pipelines/workers'),
      env: { POSTGRES_PASSWORD: password },
    });
  expect((await readConfig('secret')).stdout).toContain('postgres://course:secret@database/course');
  await expect(readConfig('')).rejects.toThrow('Choose a password');
});
