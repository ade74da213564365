// Follows docs/teaching.md in an empty directory, taking the roster and each command from the page.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { getSandboxReport } from '../../../grader/index.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const hasBubblewrap = (await getSandboxReport()).strength === 'bubblewrap';
if (!hasBubblewrap) reportSkipped("the teacher's guide, because it needs a bubblewrap sandbox");

const guide = readFileSync(join(courseRoot, 'docs/teaching.md'), 'utf8');
const dir = mkdtempSync(join(tmpdir(), 'teaching-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const read = (path: string): string => readFileSync(join(dir, path), 'utf8');

function listCodeBlocks(language: string): string[] {
  const blocks = guide.matchAll(new RegExp(`\`\`\`${language}\n([^\`]*)`, 'g'));
  return Array.from(blocks, ([, code]) => code!);
}

/** Runs a script in which `npx course` starts this build, and expects every command to succeed. */
function run(script: string): void {
  const npx = `npx() { "${process.execPath}" "${builtFile('course.js')}" "\${@:2}"; }`;
  const { XDG_DATA_HOME = '' } = process.env;
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', `${npx}\n${script}`], {
    cwd: dir,
    encoding: 'utf8',
    env: createCleanEnvironment({ XDG_DATA_HOME, HOME: dir }),
  });
  expect(status, `${script}${stdout}${stderr}`).toBe(0);
}

it.skipIf(!hasBubblewrap)("the commands in the teacher's guide work as written", () => {
  writeFileSync(join(dir, 'roster.csv'), listCodeBlocks('csv')[0]!);
  // `class mark` serves its page until it's interrupted.
  const scripts = listCodeBlocks('sh').filter((script) => !script.includes('class mark'));
  for (const script of scripts) run(script);

  expect(read('grades.csv')).toMatch(/Ada Abel.*,1,40\b/);
  expect(read('grades.csv')).toMatch(/Ben Brandt.*,0,40\b/);
  expect(read('term.csv')).toMatch(/Ada Abel.*,graded,21\.25,/);
  expect(read('term.csv')).toMatch(/Ben Brandt.*,excused,/);
});
