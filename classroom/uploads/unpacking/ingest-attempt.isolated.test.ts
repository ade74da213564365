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
  createRepository,
  type Files,
  git,
  writeFiles,
  writeTarGz,
  writeZip,
} from '../../testing/write-archives.ts';
import { labelEntries } from './downloads/label-entries.ts';
import { readSubmissionsDir } from './entry.ts';
import { type AttemptContents, ingestAttempt } from './ingest-attempt.ts';
import { intakeLimits } from './intake-limits.ts';
import { groupSubmissions } from './submission.ts';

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

function findSubmissions() {
  return groupSubmissions(labelEntries(readSubmissionsDir(dir).entries, { dir, timeZone: null }));
}

/** Ingests the only attempt in the submissions directory. */
async function ingestOnlyAttempt(): Promise<AttemptContents & { id: string }> {
  const submissions = findSubmissions();
  expect(submissions.map(({ attempts }) => attempts.length)).toEqual([1]);
  const { owners, attempts } = submissions[0]!;
  return { id: owners[0]!.ids[0]!, ...(await ingestAttempt(attempts[0]!, trees)) };
}

function readStoredFile({ tree }: AttemptContents, path: string): string {
  return readFileSync(join(trees, tree, path), 'utf8');
}

describe('when git is killed', () => {
  const { PATH } = process.env;
  afterEach(() => {
    process.env.PATH = PATH;
  });

  /**
   * Makes the first `times` git calls die from a signal, either in git itself or in the helper that
   * it starts to unpack a bundle.
   */
  function killGit(times: number, victim: 'git' | 'its helper'): void {
    const bin = join(root, 'bin');
    const helpers = join(root, 'helpers');
    const calls = join(root, 'calls');
    for (const folder of [bin, helpers]) mkdirSync(folder);
    const killSelf = 'kill -9 $$';
    writeFileSync(join(helpers, 'git'), `#!/bin/sh\n${killSelf}\n`, { mode: 0o755 });
    const script = `#!/bin/sh
case "$*" in ${victim === 'git' ? '*' : '*unbundle*'}) echo >> '${calls}' ;; esac
if [ "$(cat '${calls}' 2>/dev/null | wc -l)" -le ${times} ]; then
  ${victim === 'git' ? killSelf : `export GIT_EXEC_PATH='${helpers}'`}
fi
PATH='${PATH}' exec git "$@"
`;
    writeFileSync(join(bin, 'git'), script, { mode: 0o755 });
    process.env.PATH = `${bin}:${PATH}`;
  }

  beforeEach(() => {
    createRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'HEAD');
  });

  it.each(['git', 'its helper'] as const)('retries the submission (%s)', async (victim) => {
    killGit(2, victim);
    expect(await ingestOnlyAttempt()).toMatchObject({ problem: null });
  });

  it.each([
    ['git', 'git was killed by SIGKILL'],
    ['its helper', 'git reported: error: index-pack died of signal 9'],
  ] as const)('gives up after three tries and reports the cause (%s)', async (victim, problem) => {
    killGit(99, victim);
    expect(await ingestOnlyAttempt()).toMatchObject({ tree: '', problem });
  });
});

describe('every kind of entry yields the same files', () => {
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
        createRepository(join(root, 'repo'), work, date);
        git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', target, 'HEAD');
      },
    ],
    [
      'ada.bundle',
      (target) => {
        mkdirSync(join(root, 'repo'));
        git(join(root, 'repo'), date, 'init', '--quiet', '--object-format=sha256');
        createRepository(join(root, 'repo'), work, date);
        git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', target, 'HEAD');
      },
    ],
    [
      'ada.git',
      (target) => {
        git(root, date, 'init', '--quiet', '--bare', '--object-format=sha256', target);
        git(root, date, 'init', '--quiet', '--object-format=sha256', join(root, 'repo'));
        createRepository(join(root, 'repo'), work, date);
        // The server's HEAD points to a branch that was never pushed.
        git(join(root, 'repo'), date, 'push', '--quiet', target, 'HEAD:week-1');
      },
    ],
    [
      'ada.git',
      (target) => {
        createRepository(join(root, 'repo'), work, date);
        git(root, date, 'clone', '--quiet', '--bare', join(root, 'repo'), target);
      },
    ],
  ])('%s', async (name, create) => {
    await create(join(dir, name));
    const contents = await ingestOnlyAttempt();
    expect(contents).toMatchObject({ id: 'ada', problem: null, remarks: [] });
    expect([...contents.files.keys()]).toEqual(paths);
    expect(readStoredFile(contents, 'etcd/mvcc-store.ts')).toBe(work['etcd/mvcc-store.ts']);
  });

  it('a single archive in a folder, as Moodle packs it', async () => {
    mkdirSync(join(dir, 'ada'));
    await writeZip(join(dir, 'ada', 'my-cluster.zip'), work);
    expect([...(await ingestOnlyAttempt()).files.keys()]).toEqual(paths);
  });

  it('identical files are stored once, regardless of the container', async () => {
    writeFiles(join(dir, 'ada'), work);
    await writeZip(join(dir, 'bob.zip'), work);
    const [ada, bob] = await Promise.all(
      findSubmissions().map(({ attempts }) => ingestAttempt(attempts[0]!, trees)),
    );
    expect(ada!.tree).toBe(bob!.tree);
    expect(readdirSync(trees)).toEqual([ada!.tree]);
  });
});

