// Follows docs/pipelines.md, taking each command from the page.
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { getSandboxReport } from '../../../grader/index.ts';
import { isRoot } from '../../../grader/sandbox/host.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const hasBubblewrap = (await getSandboxReport()).strength === 'bubblewrap';
const canIsolate = process.platform === 'linux' && (isRoot() || hasBubblewrap);
if (!canIsolate) reportSkipped('the Gradescope recipe, because it needs root or bubblewrap');
const manual = readFileSync(join(courseRoot, 'docs/pipelines.md'), 'utf8');
const root = mkdtempSync(join(tmpdir(), 'recipes-'));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const noon = (day: number): string => `2020-01-${day}T12:00:00.000000-08:00`;
const week = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10 },
  due: noon(17),
  late: { percentPerDay: 10 },
};
const solution = {
  'start/warm-up.ts': readFileSync(
    join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
    'utf8',
  ),
};

/** Returns the code block of a numbered step. Step 0 is the text before the first one. */
function getStep(heading: string, step: number, language = 'sh'): string {
  const text = manual.split(`\n## ${heading}\n`)[1]!.split(/^\*\*\d\. /m)[step]!;
  return text.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
}

/** Runs a script and returns its output. Throws if it fails. */
function run(script: string, dir = '.', env: Record<string, string> = {}): string {
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd: join(root, dir),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: `${dirname(process.execPath)}:${process.env.PATH}`,
      HOME: root,
      BASH_ENV: join(import.meta.dirname, 'pipeline-stand-ins.sh'),
      CLI: join(root, 'cli'),
      HUB: join(root, 'hub'),
      GIT_ALLOW_PROTOCOL: 'file',
      ...env,
    },
  });
  if (status !== 0) throw new Error(`Exit code ${status}:\n${stdout}${stderr}`);
  return stdout;
}

