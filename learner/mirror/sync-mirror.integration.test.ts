import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { readAllVersions, reset, undo } from '../testing/learner-texts.ts';
import { MirroredWorkspace, proxy, store } from '../testing/mirrored-workspace.ts';
import { stub, write } from '../testing/temporary-course.ts';
import { describeMissingWorkspace } from '../workspace.ts';
import { findLostWorkspace } from './lost-workspaces.ts';
import { getMirrorDir, readLabel, writeLabel } from './mirror-store.ts';
import { startFresh } from './start-fresh.ts';
import { syncMirror } from './sync-mirror.ts';

const importer = "import '../help.ts';";
let workspace: MirroredWorkspace;

const inHome = (name: string) => join(workspace.home, name);
const copy = (from: string, to: string) =>
  cpSync(inHome(from), inHome(to), {
    recursive: true,
    filter: (path) => !path.endsWith('node_modules'),
  });

function moveTo(name: string) {
  renameSync(workspace.dir, inHome(name));
  workspace.dir = inHome(name);
}

/** Puts a file where the data directory should be, which even root can't write to. */
function withoutDataDir(action: () => void) {
  renameSync(workspace.dataDir, inHome('unmounted'));
  writeFileSync(workspace.dataDir, 'a file');
  action();
  rmSync(workspace.dataDir);
  renameSync(inHome('unmounted'), workspace.dataDir);
}

beforeEach(() => {
  workspace = new MirroredWorkspace();
  workspace.readLesson('first');
  workspace.grade('good', 100);
});

it('has nothing to say when nothing happened', () => {
  expect(workspace.open()).toBeNull();
});

it('notes a first commit and a new remote, and otherwise leaves git alone', () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      cwd: workspace.dir,
      encoding: 'utf8',
    }).trim();
  const trace = inHome('git.log');
  const sync = () => {
    writeFileSync(trace, '');
    vi.stubEnv('GIT_TRACE', trace);
    syncMirror(workspace.dir);
    const { repository } = readLabel(getMirrorDir(workspace.dir)!)!;
    return { repository, ranGit: readFileSync(trace, 'utf8') !== '' };
  };
  git('init', '--quiet');
  expect([sync().ranGit, sync().ranGit]).toEqual([true, false]);
  git('commit', '--allow-empty', '--no-gpg-sign', '--message', 'Start');
  const root = git('rev-parse', 'HEAD');
  expect(sync()).toEqual({ repository: { root }, ranGit: true });
  expect(sync()).toEqual({ repository: { root }, ranGit: false });
  git('remote', 'add', 'origin', 'git@example.com:class/my-cluster.git');
  expect(sync().repository).toEqual({ root, origin: 'class/my-cluster' });
});

it('restores progress, versions and undo after git clean', () => {
  workspace.write(store.file, 'mine');
  reset(workspace);
  workspace.remove('.course');
  workspace.remove('.course-progress');
  expect(workspace.open()).toContain(
    `Restored your progress from the copy in ${workspace.dataDir}`,
  );
  undo(workspace);
  expect([workspace.listLessons(), workspace.read(), workspace.peek('passing')]).toEqual([
    ['first'],
    'mine',
    'good',
  ]);
});

describe('an older backup', () => {
  beforeEach(() => {
    copy('my-cluster', 'backup');
    workspace.readLesson('second');
    workspace.grade('finished', 100, proxy);
  });

  it.each([
    ['in its place', 'my-cluster', () => workspace.remove()],
    ['over it', 'my-cluster', () => {}],
    ['somewhere else', 'elsewhere', () => workspace.remove()],
    [
      'where the workspace was before it moved',
      'my-cluster',
      () => {
        moveTo('moved');
        workspace.grade('finished again', 100, proxy);
        workspace.remove();
      },
    ],
    [
      'after the workspace was restored once',
      'my-cluster',
      () => {
        workspace.remove();
        workspace.restoreWorkspace();
        workspace.remove();
      },
    ],
  ])('gets the later work when it is unpacked %s', (_, name, lose) => {
    lose();
    copy('backup', name);
    workspace.dir = inHome(name);
    expect(workspace.open()).toContain(`init . --restore\` to get back your code in ${proxy.file}`);
    workspace.grade('again', 0, proxy);
    expect(workspace.peek('passing', proxy)).toMatch(/^finished/);
    expect(workspace.listLessons()).toEqual(['first', 'second']);
  });

  it("can't erase later work by being graded before anything else", () => {
    workspace.remove();
    copy('backup', 'my-cluster');
    for (let index = 0; index < 25; index++) workspace.grade(`draft ${index}`, 0, proxy);
    workspace.readLesson('third');
    workspace.remove();
    workspace.restoreWorkspace();
    expect(workspace.peek('passing', proxy)).toBe('finished');
    expect(workspace.listLessons()).toEqual(['first', 'second', 'third']);
  });
});

it("doesn't take in the work of a copy that was an experiment, even after a move", () => {
  copy('my-cluster', 'experiment');
  workspace.dir = inHome('experiment');
  workspace.grade('experiment', 100);
  workspace.remove();
  workspace.dir = inHome('my-cluster');
  moveTo('moved');
  expect([workspace.open(), workspace.peek('passing')]).toEqual([null, 'good']);
});

