import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { notebook, readReferenceSource } from '../engine/testing/exercises.ts';
import { Workspace } from '../engine/testing/workspace.ts';
import { findOnPath, isRoot } from './host.ts';

// The sandbox probe is cached per process, so each test resets the modules.

const folder = mkdtempSync(join(tmpdir(), 'course-path-'));
const workspace = new Workspace();
const path = process.env.PATH;
const programs = Object.fromEntries(['setpriv', 'prlimit'].map((name) => [name, findOnPath(name)]));
const fallbackStrength = isRoot() ? 'user' : 'process';

beforeEach(() => {
  vi.resetModules();
  process.env.PATH = path;
});
afterAll(() => {
  process.env.PATH = path;
  rmSync(folder, { recursive: true });
  workspace.remove();
});

/**
 * Replaces PATH with a directory that has only these programs. If `bwrap` is set, it is the body of
 * a fake bwrap script.
 */
function fakeMachineWith(names: string[], bwrap?: string): void {
  const bin = mkdtempSync(join(folder, 'bin-'));
  for (const name of names) {
    if (programs[name]) symlinkSync(programs[name], join(bin, name));
  }
  if (bwrap !== undefined) {
    writeFileSync(join(bin, 'bwrap'), `#!/bin/sh\n${bwrap}\n`);
    chmodSync(join(bin, 'bwrap'), 0o755);
  }
  // The sandbox's user needs access to them.
  for (const directory of [folder, bin]) chmodSync(directory, 0o755);
  process.env.PATH = bin;
}

async function gradeReference(policy: 'auto' | 'required' | 'none') {
  const { Grader } = await import('../engine/grader.ts');
  const grader = Grader.open(policy);
  try {
    return await workspace.grade(grader, readReferenceSource(notebook));
  } finally {
    await grader.close();
  }
}

const getReport = async () => (await import('./strength.ts')).getSandboxReport();
const forbidden = 'echo "bwrap: setting up uid map: Permission denied" >&2; exit 1';
const standardTools = ['setpriv', 'prlimit'];

describe.runIf(process.platform === 'linux')('when bubblewrap is missing', () => {
  it('auto falls back to a weaker sandbox and reports it', async () => {
    fakeMachineWith(standardTools);
    expect(await gradeReference('auto')).toMatchObject({
      problem: null,
      status: 'passed',
      sandbox: fallbackStrength,
    });
    expect(await getReport()).toMatchObject({
      strength: fallbackStrength,
      advice: expect.stringContaining('install bubblewrap'),
    });
  });

  it('required marks the file as not gradable instead of failing it', async () => {
    fakeMachineWith(standardTools);
    const record = await gradeReference('required');
    expect(record).toMatchObject({
      status: 'not-gradable',
      points: 0,
      problem: { kind: 'no-box' },
    });
    expect(record.problem!.message).toContain('bubblewrap is not installed');
    expect(record.problem!.message).toContain('apt-get install bubblewrap');
  });
});

describe.runIf(process.platform === 'linux')("when bubblewrap is installed but can't start", () => {
  it.each([
    ['fails', 'exit 1', 'it exited with 1'],
    ['dies', 'kill -9 $$', 'it exited with SIGKILL'],
    ['is forbidden', forbidden, "isn't allowed to create namespaces"],
  ])('auto falls back if bwrap %s', async (_, script, reason) => {
    fakeMachineWith(standardTools, script);
    expect(await gradeReference('auto')).toMatchObject({
      problem: null,
      status: 'passed',
      sandbox: fallbackStrength,
    });
    expect((await getReport()).meaning).toContain(reason);
  });

  it('suggests the AppArmor profile on Ubuntu', async () => {
    const { getNamespaceAdvice } = await import('./strength.ts');
    const path = join(folder, 'apparmor');
    writeFileSync(path, '1\n');
    expect(getNamespaceAdvice(path)).toContain('flags=(unconfined) { userns, }');
    writeFileSync(path, '0\n');
    expect(getNamespaceAdvice(path)).toContain('seccomp');
  });

  it('required marks the file as not gradable', async () => {
    fakeMachineWith(standardTools, 'exit 1');
    expect(await gradeReference('required')).toMatchObject({ status: 'not-gradable', points: 0 });
  });
});

const bwrap = findOnPath('bwrap');
it.runIf((await getReport()).strength === 'bubblewrap')(
  'works with an older bubblewrap that lacks --disable-userns',
  async () => {
    const rejectFlag =
      'case "$*" in *--disable-userns*) echo "bwrap: Unknown option" >&2; exit 1;; esac';
    fakeMachineWith(standardTools, `${rejectFlag}\nexec ${bwrap} "$@"`);
    expect(await gradeReference('required')).toMatchObject({
      status: 'passed',
      sandbox: 'bubblewrap',
    });
  },
);

describe('without a sandbox', () => {
  it('grades in a plain child process on request', async () => {
    expect(await gradeReference('none')).toMatchObject({ status: 'passed', sandbox: 'process' });
  });

  it.runIf(process.platform === 'linux')(
    "falls back to a plain child process if setpriv is BusyBox's limited version",
    async () => {
      fakeMachineWith(['prlimit']);
      const [busybox, link] = ['busybox', 'setpriv'].map((name) => join(process.env.PATH!, name));
      writeFileSync(busybox!, '#!/bin/sh\necho "unrecognized option: pdeathsig" >&2; exit 1\n');
      chmodSync(busybox!, 0o755);
      symlinkSync(busybox!, link!);
      expect(await gradeReference('auto')).toMatchObject({ status: 'passed', sandbox: 'process' });
    },
  );

  it.runIf(isRoot() && process.platform === 'linux')(
    "explains why root can't switch users",
    async () => {
      fakeMachineWith([]);
      expect(await getReport()).toMatchObject({
        strength: 'process',
        meaning: expect.stringContaining('setpriv, which is needed to switch users, is missing'),
      });
    },
  );
});
