import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { courseRoot } from '../../grader/course-root.ts';
import { git } from '../testing/write-archives.ts';

it("git ignores the students' data that the manuals put in the course's directory", () => {
  const clone = mkdtempSync(join(tmpdir(), 'ignored files '));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  git(clone, '2027-01-01T00:00:00Z', 'init', '--quiet');
  copyFileSync(join(courseRoot, '.gitignore'), join(clone, '.gitignore'));
  const paths = ['teaching', 'grades', 'term', 'feedback'].flatMap((manual) => {
    const text = readFileSync(join(courseRoot, `docs/${manual}.md`), 'utf8');
    return text.match(/(?<=--(?:out|to|into|roster|assignment|workspace) )[a-z][\w./-]+/g) ?? [];
  });
  expect(paths).toEqual(expect.arrayContaining(['roster.csv', 'results/week-01']));
  const files = [...new Set(paths)].map((path) => (path.includes('.') ? path : `${path}/file`));
  const { stdout } = spawnSync('git', ['check-ignore', ...files], { cwd: clone, encoding: 'utf8' });
  expect(stdout.trim().split('\n')).toEqual(files);
});
