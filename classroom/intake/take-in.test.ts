import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import {
  type Files,
  git,
  makeRepository,
  writeFiles,
  writeTarGz,
  writeZip,
} from '../testing/made-archives.ts';
import { labelEntries } from './downloads/label-entries.ts';
import { readSubmissionsDir } from './entry.ts';
import { groupHandIns } from './hand-in.ts';
import { intakeLimits } from './intake-limits.ts';
import { type TakenIn, takeIn } from './take-in.ts';

const work: Files = { 'etcd/mvcc-store.ts': 'export class MvccStore {}', 'etcd/helper.ts': '1;' };
const paths = Object.keys(work).sort();

let root: string;
let dir: string;
let trees: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'class intake '));
  dir = join(root, 'in');
  trees = join(root, 'trees');
  mkdirSync(dir);
});

afterEach(() => rmSync(root, { recursive: true, force: true }));

function findHandIns() {
  return groupHandIns(labelEntries(readSubmissionsDir(dir).entries, { dir, timeZone: null }));
}

/** Takes in the only attempt in the class's folder. */
async function takeInOnly(): Promise<TakenIn & { id: string }> {
  const handIns = findHandIns();
  expect(handIns.map(({ attempts }) => attempts.length)).toEqual([1]);
  const { owners, attempts } = handIns[0]!;
  return { id: owners[0]!.ids[0]!, ...(await takeIn(attempts[0]!, trees)) };
}

function readKept({ tree }: TakenIn, path: string): string {
  return readFileSync(join(trees, tree, path), 'utf8');
}

describe('a git that somebody ends', () => {
  const { PATH } = process.env;
  afterEach(() => {
    process.env.PATH = PATH;
  });

  /** The first so many calls of git end by a signal: git itself, or the program that it starts to unpack a bundle. */
  function killGit(times: number, victim: 'git' | 'its helper'): void {
    const [bin, helpers, calls] = [join(root, 'bin'), join(root, 'helpers'), join(root, 'calls')];
    for (const folder of [bin, helpers]) mkdirSync(folder);
    const dies = 'kill -9 $$';
    writeFileSync(join(helpers, 'git'), `#!/bin/sh\n${dies}\n`, { mode: 0o755 });
    const script = `#!/bin/sh
case "$*" in ${victim === 'git' ? '*' : '*unbundle*'}) echo >> '${calls}' ;; esac
if [ "$(cat '${calls}' 2>/dev/null | wc -l)" -le ${times} ]; then
  ${victim === 'git' ? dies : `export GIT_EXEC_PATH='${helpers}'`}
fi
PATH='${PATH}' exec git "$@"
`;
    writeFileSync(join(bin, 'git'), script, { mode: 0o755 });
    process.env.PATH = `${bin}:${PATH}`;
  }

  beforeEach(() => {
    makeRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'HEAD');
  });

  it.each(['git', 'its helper'] as const)(
    'says nothing of the learner: the entry is read again (%s)',
    async (victim) => {
      killGit(2, victim);
      expect(await takeInOnly()).toMatchObject({ problem: null });
    },
  );

  it.each([
    ['git', 'git was killed by SIGKILL'],
    ['its helper', 'git reported: error: index-pack died of signal 9'],
  ] as const)(
    'is given up after three times, with a word to the teacher (%s)',
    async (victim, problem) => {
      killGit(99, victim);
      expect(await takeInOnly()).toMatchObject({ tree: '', problem });
    },
  );
});

