import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { courseRoot, parseResultRecord, projectGrading } from '../../../../grader/index.ts';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { nightly } from '../../../../test/support/nightly.ts';
import { readOriginal } from '../project.ts';
import { canGrade, getOutput, grade, python } from './testing/projects.ts';

/** Starts the Python controller, which breaks a rule when it meets this Key. */
function failAt(key: string): Record<string, string> {
  return { run: `#!/bin/sh\nexec python3 controller.py ${key}` };
}

it('has a group for each stage, with its title in the README', () => {
  const titles = readOriginal('README.md').matchAll(/^\| \d\. (.+?) \|/gm);
  expect(Object.keys(projectGrading.points)).toEqual(Array.from(titles, ([, title]) => title));
});

describe.runIf(canGrade)('gradeProject', () => {
  it('awards the stages before the first failure, and explains that', async () => {
    const progress: string[] = [];
    // The first stage has six Keys.
    const { record, hold } = await grade(failAt('door-7'), {
      onProgress: (text) => progress.push(text),
    });
    expect(hold).toBeUndefined();
    expect(parseResultRecord(record)).toMatchObject({
      status: 'failed',
      points: 40,
      maxPoints: 100,
    });
    expect(record.tests.map(({ status }) => status)).toEqual(['passed', 'failed', 'not-run']);
    expect(record.tests[1]!.message).toMatch(
      /^In the trial “a crash”: Your write changed the Key's `spec`\.\nWhat led there.*PATCH keys shop\/door-7 200/s,
    );
    expect(progress).toContain('Stage 2 of 3. Trial 1 of 6: a crash …');
  });

  it('fails a project whose first change breaks a rule', async () => {
    const { record, hold } = await grade(failAt('door-1'));
    expect(hold).toBeUndefined();
    expect(record).toMatchObject({ status: 'failed', points: 0 });
  });

  it('holds a failure that does not repeat', async () => {
    // On its own, the second trial only has two Keys.
    const { record, hold } = await grade(failAt('door-3'));
    expect(hold).toMatchObject({ reason: 'unrepeatable', retry: false });
    expect(hold!.message).toContain('“two Keys have one holder”');
    expect(record.status).toBe('not-gradable');
    expect(record.tests[0]!.message).toContain("changed the Key's `spec`");
  });

  it("holds a project whose package is missing, and ignores the student's own copy", async () => {
    const { hold } = await grade({
      run: readOriginal('run'),
      'controller.ts': "import '@kubernetes/client-node';",
      'node_modules/@kubernetes/client-node/index.js': '',
    });
    expect(hold).toMatchObject({ reason: 'missing-package', retry: true });
    expect(hold!.message).toMatch(
      /Cannot find package '@kubernetes\/client-node'.*\/nonexistent\/concierge.*npm install/s,
    );
  });

  it('holds a project that only misses a program after its first change', nightly, async () => {
    const { hold } = await grade({
      run: '#!/bin/sh\nno-such-tool\nexec python3 controller.py door-2',
    });
    expect(hold!.message).toContain('no-such-tool: not found');
  });

  it('fails a project without `run`', async () => {
    const { record, hold } = await grade({});
    expect(hold).toBeUndefined();
    expect(record.tests[0]!.message).toContain('There is no file `concierge/run`');
  });

  it("uses the teacher's virtual environment, even from a private directory", async () => {
    const packagesDir = createTempDir('course-grades-');
    const venv = join(packagesDir, '.venv');
    execFileSync(python, ['-m', 'venv', '--without-pip', venv]);
    const site = execFileSync(join(venv, 'bin/python'), [
      '-c',
      "import site; print(site.getsitepackages()[0], end='')",
    ]).toString();
    writeFileSync(join(site, 'installed.py'), "print('imported')", { mode: 0o600 });
    const run = '#!/bin/sh\n.venv/bin/python -m installed\npython3 -m installed';
    expect(getOutput(await grade({ run }, { packagesDir }))).toEqual(['imported', 'imported']);
  });

  it('awards all points to the model solution', { ...nightly, timeout: 1_200_000 }, async () => {
    const solution = join(import.meta.dirname, '../solution/controller.ts');
    const files = {
      run: readOriginal('run'),
      'controller.ts': readFileSync(solution, 'utf8'),
      'package.json': '{ "type": "module" }',
    };
    const { record } = await grade(files, { packagesDir: courseRoot });
    expect(record).toMatchObject({ status: 'passed', points: 100, problem: null });
  });

  it("doesn't count the time in which a process in the sandbox is paused", nightly, async () => {
    // A repeated read ends the startup, and then the first Key waits for 12 seconds.
    const run = `#!/bin/sh
      python3 -c 'import api; [api.request("GET", "/api/v1/secrets") for _ in range(2)]'
      sleep 600 & kill -STOP $!; sleep 12; kill -9 $!
      exec python3 controller.py door-2`;
    const { record } = await grade({ run });
    expect(record.tests[0]!.message).toContain('In the trial “two Keys have one holder”');
  });
});
