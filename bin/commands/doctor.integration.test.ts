import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { findOnPath, isRoot } from '../../grader/sandbox/host.ts';
import { course } from '../testing/course-process.ts';
import type { DoctorFinding } from './doctor-finding.ts';

// Each test breaks exactly one thing that grading depends on.
const folder = mkdtempSync(join(tmpdir(), 'course-doctor-test-'));
chmodSync(folder, 0o755);
afterAll(() => rmSync(folder, { recursive: true }));

function runDoctor(env: Record<string, string> = {}): Record<string, DoctorFinding> {
  const { out, err } = course(folder, ['doctor', '--json'], env);
  expect(out, err).not.toBe('');
  const list = JSON.parse(out).findings as DoctorFinding[];
  return Object.fromEntries(list.map((finding) => [finding.name, finding]));
}

/** Returns an environment whose PATH starts with a fake program that prints `message` and fails. */
function withFailingProgram(name: string, message: string): Record<string, string> {
  const bin = join(folder, `fake-${name}`);
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(bin, name), `#!/bin/sh\necho "${name}: ${message}" >&2\nexit 1\n`);
  chmodSync(join(bin, name), 0o755);
  return { PATH: `${bin}:${process.env.PATH}` };
}

it('grades a reference solution and names the sandbox it ran in', () => {
  const { grading, sandbox } = runDoctor();
  expect(grading).toMatchObject({ state: 'good', advice: null });
  expect(grading!.found).toContain(`"${sandbox!.found.split('.')[0]}"`);
});

it.runIf(findOnPath('prlimit'))(
  "grades under hard limits that are lower than the sandbox's",
  () => {
    const limits = ['--cpu=60', '--fsize=1000000', '--stack=4000000'];
    const command = [...limits, process.execPath, builtFile('course.js'), 'doctor'];
    const out = execFileSync('prlimit', command, { cwd: folder, encoding: 'utf8' });
    expect(out).toMatch(/✓ grading/);
  },
);

it.skipIf(process.platform === 'win32').each([
  [
    'version.Info{Major:"1", Minor:"20", GitVersion:"v1.20.2"}',
    'note',
    expect.stringContaining('curl -fLO'),
  ],
  ['v1.28.0', 'good', null],
])('rates kubectl %s as %s', (version, state, advice) => {
  const bin = mkdtempSync(join(folder, 'kubectl-'));
  writeFileSync(join(bin, 'kubectl'), `#!/bin/sh\necho 'Client Version: ${version}'\n`, {
    mode: 0o755,
  });
  expect(runDoctor({ PATH: `${bin}:${process.env.PATH}` }).kubectl).toMatchObject({
    state,
    advice,
  });
});

describe.runIf(process.platform === 'linux')('explains why grading fails when', () => {
  it.each(['prlimit', 'setpriv'].filter(findOnPath))('%s exits with an error', (name) => {
    const { grading, sandbox } = runDoctor(withFailingProgram(name, 'not allowed here'));
    expect(grading).toMatchObject({
      state: 'bad',
      found: `${name}, which is used to sandbox graded code, failed: ${name}: not allowed here`,
      advice: expect.stringContaining('sudo apt-get install --reinstall util-linux'),
    });
    expect(sandbox).toBeUndefined();
  });

  it.runIf(isRoot() && findOnPath('setpriv') && findOnPath('prlimit'))(
    'the process limit is reached',
    () => {
      const program = builtFile('course.js');
      const user = ['--reuid=60123', '--regid=60123', '--clear-groups'];
      // The course's own threads reach this limit. With a few more, a sandbox would race them.
      const command = ['prlimit', '--nproc=9', process.execPath, program, 'doctor'];
      const out = execFileSync(findOnPath('setpriv')!, [...user, ...command], {
        cwd: folder,
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      expect(out).toMatch(/✗ grading +Can't start another process/);
      expect(out).toContain('ulimit -u');
    },
  );

  it("esbuild can't be started", () => {
    const { grading } = runDoctor({ ESBUILD_BINARY_PATH: '/dev/null' });
    expect(grading!.state).toBe('bad');
    expect(grading!.found).toContain('esbuild');
    expect(grading!.advice).not.toBeNull();
  });
});

it.runIf(isRoot())(
  'reports files owned by root, with the command that fixes their ownership',
  () => {
    const home = mkdtempSync(join(folder, 'workspace '));
    const nobodyId = 65534;
    chownSync(home, nobodyId, nobodyId);
    // The last argument is the user to run as.
    expect(course(home, ['init'], {}, nobodyId).code).toBe(0);
    const verdictsDir = join(home, 'my-cluster', '.course', 'verdicts');
    mkdirSync(verdictsDir);
    const { out } = course(home, ['doctor', '--json'], {}, nobodyId);
    const list = JSON.parse(out).findings as DoctorFinding[];
    expect(list.find(({ name }) => name === 'workspace')).toMatchObject({
      state: 'bad',
      found: expect.stringContaining(`${verdictsDir} isn't writable`),
      advice: `sudo chown -R "$(id -un)" '${join(home, 'my-cluster')}' && chmod -R u+rwX '${join(home, 'my-cluster')}'`,
    });
  },
);

it('reports an unwritable temporary directory, and grading still works', () => {
  const findings = runDoctor({ TMPDIR: '/proc' });
  expect(findings['temporary files']).toMatchObject({
    state: 'bad',
    found: expect.stringContaining("can't write to /proc"),
    advice: expect.stringContaining('export TMPDIR='),
  });
  expect(findings.grading!.state).toBe('good');
});

it.runIf(findOnPath('bwrap'))(
  "includes bubblewrap's error when falling back to a weaker sandbox",
  () => {
    const bwrapError = 'Creating new namespace failed: Operation not permitted';
    const { grading, sandbox } = runDoctor(withFailingProgram('bwrap', bwrapError));
    expect(grading!.state).toBe('good');
    expect(sandbox).toMatchObject({ state: 'note', found: expect.stringContaining(bwrapError) });
    const sandboxWithoutNode = runDoctor(
      withFailingProgram('bwrap', 'execvp node: No such file or directory'),
    ).sandbox!;
    expect(sandboxWithoutNode.found).toContain('Node failed to start inside bubblewrap');
  },
);

it.runIf(findOnPath('bwrap'))('says how to get bubblewrap working for real images', () => {
  const { images } = runDoctor(withFailingProgram('bwrap', 'Creating new namespace failed'));
  expect(images).toMatchObject({ state: 'note', advice: expect.stringContaining('namespaces') });
});