describe('each kind of entry gives the same work', () => {
  const date = '2026-11-03T10:00:00Z';
  it.each<[string, (target: string) => void | Promise<void>]>([
    ['ada', (target) => writeFiles(target, work)],
    ['ada.zip', (target) => writeZip(target, work)],
    ['ada.tar.gz', (target) => writeTarGz(target, work)],
    ['ada.zip', (target) => writeTarGz(target, work)],
    ['ada.rar', (target) => writeZip(target, work)],
    ['ada.tar', (target) => writeTarGz(target, work)],
    ['ada.tgz', (target) => writeZip(target, work)],
    ['ada.tgz', (target) => writeTarGz(target, work)],
    [
      'ada.bundle',
      (target) => {
        makeRepository(join(root, 'repo'), work, date);
        git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', target, 'HEAD');
      },
    ],
    [
      'ada.bundle',
      (target) => {
        mkdirSync(join(root, 'repo'));
        git(join(root, 'repo'), date, 'init', '--quiet', '--object-format=sha256');
        makeRepository(join(root, 'repo'), work, date);
        git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', target, 'HEAD');
      },
    ],
    [
      'ada.git',
      (target) => {
        git(root, date, 'init', '--quiet', '--bare', '--object-format=sha256', target);
        git(root, date, 'init', '--quiet', '--object-format=sha256', join(root, 'repo'));
        makeRepository(join(root, 'repo'), work, date);
        // The HEAD of the server names a branch that nobody pushed.
        git(join(root, 'repo'), date, 'push', '--quiet', target, 'HEAD:week-1');
      },
    ],
    [
      'ada.git',
      (target) => {
        makeRepository(join(root, 'repo'), work, date);
        git(root, date, 'clone', '--quiet', '--bare', join(root, 'repo'), target);
      },
    ],
  ])('%s', async (name, make) => {
    await make(join(dir, name));
    const taken = await takeInOnly();
    expect(taken).toMatchObject({ id: 'ada', problem: null, remarks: [] });
    expect([...taken.files.keys()]).toEqual(paths);
    expect(readKept(taken, 'etcd/mvcc-store.ts')).toBe(work['etcd/mvcc-store.ts']);
  });

  it('the one archive in a folder, as Moodle packs them', async () => {
    mkdirSync(join(dir, 'ada'));
    await writeZip(join(dir, 'ada', 'my-cluster.zip'), work);
    expect([...(await takeInOnly()).files.keys()]).toEqual(paths);
  });

  it('equal work has one tree, whatever it came in', async () => {
    writeFiles(join(dir, 'ada'), work);
    await writeZip(join(dir, 'bob.zip'), work);
    const [ada, bob] = await Promise.all(
      findHandIns().map(({ attempts }) => takeIn(attempts[0]!, trees)),
    );
    expect(ada!.tree).toBe(bob!.tree);
    expect(readdirSync(trees)).toEqual([ada!.tree]);
  });
});

describe('archives in a submission', () => {
  it('are opened beside other files, several of them, and one in another', async () => {
    const taints = { 'taints-tolerations.ts': '1' };
    await writeZip(join(root, 'scheduler.zip'), taints);
    await writeZip(join(root, 'all.zip'), {
      'scheduler.zip': readFileSync(join(root, 'scheduler.zip')),
    });
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '2' });
    await writeTarGz(join(dir, 'ada', 'more.tgz'), { 'watch.ts': '3' });
    renameSync(join(root, 'all.zip'), join(dir, 'ada', 'all.zip'));
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual([
      'all.zip/scheduler.zip/taints-tolerations.ts',
      'etcd/lease.ts',
      'more.tgz/watch.ts',
    ]);
    expect(readdirSync(trees)).toEqual([taken.tree]);
  });

  it('that are not opened are named, with what to do', async () => {
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '1', 'work.7z': 'x', 'more.RAR': 'x' });
    const { leftOut, remarks } = await takeInOnly();
    expect([...leftOut].sort()).toEqual(['more.RAR', 'work.7z']);
    expect(remarks.join()).toContain('pack it as .zip');
  });

  it('do not spoil the rest when they are broken', async () => {
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '1', 'work.zip': 'PK broken' });
    expect(await takeInOnly()).toMatchObject({ problem: null, leftOut: ['work.zip'] });
  });

  it('made by programs for Windows may have backslashes for folders', async () => {
    await writeZip(join(dir, 'ada.zip'), { 'etcd/lease.ts': '1' });
    const archive = readFileSync(join(dir, 'ada.zip'));
    for (let at = archive.indexOf('etcd/'); at >= 0; at = archive.indexOf('etcd/'))
      archive.write('etcd\\', at);
    writeFileSync(join(dir, 'ada.zip'), archive);
    expect([...(await takeInOnly()).files.keys()]).toEqual(['etcd/lease.ts']);
  });
});

it('takes a single file, with any spelling of its ending', async () => {
  writeFiles(dir, { 'lease.TS.txt': '1' });
  expect([...(await takeInOnly()).files.keys()]).toEqual(['lease.ts']);
});