describe('archives inside a submission', () => {
  it("are opened, even if there are several, they're nested, or they're next to other files", async () => {
    const taints = { 'taints-tolerations.ts': '1' };
    await writeZip(join(root, 'scheduler.zip'), taints);
    await writeZip(join(root, 'all.zip'), {
      'scheduler.zip': readFileSync(join(root, 'scheduler.zip')),
    });
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '2' });
    await writeTarGz(join(dir, 'ada', 'more.tgz'), { 'watch.ts': '3' });
    renameSync(join(root, 'all.zip'), join(dir, 'ada', 'all.zip'));
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual([
      'all.zip/scheduler.zip/taints-tolerations.ts',
      'etcd/lease.ts',
      'more.tgz/watch.ts',
    ]);
    expect(readdirSync(trees)).toEqual([contents.tree]);
  });

  it('are reported with advice if the format is unsupported', async () => {
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '1', 'work.7z': 'x', 'more.RAR': 'x' });
    const { skippedFiles, remarks } = await ingestOnlyAttempt();
    expect([...skippedFiles].sort()).toEqual(['more.RAR', 'work.7z']);
    expect(remarks.join()).toContain('pack it as .zip');
  });

  it("don't affect the other files if they're corrupt", async () => {
    writeFiles(join(dir, 'ada'), { 'etcd/lease.ts': '1', 'work.zip': 'PK broken' });
    expect(await ingestOnlyAttempt()).toMatchObject({ problem: null, skippedFiles: ['work.zip'] });
  });

  it('may use backslashes as separators, as some Windows tools do', async () => {
    await writeZip(join(dir, 'ada.zip'), { 'etcd/lease.ts': '1' });
    const archive = readFileSync(join(dir, 'ada.zip'));
    for (let offset = archive.indexOf('etcd/'); offset >= 0; offset = archive.indexOf('etcd/'))
      archive.write('etcd\\', offset);
    writeFileSync(join(dir, 'ada.zip'), archive);
    expect([...(await ingestOnlyAttempt()).files.keys()]).toEqual(['etcd/lease.ts']);
  });
});

it('accepts a single file with any spelling of its extension', async () => {
  writeFiles(dir, { 'lease.TS.txt': '1' });
  expect([...(await ingestOnlyAttempt()).files.keys()]).toEqual(['lease.ts']);
});

