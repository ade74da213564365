import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { notebook, readReferenceSource } from '../engine/testing/exercises.ts';
import { Workspace } from '../engine/testing/workspace.ts';
import { isRoot, onPath } from './host.ts';

// What this machine can do is found out once in a process, so each case looks at it afresh.

const folder = mkdtempSync(join(tmpdir(), 'course-path-'));
const workspace = new Workspace();
const path = process.env.PATH;
const programs = Object.fromEntries(['setpriv', 'prlimit'].map((name) => [name, onPath(name)]));
const withoutBox = isRoot() ? 'user' : 'process';

beforeEach(() => {
  vi.resetModules();
  process.env.PATH = path;
});
afterAll(() => {
  process.env.PATH = path;
  rmSync(folder, { recursive: true });
  workspace.remove();
});

/** Lets only these programs be found; `bwrap` is a script with the given text, or missing. */
function machineWith(names: string[], bwrap?: string): void {
  const bin = mkdtempSync(join(folder, 'bin-'));
  for (const name of names) if (programs[name]) symlinkSync(programs[name], join(bin, name));
  if (bwrap !== undefined) {
    writeFileSync(join(bin, 'bwrap'), `#!/bin/sh\n${bwrap}\n`);
    chmodSync(join(bin, 'bwrap'), 0o755);
  }
  // The box's user has to find them.
  for (const each of [folder, bin]) chmodSync(each, 0o755);
  process.env.PATH = bin;
}

async function gradeReference(demand: 'auto' | 'required' | 'none') {
  const { Grader } = await import('../engine/grader.ts');
  const grader = Grader.open(demand);
  try {
    return await workspace.grade(grader, readReferenceSource(notebook));
  } finally {
    await grader.close();
  }
}

const report = async () => (await import('./strength.ts')).sandboxReport();
const forbidden = 'echo "bwrap: setting up uid map: Permission denied" >&2; exit 1';
const standard = ['setpriv', 'prlimit'];

describe.runIf(process.platform === 'linux')('where bubblewrap is missing', () => {
  it('grading at home goes on with what there is, and says so', async () => {
    machineWith(standard);
    expect(await gradeReference('auto')).toMatchObject({
      problem: null,
      status: 'passed',
      sandbox: withoutBox,
    });
    expect(await report()).toMatchObject({
      strength: withoutBox,
      advice: expect.stringContaining('install bubblewrap'),
    });
  });

  it('grading that demands it is refused: nobody’s zero', async () => {
    machineWith(standard);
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

describe.runIf(process.platform === 'linux')('where bubblewrap is there but cannot start', () => {
  it.each([
    ['fails', 'exit 1', 'it exited with 1'],
    ['dies', 'kill -9 $$', 'it exited with SIGKILL'],
    ['is forbidden', forbidden, "isn't allowed to create namespaces"],
  ])('because it %s, grading at home falls back', async (_, script, why) => {
    machineWith(standard, script);
    expect(await gradeReference('auto')).toMatchObject({
      problem: null,
      status: 'passed',
      sandbox: withoutBox,
    });
    expect((await report()).meaning).toContain(why);
  });

  it('the advice for Ubuntu is the command that allows it', async () => {
    const { adviseOnNamespaces } = await import('./strength.ts');
    const path = join(folder, 'apparmor');
    writeFileSync(path, '1\n');
    expect(adviseOnNamespaces(path)).toContain('flags=(unconfined) { userns, }');
    writeFileSync(path, '0\n');
    expect(adviseOnNamespaces(path)).toContain('seccomp');
  });

  it('grading that demands it is refused', async () => {
    machineWith(standard, 'exit 1');
    expect(await gradeReference('required')).toMatchObject({ status: 'not-gradable', points: 0 });
  });
});

const bwrap = onPath('bwrap');
it.runIf((await report()).strength === 'bubblewrap')(
  'an older bubblewrap, which does not know all options, still makes the box',
  async () => {
    const refuse =
      'case "$*" in *--disable-userns*) echo "bwrap: Unknown option" >&2; exit 1;; esac';
    machineWith(standard, `${refuse}\nexec ${bwrap} "$@"`);
    expect(await gradeReference('required')).toMatchObject({
      status: 'passed',
      sandbox: 'bubblewrap',
    });
  },
);

describe('without a sandbox', () => {
  it('a plain child grades when it is asked for', async () => {
    expect(await gradeReference('none')).toMatchObject({ status: 'passed', sandbox: 'process' });
  });

  it.runIf(process.platform === 'linux')(
    'a plain child grades where setpriv is that of busybox, which knows half of the options',
    async () => {
      machineWith(['prlimit']);
      const [busybox, link] = ['busybox', 'setpriv'].map((name) => join(process.env.PATH!, name));
      writeFileSync(busybox!, '#!/bin/sh\necho "unrecognized option: pdeathsig" >&2; exit 1\n');
      chmodSync(busybox!, 0o755);
      symlinkSync(busybox!, link!);
      expect(await gradeReference('auto')).toMatchObject({ status: 'passed', sandbox: 'process' });
    },
  );

  it.runIf(isRoot() && process.platform === 'linux')(
    'root says why it cannot become another user',
    async () => {
      machineWith([]);
      expect(await report()).toMatchObject({
        strength: 'process',
        meaning: expect.stringContaining('setpriv, which is needed to switch users, is missing'),
      });
    },
  );
});