describe('the time of submission', () => {
  const commitMs = Date.parse('2026-11-03T10:00:00Z');

  it("is the commit's in a working copy, unless its files are newer", async () => {
    makeRepository(join(dir, 'ada'), work, '2026-11-03T10:00:00Z');
    writeFiles(join(dir, 'ada'), { 'etcd/helper.ts': '1;'.replace('\n', '\r\n') });
    expect((await takeInOnly()).time).toEqual({ ms: commitMs, source: 'commit' });
    writeFiles(join(dir, 'ada'), { 'etcd/helper.ts': '2;' });
    expect((await takeInOnly()).time).toMatchObject({ source: 'files' });
  });

  it.each(['2026-11-03 11:00:00.123456 CET\n', '2026-11-03T10:00:00.123Z', '20261103100000123'])(
    'is what nbgrader or Sakai wrote down: %j',
    async (text) => {
      writeFiles(dir, { 'ada/week1/lease.ts': '1', 'ada/week1/timestamp.txt': text });
      expect((await takeInOnly()).time).toEqual({ ms: commitMs + 123, source: 'platform' });
    },
  );

  it("is the commit's in a repository", async () => {
    makeRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'main');
    expect((await takeInOnly()).time).toEqual({ ms: commitMs, source: 'commit' });
  });

  it.each(['ada.zip', 'ada.tar.gz'])(
    'is that of the newest file in %s, not of its copy',
    async (name) => {
      const write = name.endsWith('zip') ? writeZip : writeTarGz;
      await write(join(dir, name), work, undefined, new Date(commitMs));
      expect((await takeInOnly()).time).toEqual({ ms: commitMs, source: 'archive' });
      utimesSync(join(dir, name), 1_000_000_000, 1_000_000_000);
      expect((await takeInOnly()).time, 'the clock that packed it was wrong').toEqual({
        ms: 1_000_000_000_000,
        source: 'archive',
      });
    },
  );

  it("is that of a folder's newest file that counts", async () => {
    writeFiles(join(dir, 'ada'), { ...work, 'notes.txt': '' });
    for (const path of paths) utimesSync(join(dir, 'ada', path), 1000, 1000);
    expect((await takeInOnly()).time).toEqual({ ms: 1_000_000, source: 'files' });
  });
});

describe('what is left out', () => {
  it('links in a folder are not followed, also not to a neighbour', async () => {
    writeFiles(join(root, 'secret'), work);
    mkdirSync(join(dir, 'ada'));
    symlinkSync(join(root, 'secret'), join(dir, 'ada', 'etcd'));
    symlinkSync('/etc/passwd', join(dir, 'ada', 'a.ts'));
    execFileSync('mkfifo', [join(dir, 'ada', 'b.ts')]);
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual([]);
    expect(taken.remarks).toHaveLength(3);
    expect([...taken.leftOut].sort()).toEqual(['a.ts', 'b.ts', 'etcd']);
  });

  it('a link as the only thing in a folder is not opened as an archive', async () => {
    await writeZip(join(root, 'secret.zip'), work);
    mkdirSync(join(dir, 'ada'));
    symlinkSync(join(root, 'secret.zip'), join(dir, 'ada', 'mine.zip'));
    expect((await takeInOnly()).files.size).toBe(0);
  });

  it('names that lead out of a tar archive, links and devices in it', async () => {
    await writeTarGz(
      join(dir, 'ada.tar.gz'),
      {
        ...work,
        '../out.ts': '',
        '/abs.ts': '',
        'a/../../b.ts': '',
        'c\\d.ts': '',
        'e\u0007.ts': '',
      },
      [
        { name: 'l.ts', type: 'symlink', linkname: '/etc/passwd' },
        { name: 'h.ts', type: 'link', linkname: '/etc/passwd' },
        { name: 'd.ts', type: 'character-device' },
        { name: 'f.ts', type: 'fifo' },
      ],
    );
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual(paths);
    expect(taken.remarks).toHaveLength(9);
    expect(taken.remarks.join()).not.toContain('\u0007');
    expect(existsSync(join(trees, 'out.ts'))).toBe(false);
  });

  it('links in a zip archive, and a name that leads out of it', async () => {
    await writeZip(join(dir, 'ada.zip'), { ...work, 'xx/yy.ts': '' }, { 'l.ts': '/etc/passwd' });
    const archive = readFileSync(join(dir, 'ada.zip'));
    // The library that writes archives refuses such a name.
    for (let at = archive.indexOf('xx/yy'); at >= 0; at = archive.indexOf('xx/yy'))
      archive.write('../yy', at);
    writeFileSync(join(dir, 'ada.zip'), archive);
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual(paths);
    expect(taken.remarks).toHaveLength(2);
  });

  it('links in a repository', async () => {
    const date = '2026-11-03T10:00:00Z';
    mkdirSync(join(root, 'repo'));
    symlinkSync('/etc/passwd', join(root, 'repo', 'l.ts'));
    makeRepository(join(root, 'repo'), work, date);
    git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'HEAD');
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual(paths);
    expect(taken.leftOut).toEqual(['l.ts']);
  });

  it('one of two names that a file system takes for the same', async () => {
    await writeTarGz(join(dir, 'ada.tar.gz'), {
      'etcd/a.ts': '1',
      'ETCD/A.ts': '2',
      'etcd/a.ts/b.ts': '3',
    });
    const taken = await takeInOnly();
    expect([...taken.files.keys()]).toEqual(['etcd/a.ts']);
    expect(taken.remarks).toHaveLength(2);
  });

  it('a file that is too large', async () => {
    writeFiles(join(dir, 'ada'), { ...work, 'big.ts': 'x'.repeat(intakeLimits.fileBytes + 1) });
    const taken = await takeInOnly();
    expect(taken.remarks).toEqual([
      `"big.ts" was left out: it's ${intakeLimits.fileBytes + 1} bytes, over the limit of ${intakeLimits.fileBytes}`,
    ]);
  });

  it('dependencies, hidden folders and what is not TypeScript, without a word', async () => {
    writeFiles(join(dir, 'ada'), {
      ...work,
      'node_modules/a/index.ts': '',
      '.course/types/kit.d.ts': '',
      'README.md': '',
      '.env': '',
    });
    expect([...(await takeInOnly()).files.keys()]).toEqual(paths);
  });
});