describe('a copy that failed', () => {
  it.each([
    ['the next command', () => workspace.open()],
    ['the next save of something else', () => workspace.readLesson('third')],
  ])('is reported, and catches up with %s', (_, act) => {
    withoutDataDir(() => {
      workspace.readLesson('second');
      workspace.grade('finished', 100, proxy);
      expect(workspace.open()).toContain("Couldn't update the copy");
    });
    act();
    workspace.remove();
    workspace.restoreWorkspace();
    expect(workspace.read(proxy.file)).toBe('finished');
    expect(workspace.listLessons()).toContain('second');
  });

  it('is made again if the data directory was deleted', () => {
    rmSync(workspace.dataDir, { recursive: true });
    workspace.readLesson('second');
    workspace.remove();
    workspace.restoreWorkspace();
    expect(workspace.read()).toBe('good');
  });

  it('is repaired by verifying it', () => {
    const log = join(getMirrorDir(workspace.dir)!, 'versions/etcd.mvcc-store');
    for (const name of readdirSync(log)) writeFileSync(join(log, name), '');
    syncMirror(workspace.dir, { verify: true });
    workspace.remove();
    workspace.restoreWorkspace();
    expect(workspace.read()).toBe('good');
  });

  it("isn't overwritten by a damaged progress file", () => {
    workspace.write('.course/progress.json', '{');
    workspace.open();
    workspace.remove();
    workspace.restoreWorkspace();
    expect(workspace.listLessons()).toEqual(['first']);
  });
});

describe('a lost workspace', () => {
  it('comes back with its progress, backups and the newest version of a shared import', () => {
    reset(workspace);
    workspace.write('help.ts', 'old');
    workspace.grade(importer);
    workspace.write('help.ts', 'new');
    workspace.grade(importer, 0, proxy);
    workspace.remove();
    workspace.restoreWorkspace();
    expect([workspace.read(), workspace.read('help.ts')]).toEqual([importer, 'new']);
    expect(workspace.listLessons()).toEqual(['first']);
    undo(workspace);
    expect(workspace.read()).toBe('good');
    expect(findLostWorkspace(workspace.dir)).toBeNull();
  });

  it('is neither inherited nor destroyed by starting over many times', () => {
    for (let index = 0; index < 12; index++) {
      workspace.remove();
      workspace.open();
      workspace.remove('.course');
      workspace.open();
      expect([workspace.read(), workspace.listLessons()]).toEqual([stub, []]);
      workspace.readLesson('second');
      workspace.grade(`draft ${index}`, 0, proxy);
    }
    while (findLostWorkspace(workspace.dir)) workspace.restoreWorkspace();
    expect([workspace.read(), workspace.read(proxy.file)]).toEqual(['good', 'draft 11']);
    expect(workspace.listLessons()).toEqual(['first', 'second']);
  });

  it("doesn't replace the work in a workspace that took its place", () => {
    workspace.remove();
    workspace.open();
    workspace.grade('newer');
    workspace.restoreWorkspace();
    expect(readAllVersions(workspace)).toEqual(['newer', 'newer', 'good']);
  });

  it('is found although something recreated an empty .course/', () => {
    workspace.remove();
    workspace.write('.course/log.txt', 'The workspace is gone.');
    workspace.restoreWorkspace();
    expect(workspace.read()).toBe('good');
  });

  it('is restored from the unlabeled mirror of an older version', () => {
    rmSync(workspace.dataDir, { recursive: true });
    const name = createHash('sha256').update(workspace.dir).digest('hex').slice(0, 16);
    write(
      join(workspace.dataDir, 'course/workspaces', name, 'progress.json'),
      workspace.read('.course/progress.json'),
    );
    workspace.remove();
    expect(describeMissingWorkspace(workspace.home)).toContain('but no graded code');
    workspace.open();
    workspace.restoreWorkspace();
    expect(workspace.listLessons()).toEqual(['first']);
  });

  it('is still offered after an earlier release, which reads no versions, restored it', () => {
    const mirror = getMirrorDir(workspace.dir)!;
    writeLabel(mirror, { id: 'replaced', dir: workspace.dir, movedTo: workspace.dir });
    workspace.remove();
    workspace.open();
    workspace.restoreWorkspace();
    expect([workspace.read(), findLostWorkspace(workspace.dir)]).toEqual(['good', null]);
  });

  it('is told apart from a renamed one, whose history follows it', () => {
    moveTo('other');
    for (const lesson of ['a', 'b', 'c']) {
      expect(describeMissingWorkspace(workspace.home)).toContain('--workspace other');
      expect(describeMissingWorkspace(workspace.home)).not.toContain('--restore');
      workspace.readLesson(lesson);
    }
    workspace.remove();
    expect(describeMissingWorkspace(workspace.home)).toContain('init other --restore');
    workspace.restoreWorkspace();
    expect(workspace.read()).toBe('good');
  });

  it('is independent of its copies', () => {
    copy('my-cluster', 'copy');
    workspace.readLesson('second');
    workspace.remove();
    workspace.dir = inHome('copy');
    workspace.grade('copy', 100);
    workspace.dir = inHome('my-cluster');
    workspace.restoreWorkspace();
    expect(workspace.read()).toBe('good');
  });
});

describe('starting fresh', () => {
  it('lasts through git clean, and can be reversed with even the ungraded edits', () => {
    workspace.write(proxy.file, 'ungraded');
    expect(startFresh(workspace, workspace.contents.exercises)).toEqual([store.file, proxy.file]);
    workspace.remove('.course');
    workspace.open();
    expect([readAllVersions(workspace), workspace.listLessons()]).toEqual([[stub], []]);
    workspace.restoreWorkspace();
    expect([workspace.read(), workspace.read(proxy.file)]).toEqual(['good', 'ungraded']);
    expect(workspace.listLessons()).toEqual(['first']);
  });

  it("changes nothing if there's nowhere to keep the work", () => {
    withoutDataDir(() =>
      expect(() => startFresh(workspace, workspace.contents.exercises)).toThrow('nowhere to keep'),
    );
    expect([workspace.read(), workspace.listLessons()]).toEqual(['good', ['first']]);
  });
});