describe('the submission time', () => {
  const commitMs = Date.parse('2026-11-03T10:00:00Z');

  it('is the commit time in a working copy, unless files were modified', async () => {
    const committed = { ...work, 'etcd/helper.ts': '1;\n' };
    createRepository(join(dir, 'ada'), committed, '2026-11-03T10:00:00Z');
    // Git on Windows may check files out with CRLF, which isn't a modification.
    writeFiles(join(dir, 'ada'), { 'etcd/helper.ts': '1;\r\n' });
    expect((await ingestOnlyAttempt()).time).toEqual({ ms: commitMs, source: 'commit' });
    writeFiles(join(dir, 'ada'), { 'etcd/helper.ts': '2;' });
    expect((await ingestOnlyAttempt()).time).toMatchObject({ source: 'files' });
  });

  it.each(['2026-11-03 11:00:00.123456 CET\n', '2026-11-03T10:00:00.123Z', '20261103100000123'])(
    'is the timestamp recorded by nbgrader or Sakai: %j',
    async (text) => {
      writeFiles(dir, { 'ada/week1/lease.ts': '1', 'ada/week1/timestamp.txt': text });
      expect((await ingestOnlyAttempt()).time).toEqual({ ms: commitMs + 123, source: 'platform' });
    },
  );

  it('is the commit time in a repository', async () => {
    createRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'main');
    expect((await ingestOnlyAttempt()).time).toEqual({ ms: commitMs, source: 'commit' });
  });

  it.each(['ada.zip', 'ada.tar.gz'])(
    "is the time of the newest file in %s, not of the archive's copy",
    async (name) => {
      const write = name.endsWith('zip') ? writeZip : writeTarGz;
      await write(join(dir, name), work, undefined, new Date(commitMs));
      expect((await ingestOnlyAttempt()).time).toEqual({ ms: commitMs, source: 'archive' });
      utimesSync(join(dir, name), 1_000_000_000, 1_000_000_000);
      expect((await ingestOnlyAttempt()).time, 'the clock was wrong when it was packed').toEqual({
        ms: 1_000_000_000_000,
        source: 'archive',
      });
    },
  );

  it('is the time of the newest stored file in a folder', async () => {
    writeFiles(join(dir, 'ada'), { ...work, 'notes.txt': '' });
    for (const path of paths) utimesSync(join(dir, 'ada', path), 1000, 1000);
    expect((await ingestOnlyAttempt()).time).toEqual({ ms: 1_000_000, source: 'files' });
  });
});

describe('intake skips', () => {
  it('symlinks in a folder, even to a neighboring directory', async () => {
    writeFiles(join(root, 'secret'), work);
    mkdirSync(join(dir, 'ada'));
    symlinkSync(join(root, 'secret'), join(dir, 'ada', 'etcd'));
    symlinkSync('/etc/passwd', join(dir, 'ada', 'a.ts'));
    execFileSync('mkfifo', [join(dir, 'ada', 'b.ts')]);
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual([]);
    expect(contents.remarks).toHaveLength(3);
    expect([...contents.skippedFiles].sort()).toEqual(['a.ts', 'b.ts', 'etcd']);
  });

  it("a symlink to an archive, even if it's the only item in a folder", async () => {
    await writeZip(join(root, 'secret.zip'), work);
    mkdirSync(join(dir, 'ada'));
    symlinkSync(join(root, 'secret.zip'), join(dir, 'ada', 'mine.zip'));
    expect((await ingestOnlyAttempt()).files.size).toBe(0);
  });

  it('links, devices and escaping paths in a tar archive', async () => {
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
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual(paths);
    expect(contents.remarks).toHaveLength(9);
    expect(contents.remarks.join()).not.toContain('\u0007');
    expect(existsSync(join(trees, 'out.ts'))).toBe(false);
  });

  it('links and escaping paths in a zip archive', async () => {
    await writeZip(join(dir, 'ada.zip'), { ...work, 'xx/yy.ts': '' }, { 'l.ts': '/etc/passwd' });
    const archive = readFileSync(join(dir, 'ada.zip'));
    // The zip library won't write such a name, so patch the bytes.
    for (let offset = archive.indexOf('xx/yy'); offset >= 0; offset = archive.indexOf('xx/yy'))
      archive.write('../yy', offset);
    writeFileSync(join(dir, 'ada.zip'), archive);
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual(paths);
    expect(contents.remarks).toHaveLength(2);
  });

  it('links in a repository', async () => {
    const date = '2026-11-03T10:00:00Z';
    mkdirSync(join(root, 'repo'));
    symlinkSync('/etc/passwd', join(root, 'repo', 'l.ts'));
    createRepository(join(root, 'repo'), work, date);
    git(join(root, 'repo'), date, 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'HEAD');
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual(paths);
    expect(contents.skippedFiles).toEqual(['l.ts']);
  });

  it('paths that collide on a case-insensitive file system', async () => {
    await writeTarGz(join(dir, 'ada.tar.gz'), {
      'etcd/a.ts': '1',
      'ETCD/A.ts': '2',
      'etcd/a.ts/b.ts': '3',
    });
    const contents = await ingestOnlyAttempt();
    expect([...contents.files.keys()]).toEqual(['etcd/a.ts']);
    expect(contents.remarks).toHaveLength(2);
  });

  it('a second file in a repository that would be stored under the same name', async () => {
    createRepository(join(root, 'repo'), { 'a.ts': '1', 'a.ts.txt': '2' }, '2026-11-03T10:00:00Z');
    git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', join(dir, 'ada.bundle'), 'HEAD');
    const contents = await ingestOnlyAttempt();
    expect(readStoredFile(contents, 'a.ts')).toBe('1');
    expect(contents.remarks).toEqual(['"a.ts" was left out: "a.ts" has the same name']);
  });

  it('a file that is too large', async () => {
    writeFiles(join(dir, 'ada'), { ...work, 'big.ts': 'x'.repeat(intakeLimits.fileBytes + 1) });
    const contents = await ingestOnlyAttempt();
    expect(contents.remarks).toEqual([
      `"big.ts" was left out: it's ${intakeLimits.fileBytes + 1} bytes, over the limit of ${intakeLimits.fileBytes}`,
    ]);
  });

  it('dependencies, hidden folders and non-TypeScript files, silently', async () => {
    writeFiles(join(dir, 'ada'), {
      ...work,
      'node_modules/a/index.ts': '',
      '.course/types/kit.d.ts': '',
      'README.md': '',
      '.env': '',
    });
    expect([...(await ingestOnlyAttempt()).files.keys()]).toEqual(paths);
  });
});