describe('what cannot be read', () => {
  const expectProblem = (name: string, problem: RegExp) =>
    takeInOnly().then((taken) => {
      expect(taken, name).toMatchObject({ tree: '', files: new Map() });
      expect(taken.problem).toMatch(problem);
    });

  it('a zip bomb', async () => {
    await writeZip(join(dir, 'ada.zip'), { 'a.ts': 'x'.repeat(80_000_000) });
    await expectProblem('bomb', /which exceeds the compression limit/);
  });

  it('a tar bomb', async () => {
    const path = join(dir, 'ada.tar.gz');
    await writeTarGz(path, { 'a.txt': 'x'.repeat(intakeLimits.unpackedBytes + 1024) });
    await expectProblem('bomb', /it's more than \d+ bytes unpacked/);
  });

  it.each([
    ['Rar!\x1a\x07\0', /a rar archive.*Unpack it/],
    ['7z\xbc\xaf\x27\x1c\0', /a 7z archive.*Unpack it/],
    ['%PDF-1.7\n', /a PDF document.*Ask for/],
    ['\n<!DOCTYPE html><title>Log in</title>', /a web page.*Download it again/],
    ['export const a = 1;', /it's text/],
    ['\0\0\0\0', /damaged or truncated/],
  ])('%j with the name of a zip', async (bytes, problem) => {
    writeFileSync(join(dir, 'ada.zip'), bytes, 'latin1');
    await expectProblem('ada', problem);
  });

  it.each(['ada.zip', 'ada.tar.gz', 'ada.bundle'])(
    '%s that broke off, or is empty',
    async (name) => {
      const path = join(dir, name);
      if (name.endsWith('zip')) await writeZip(path, work);
      else if (name.endsWith('gz')) await writeTarGz(path, work);
      else {
        makeRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
        git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', path, 'HEAD');
      }
      truncateSync(path, 100);
      await expectProblem('cut', /damaged or truncated.*Download it again|git can't read it/);
      truncateSync(path, 0);
      await expectProblem('empty', /it's empty/);
    },
  );

  it('a file that is none of it', async () => {
    writeFileSync(join(dir, 'notes.docx'), 'x');
    await expectProblem('docx', /isn't a folder, a TypeScript file/);
  });

  it('too many files', async () => {
    const many = Object.fromEntries(
      Array.from({ length: intakeLimits.entries + 1 }, (_, i) => [`${i}.txt`, '']),
    );
    await writeTarGz(join(dir, 'ada.tar.gz'), many);
    await expectProblem('many', /more than 20000 files/);
  });

  it('a repository whose objects lie elsewhere, or with nothing in it', async () => {
    const repo = join(dir, 'ada.git');
    git(root, '', 'init', '--quiet', '--bare', repo);
    await expectProblem('unborn', /its HEAD doesn't point to a commit/);
    makeRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    rmSync(repo, { recursive: true });
    git(root, '', 'clone', '--quiet', '--bare', '--shared', join(root, 'repo'), repo);
    await expectProblem('alternates', /objects are stored in another repository/);
  });

  it('a configuration in a repository names a program: it is never run', async () => {
    const repo = join(dir, 'ada.git');
    makeRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(root, '', 'clone', '--quiet', '--bare', join(root, 'repo'), repo);
    const mark = join(root, 'ran');
    writeFileSync(
      join(repo, 'config'),
      `[core]\n\tbare = true\n\tpager = touch ${mark}\n\tfsmonitor = touch ${mark}\n[log]\n\tshowSignature = true\n[gpg]\n\tprogram = touch ${mark}\n`,
    );
    expect((await takeInOnly()).files.size).toBe(2);
    expect(existsSync(mark)).toBe(false);
  });
});
