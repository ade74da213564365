import { execFileSync, spawnSync } from 'node:child_process';
import {
  chownSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import {
  clone,
  commit,
  committedOn,
  day,
  dir,
  enroll,
  file,
  gitOnDay,
  readAll,
  repo,
  root,
  setUpRepository,
  zip,
} from '../../testing/student-repository.ts';
import { git, writeFiles, writeTarGz } from '../../testing/write-archives.ts';
import { FileCollector } from '../../uploads/unpacking/file-collector.ts';
import { intakeLimits } from '../../uploads/unpacking/intake-limits.ts';
import { readGit } from '../../uploads/unpacking/readers/read-git.ts';

setUpRepository();
beforeEach(() => {
  gitOnDay(1, 'config', 'uploadpack.allowFilter', 'true');
  commit(8, { [file]: 'draft;' });
  commit(12, { [file]: 'solved;' });
});
afterEach(() => vi.unstubAllEnvs());

const onHold = (reason: RegExp) => ({ held: true, questions: [expect.stringMatching(reason)] });
const noQuestions = { held: false, questions: [] };
const inAda = (path = '') => join(dir, 'ada', path);

/** Gives Ada the files without their repository, and perhaps some of her own. */
function copyFiles(others: Record<string, string> = {}): void {
  writeFiles(inAda(), { [file]: 'solved;', ...others });
}

function cloneAndWrite(files: Record<string, string>): void {
  clone();
  writeFiles(inAda('.git'), files);
}

function cloneAndLink(name: string): void {
  clone();
  rmSync(inAda(name), { recursive: true });
  symlinkSync(join(repo, name), inAda(name));
}

function removeObject(repository: string, name: string): void {
  const id = execFileSync('git', ['-C', repository, 'rev-parse', name], { encoding: 'utf8' });
  rmSync(join(repository, '.git/objects', id.slice(0, 2), id.slice(2).trim()));
}

function hideGit(): void {
  vi.stubEnv('PATH', join(root, 'no-programs'));
}

describe("a history that can't be read", () => {
  const outside = /points to a repository that isn't part of the submission/;
  it.each<[string, RegExp, () => unknown]>([
    ['a clone with --reference', /in another repository/, () => clone('ada', '--reference', repo)],
    ['a separate git directory', outside, () => clone('ada', `--separate-git-dir=${root}/git`)],
    ['a .git file', outside, () => copyFiles({ '.git': `gitdir: ${repo}/.git\n` })],
    [
      "a .git file that's copied from someone else's worktree",
      outside,
      () => {
        gitOnDay(1, 'worktree', 'add', join(root, 'ben'));
        copyFiles({ '.git': readFileSync(join(root, 'ben/.git'), 'utf8') });
      },
    ],
    [
      'a worktree whose commondir is another repository',
      /git can't read it/,
      () =>
        copyFiles({
          '.git': 'gitdir: .cache/worktrees/a\n',
          '.cache/worktrees/a/gitdir': inAda('.git'),
          '.cache/worktrees/a/commondir': join(repo, '.git'),
          '.cache/worktrees/a/HEAD': 'ref: refs/heads/main\n',
        }),
    ],
    ['a .git that is a link', outside, () => cloneAndLink('.git')],
    ['objects that are a link', /"objects" in it is a link/, () => cloneAndLink('.git/objects')],
    ['a pack folder that is a link', /is a link/, () => cloneAndLink('.git/objects/pack')],
    ['a ref that is a link', /is a link/, () => cloneAndLink('.git/refs/heads/main')],
    [
      'a reftable in another folder',
      /names files in another folder/,
      () => cloneAndWrite({ 'reftable/tables.list': '../../ben/.git/reftable/1.ref\n' }),
    ],
    [
      'a format that names another folder',
      /unsupported value for extensions.refstorage/,
      () => cloneAndWrite({ config: `[extensions]\nrefStorage = "files://${repo}/.git"\n` }),
    ],
    ['a .git without HEAD', /git can't read it/, () => copyFiles({ '.git/config': '' })],
    ['a damaged config', /bad config line/, () => cloneAndWrite({ config: '[core' })],
    ['a damaged HEAD', /git can't read it/, () => cloneAndWrite({ HEAD: '' })],
    ['a damaged branch', /git can't read it/, () => cloneAndWrite({ 'refs/heads/main': '' })],
    [
      'commits without a branch',
      /commits, but no branch/,
      () => {
        clone();
        for (const name of ['refs', 'packed-refs'])
          rmSync(inAda(`.git/${name}`), { recursive: true });
      },
    ],
    [
      'a missing last commit',
      /git can't read it/,
      () => {
        removeObject(repo, 'HEAD');
        return zip(readAll(repo, ''));
      },
    ],
    [
      'a nested clone with --reference',
      /in another repository/,
      () => {
        clone('ada/work/course', '--reference', repo);
        writeFiles(inAda(), { 'README.md': 'Hello' });
      },
    ],
    [
      'a zipped worktree',
      /doesn't have the repository's data/,
      () => {
        gitOnDay(1, 'worktree', 'add', join(root, 'linked'));
        return zip(readAll(join(root, 'linked'), 'course/'));
      },
    ],
    [
      'an archive with conflicting refs',
      /can't be unpacked/,
      () => zip({ ...readAll(repo, ''), '.git/refs/heads/main/below': Buffer.from('x') }),
    ],
    [
      'an archive with too much git data',
      /exceeds \d+ bytes/,
      () =>
        writeTarGz(join(dir, 'ada.tar.gz'), {
          '.git/objects/pack/pack-1.pack': Buffer.alloc(intakeLimits.archiveBytes + 1),
          ...readAll(repo, ''),
        }),
    ],
    [
      'a computer without git',
      /git isn't installed/,
      () => {
        clone();
        hideGit();
      },
    ],
  ])('puts the grade on hold for %s', async (_, reason, create) => {
    await create();
    expect(await enroll()).toMatchObject({ ...onHold(reason), attempts: 1 });
  });

  it.each([
    ['a deadline', { due: undefined, late: undefined }],
    ['a late penalty', { late: undefined }],
  ])("doesn't matter without %s", async (_, rules) => {
    clone('ada', '--reference', repo);
    expect(await enroll(rules)).toMatchObject(noQuestions);
  });

  it("doesn't matter if the platform has the time", async () => {
    clone('ada/course', '--reference', repo);
    writeFiles(inAda(), { 'timestamp.txt': day(11).toISOString() });
    expect(await enroll()).toMatchObject({ ...noQuestions, percentOff: 10 });
  });

  it("doesn't matter if the graded files aren't in that repository", async () => {
    copyFiles({ 'vendor/.git': 'gitdir: /nonexistent', 'vendor/heap.ts': 'unused;' });
    expect(await enroll()).toMatchObject(noQuestions);
  });

  it('is settled by setting the time', async () => {
    clone('ada', '--reference', repo);
    const options = { learner: 'ada', submitted: day(13).toISOString(), reason: '' };
    expect(await enroll({}, (course) => course.correctTime(options))).toMatchObject({
      ...noQuestions,
      percentOff: 30,
    });
  });

  it('is settled by an ordinary clone', async () => {
    clone('ada', '--reference', repo);
    await enroll();
    rmSync(inAda(), { recursive: true });
    clone();
    expect(await enroll()).toMatchObject({ ...committedOn(12), held: false });
  });

  it("isn't a zero if nothing is checked out", async () => {
    clone('ada', '--no-checkout');
    hideGit();
    expect(await enroll()).toMatchObject({ status: 'not-gradable' });
  });
});

it('treats a repository that has no commits yet like a folder', async () => {
  copyFiles();
  git(inAda(), '', 'init');
  git(inAda(), '', 'add', '--all');
  expect(await enroll()).toMatchObject(noQuestions);
});

it("doesn't silently ignore a bare repository next to other work", async () => {
  writeFiles(inAda(), { 'lease.ts': 'solved;' });
  gitOnDay(1, 'clone', '--bare', repo, inAda('course.git'));
  expect(await enroll()).toMatchObject({ status: 'not-gradable' });
});

it('asks about late work if a damaged branch may have had it first', async () => {
  cloneAndWrite({ 'refs/heads/lost': `${'1'.repeat(40)}\n` });
  expect(await enroll()).toMatchObject(onHold(/shallow, damaged or too long/));
});

it('gives no zero if the work may be on a branch whose ref is empty', async () => {
  gitOnDay(13, 'reset', '--hard', 'HEAD~2');
  commit(9, { 'etcd/lease.ts': 'other;' });
  cloneAndWrite({ 'refs/heads/desktop.ini': '[.ShellClassInfo]', 'refs/heads/main.lock': '' });
  expect(await enroll()).toMatchObject({ status: 'not-submitted' });
  writeFiles(inAda('.git'), { 'refs/heads/solution': '' });
  expect(await enroll()).toMatchObject({ status: 'not-gradable' });
});

/** Runs a shell script before each git command. */
function wrapGit(script: string): void {
  const text = `#!/bin/sh\n${script}\nPATH='${process.env.PATH}' exec git "$@"`;
  writeFileSync(join(root, 'git'), text, { mode: 0o755 });
  vi.stubEnv('PATH', `${root}:${process.env.PATH}`);
}

it('reads an ordinary repository without the features of a newer git', async () => {
  clone();
  wrapGit(`grep -qs objectFormat config && exit 128
case "$*" in *--no-object-names* | *%as*) exit 129 ;; esac`);
  expect(await enroll()).toMatchObject(committedOn(12));
});

describe('a failure of this machine stops the run', () => {
  it.each(['rev-list', 'cat-file'])('if git %s reports it', async (command) => {
    clone();
    wrapGit(`[ "$3" = ${command} ] && echo 'fatal: read: Input/output error' >&2 && exit 128`);
    await expect(enroll()).rejects.toThrow(/git failed on this machine.*output error/);
  });

  it("if an archive's repository can't be unpacked", async () => {
    await zip(readAll(repo, ''));
    vi.stubEnv('TMPDIR', join(root, 'missing'));
    await expect(enroll()).rejects.toMatchObject({ syscall: 'mkdtemp' });
  });
});

it("doesn't take part of a folder's name for the path of other objects", async () => {
  const gitDir = inAda(`x\n${repo}/.git`);
  writeFiles(join(gitDir, '..'), { [file]: 'solved;' });
  writeFiles(gitDir, { HEAD: readFileSync(join(repo, '.git/refs/heads/main'), 'utf8') });
  await expect(readGit(gitDir, 'repository', new FileCollector(''))).rejects.toThrow(
    "git can't read it",
  );
});

it("reads another user's repository", async (context) => {
  if (process.getuid?.() !== 0) {
    reportSkipped('Only root can give a repository to another user.');
    context.skip();
  }
  clone();
  for (const path of ['', '.git']) chownSync(inAda(path), 65534, 65534);
  expect(await enroll()).toMatchObject(committedOn(12));
});

describe('a partial clone', () => {
  const lacksVersions = onHold(/lacks earlier versions/);

  it('puts late work on hold, and neither fetches nor runs anything', async () => {
    const markerFile = join(root, 'ran');
    clone('ada', '--filter=blob:none');
    for (const key of ['remote.origin.uploadpack', 'core.fsmonitor'])
      git(inAda(), '', 'config', key, `touch '${markerFile}'; git-upload-pack`);
    const packs = readdirSync(inAda('.git/objects/pack'));
    expect(await enroll()).toMatchObject(lacksVersions);
    expect(readdirSync(inAda('.git/objects/pack'))).toEqual(packs);
    expect(existsSync(markerFile)).toBe(false);
  });

  it('puts late work on hold if it lacks trees', async () => {
    clone('ada', '--filter=tree:0');
    expect(await enroll()).toMatchObject(onHold(/shallow, damaged or too long/));
  });

  it('only matters without a late penalty if the best attempt counts', async () => {
    clone('ada', '--filter=blob:none');
    expect(await enroll({ late: undefined })).toMatchObject(noQuestions);
    expect(await enroll({ late: undefined, attempts: 'best' })).toMatchObject(lacksVersions);
  });

  it("is enough if the work hasn't changed since the deadline", async () => {
    commit(14, { 'etcd/watch.ts': 'draft;' });
    commit(15, { 'etcd/watch.ts': 'nextWeek;' });
    clone('ada', '--filter=blob:none');
    const rules = { due: day(13).toISOString(), attempts: 'best' };
    expect(await enroll(rules)).toMatchObject({ ...noQuestions, ms: day(12).getTime() });
  });

  it('puts the best attempt on hold if a late version was reverted', async () => {
    commit(13, { [file]: 'draft;' });
    clone('ada', '--filter=blob:none');
    expect(await enroll()).toMatchObject(committedOn(8));
    expect(await enroll({ attempts: 'best' })).toMatchObject(lacksVersions);
  });

  it.each(['blob:none', 'tree:0'])(
    "gives no zero if the work may be on a branch that --filter=%s didn't fetch",
    async (filter) => {
      gitOnDay(13, 'branch', 'solution');
      gitOnDay(13, 'reset', '--hard', 'HEAD~2');
      commit(9, { 'etcd/lease.ts': 'other;' });
      clone('ada', `--filter=${filter}`);
      expect(await enroll()).toMatchObject({ status: 'not-gradable' });
    },
  );
});

describe('a repository with a reftable', () => {
  const isSupported = () =>
    spawnSync('git', ['init', '--ref-format=reftable', join(root, 'probe')]).status === 0;

  it.for<[string, (source: string) => unknown]>([
    ['a clone', (source) => renameSync(source, inAda())],
    ['a bare repository', (source) => renameSync(join(source, '.git'), join(dir, 'ada.git'))],
    ['an archive', (source) => zip(readAll(source, 'course/'))],
    [
      'a linked worktree',
      (source) => {
        git(source, '', 'worktree', 'add', inAda());
        git(source, '', 'reset', '--hard', 'HEAD~2');
      },
    ],
  ])('is read from %s', async ([, create], context) => {
    // This is where `install-programs.sh --nightly` puts it.
    if (!isSupported()) vi.stubEnv('PATH', `/usr/local/lib/newer-git/bin:${process.env.PATH}`);
    if (!isSupported()) {
      reportSkipped('Reading a reftable needs git 2.45 or later.');
      context.skip();
    }
    clone('../source', '--ref-format=reftable');
    await create(join(root, 'source'));
    expect(await enroll()).toMatchObject({ ...committedOn(12), attempts: 2 });
  });

  it('puts the grade on hold if git is too old', async () => {
    cloneAndWrite({
      config: '[core]\nrepositoryFormatVersion = 1\n[extensions]\nrefStorage = reftable\n',
    });
    if (isSupported()) {
      // A new git says the same about an extension that it doesn't know.
      const script = `#!/bin/sh
[ -f config ] && printf '\\nnotYetInvented = true' >> config
PATH='${process.env.PATH}' exec git "$@"`;
      writeFileSync(join(root, 'git'), script, { mode: 0o755 });
      vi.stubEnv('PATH', `${root}:${process.env.PATH}`);
    }
    expect(await enroll()).toMatchObject(onHold(/needs git 2.45 or later/));
  });
});