beforeAll(() => {
  writeFiles(root, {
    cli: `#!/bin/sh\nexec node "${builtFile('course.js')}" "$@"\n`,
    '.gitconfig': `[user]\nname = A\nemail = a@example.org\n[url "${root}/hub/"]\ninsteadOf = https://github.com/\n`,
  });
  chmodSync(join(root, 'cli'), 0o755);
  cpSync(join(courseRoot, 'classroom/pipelines'), join(root, 'classroom/pipelines'), {
    recursive: true,
  });
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe.skipIf(!canIsolate)('the Gradescope recipe', () => {
  const env = {
    AUTOGRADER_ROOT: join(root, 'image'),
    COURSE: join(root, 'opt/course/node_modules/.bin/course'),
  };
  const ada = { name: 'Ada Abel', email: 'ada@example.org' };

  function build(assignment: object, edit = ''): void {
    writeFiles(root, { 'assignments/week-01.json': JSON.stringify(assignment) });
    run(getStep('Gradescope', 1).replace(/.*\n$/, `${edit}\n$&`));
    run('rm -rf image; mkdir image; unzip autograder.zip -d image/source');
    run('bash source/setup.sh; cp source/run_autograder .', 'image', env);
  }

  // Gradescope runs the script as root, without bubblewrap. Other users need bubblewrap instead.
  const defaultPath = isRoot() ? '~/no-bubblewrap' : '$PATH';

  function submit(
    dueDay: number,
    users: object[] = [ada],
    path = defaultPath,
  ): { score: number; output: string } {
    const metadata = { created_at: noon(19), assignment: { due_date: noon(dueDay) }, users };
    writeFiles(root, { 'image/submission_metadata.json': JSON.stringify(metadata) });
    run('unzip ../ada/hand-in-week-1.zip -d submission', 'image');
    run(`PATH=${path} ./run_autograder`, 'image', env);
    return JSON.parse(read('image/results/results.json'));
  }

  beforeAll(() => {
    run('mkdir no-bubblewrap');
    run('ln -s /usr/bin/* .; ln -sf /bin/bash "$(which node)" .; rm -f bwrap', 'no-bubblewrap');
    run('npx course init ada');
    writeFiles(join(root, 'ada'), { ...solution, 'week-01.json': JSON.stringify(week) });
    run(getStep('Gradescope', 4), 'ada');
  });

  it.each([
    ['moves later', 20, [{ ...ada, assignment: { due_date: noon(20) } }], 10],
    ['moves earlier', 16, [ada], 7],
    ['is extended for a teammate', 17, [ada, { assignment: { due_date: noon(18) } }], 9],
  ])('follows a deadline that %s, while someone else is excused', (_, dueDay, users, score) => {
    build({ ...week, excused: ['Ben Brandt'] });
    expect(submit(dueDay, users)).toMatchObject({
      score,
      output: expect.not.stringContaining('Excused'),
    });
  });

  it('says that the submitter is excused', () => {
    build({ ...week, excused: [ada.email] });
    expect(submit(17)).toMatchObject({
      score: 8,
      output: expect.stringContaining('Excused from this assignment: Ada Abel.'),
    });
  });

  it('uses custom suites', () => {
    const plan = readFileSync(join(courseRoot, 'docs/plan.md'), 'utf8');
    const [, path, suite] = /```ts\n\/\/ (keys\S+)(.*?)```/s.exec(plan)!;
    writeFiles(root, { [path!]: suite! });
    build({ ...week, answerKeys: 'keys' }, 'cp -r keys autograder/');
    expect(submit(20).score).toBe(6);
  });

  it("closes the autograder's files to other users", () => {
    build(week);
    expect(submit(20).score).toBe(10);
    for (const path of ['source', 'submission', 'results', 'submission_metadata.json'])
      expect(statSync(join(root, 'image', path)).mode & 0o077, path).toBe(0);
  });

  it.skipIf(isRoot())("refuses to run a student's code with its own permissions", () => {
    build(week);
    expect(() => submit(20, [ada], '~/no-bubblewrap')).toThrow('requires the bubblewrap sandbox');
    expect(existsSync(join(root, 'image/results/results.json'))).toBe(false);
  });

  it('fails to build with a wrong or misnamed assignment', () => {
    expect(() => build({ exercises: ['start/warmup'] })).toThrow('no exercise "start/warmup"');
    expect(() => build(week, 'mv autograder/{assignment,week-01}.json')).toThrow(
      'has week-01.json, but no assignment.json',
    );
  });
});

describe.skipIf(!hasBubblewrap)('the GitHub recipe', () => {
  const follow = (step: number): string => run(getStep('GitHub', 1) + getStep('GitHub', step));

  function push(user: string, day: number, files: Record<string, string>): void {
    expect(read(`hub/my-school/cluster-${user}/collaborators`)).toBe(user);
    run(`[ -d ${user} ] || gh repo clone my-school/cluster-${user} ${user}`);
    writeFiles(join(root, user), files);
    run('npx course list', user);
    const time = new Date(noon(day)).toISOString();
    run(getStep('GitHub', 5), user, { GIT_AUTHOR_DATE: time, GIT_COMMITTER_DATE: time });
  }

  /** Runs the repository's workflow on a fresh runner, and returns the step summary. */
  function runWorkflow(user: string): string {
    run(`rm -rf runner; gh repo clone my-school/cluster-${user} runner/work`);
    const env = {
      HOME: join(root, 'runner'),
      RUNNER_TEMP: join(root, 'runner/temp'),
      GITHUB_STEP_SUMMARY: join(root, 'runner/summary'),
      COURSE_TARBALL: read(`hub/my-school/cluster-${user}/COURSE_TARBALL`),
    };
    for (const step of parse(read('runner/work/.github/workflows/course.yml')).jobs.grade.steps) {
      if (step.run) run(step.run, 'runner/work', env);
    }
    return read('runner/summary');
  }

  function collect(): string[] {
    expect(follow(6)).not.toMatch(/Questions|Unused/);
    const csv = run('npx course class export --out results/week-01 --format csv');
    const [header, ...rows] = csv
      .trim()
      .split(/\r?\n/)
      .map((line) => line.split(','));
    return rows.map((cells) => cells[header!.indexOf('total')]!);
  }

  it('works through two weeks, with late work and a student who joins late', () => {
    const roster = getStep('GitHub', 1, 'csv');
    writeFiles(root, { 'roster.csv': roster, 'assignments/week-01.json': JSON.stringify(week) });
    for (const step of [2, 3, 4]) follow(step);
    push('ada-abel', 16, solution);
    expect(runWorkflow('ada-abel').match(/^\| \w+\/.*/gm)).toHaveLength(1);
    push('bbrandt', 16, { 'week-01.json': JSON.stringify({ ...week, due: noon(25) }) });
    expect(collect()).toEqual(['10', '0']);

    const next = { title: 'Week 2', exercises: ['etcd/lease'], due: noon(24) };
    push('ada-abel', 20, { 'week-02.json': JSON.stringify(next) });
    expect(() => runWorkflow('ada-abel')).toThrow(/Exit code 1.*etcd\/lease/s);
    push('bbrandt', 19, { ...solution, 'etcd/lease.ts': '// Not assigned yet.' });
    expect(runWorkflow('bbrandt')).toContain('passed');
    writeFiles(root, { 'roster.csv': `${roster}ccruz,1003,Cora Cruz\n` });
    follow(4);
    expect(collect()).toEqual(['10', '8', '0']);

    run('gh repo clone my-school/cluster-bbrandt work');
    expect(run(getStep('Other pipelines', 0))).toContain('<testsuite');

    run('rm hub/my-school/cluster-bbrandt/HEAD');
    expect(() => run(`set +e\n${getStep('GitHub', 1)}${getStep('GitHub', 6)}`)).toThrow(
      'Exit code 128',
    );
  }, 900_000);
});