describe('an unreadable or unsafe submission', () => {
  const expectProblem = (name: string, problem: RegExp) =>
    ingestOnlyAttempt().then((contents) => {
      expect(contents, name).toMatchObject({ tree: '', files: new Map() });
      expect(contents.problem).toMatch(problem);
    });

  it('rejects a zip bomb', async () => {
    await writeZip(join(dir, 'ada.zip'), { 'a.ts': 'x'.repeat(80_000_000) });
    await expectProblem('bomb', /which exceeds the compression limit/);
  });

  it('rejects a tar bomb', async () => {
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
  ])('rejects a .zip file that contains %j', async (bytes, problem) => {
    writeFileSync(join(dir, 'ada.zip'), bytes, 'latin1');
    await expectProblem('ada', problem);
  });

  it.each(['ada.zip', 'ada.tar.gz', 'ada.bundle'])(
    'rejects a truncated or empty %s',
    async (name) => {
      const path = join(dir, name);
      if (name.endsWith('zip')) await writeZip(path, work);
      else if (name.endsWith('gz')) await writeTarGz(path, work);
      else {
        createRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
        git(join(root, 'repo'), '', 'bundle', 'create', '--quiet', path, 'HEAD');
      }
      truncateSync(path, 100);
      await expectProblem('cut', /damaged or truncated.*Download it again|git can't read it/);
      truncateSync(path, 0);
      await expectProblem('empty', /it's empty/);
    },
  );

  it('rejects an unsupported file type', async () => {
    writeFileSync(join(dir, 'notes.docx'), 'x');
    await expectProblem('docx', /isn't a folder, a TypeScript file/);
  });

  it('rejects too many files', async () => {
    const many = Object.fromEntries(
      Array.from({ length: intakeLimits.entries + 1 }, (_, i) => [`${i}.txt`, '']),
    );
    await writeTarGz(join(dir, 'ada.tar.gz'), many);
    await expectProblem('many', /more than 20000 files/);
  });

  it('rejects a repository that is empty or uses alternates', async () => {
    const repo = join(dir, 'ada.git');
    git(root, '', 'init', '--quiet', '--bare', repo);
    await expectProblem('unborn', /its HEAD doesn't point to a commit/);
    createRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    rmSync(repo, { recursive: true });
    git(root, '', 'clone', '--quiet', '--bare', '--shared', join(root, 'repo'), repo);
    await expectProblem('alternates', /objects are stored in another repository/);
  });

  it("never runs a program named in a repository's config", async () => {
    const repo = join(dir, 'ada.git');
    createRepository(join(root, 'repo'), work, '2026-11-03T10:00:00Z');
    git(root, '', 'clone', '--quiet', '--bare', join(root, 'repo'), repo);
    const markerFile = join(root, 'ran');
    writeFileSync(
      join(repo, 'config'),
      `[core]\n\tbare = true\n\tpager = touch ${markerFile}\n\tfsmonitor = touch ${markerFile}\n[log]\n\tshowSignature = true\n[gpg]\n\tprogram = touch ${markerFile}\n`,
    );
    expect((await ingestOnlyAttempt()).files.size).toBe(2);
    expect(existsSync(markerFile)).toBe(false);
  });
});
