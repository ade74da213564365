import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  catalog,
  clone,
  commit,
  committedOn,
  day,
  dir,
  edit,
  enroll,
  file,
  gitOnDay,
  readAll,
  repo,
  root,
  setUpRepository,
  zip,
} from '../../testing/student-repository.ts';
import {
  createRepository,
  git,
  writeFiles,
  writeTarGz,
  writeZip,
} from '../../testing/write-archives.ts';
import { CommitHistory } from '../../uploads/unpacking/commit-history.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import { FileCollector } from '../../uploads/unpacking/file-collector.ts';
import { intakeLimits } from '../../uploads/unpacking/intake-limits.ts';
import { readGit } from '../../uploads/unpacking/readers/read-git.ts';

setUpRepository();

const layouts: Record<string, () => unknown> = {
  'a clone': () => clone(),
  'a clone without a checkout': () => clone('ada', '--no-checkout'),
  'a clone with a detached HEAD and no branch': () => {
    clone();
    for (const command of ['switch --detach', 'branch -D main', 'remote remove origin'])
      git(join(dir, 'ada'), '', ...command.split(' '));
  },
  'a sparse clone with a sparse index': () => {
    clone();
    git(join(dir, 'ada'), '', 'sparse-checkout', 'set', '--sparse-index', 'start');
  },
  'a clone with a split index': () => {
    clone();
    git(join(dir, 'ada'), '', 'update-index', '--split-index');
  },
  'a SHA-256 repository': () => {
    git(dir, '', 'init', '--object-format=sha256', '--initial-branch=main', 'ada');
    const input = execFileSync('git', ['-C', repo, 'fast-export', 'main']);
    execFileSync('git', ['-C', join(dir, 'ada'), 'fast-import', '--quiet'], { input });
    git(join(dir, 'ada'), '', 'reset', '--hard');
  },
  'a linked worktree': () => {
    gitOnDay(1, 'worktree', 'add', '--detach', join(dir, 'ada'));
    gitOnDay(1, 'reset', '--hard', 'HEAD~3');
  },
  "a submodule of the teacher's repository": () => {
    git(dir, '', 'init');
    git(dir, '', '-c', 'protocol.file.allow=always', 'submodule', 'add', repo, 'ada');
  },
  "a submodule of the student's repository": () => {
    git(dir, '', 'init', 'ada');
    git(join(dir, 'ada'), '', '-c', 'protocol.file.allow=always', 'submodule', 'add', repo, 'k8s');
    git(join(dir, 'ada'), day(2).toISOString(), 'commit', '--message=work');
  },
  'a clone inside another repository': () => {
    createRepository(join(dir, 'ada'), { 'README.md': 'Hello' }, day(2).toISOString());
    clone('ada/course');
  },
  'a clone with a replace ref and a graft': () => {
    clone();
    git(join(dir, 'ada'), '', 'replace', 'HEAD~1', 'HEAD~2');
    const head = readFileSync(join(repo, '.git/refs/heads/main'), 'utf8');
    writeFiles(dir, { 'ada/.git/info/grafts': head });
  },
  'a clone next to other files': () => {
    clone('ada/work/course');
    writeFiles(dir, { 'ada/README.md': 'Hello' });
  },
  'a bare repository': () => clone('ada.git', '--bare'),
  'a bundle': () => gitOnDay(1, 'bundle', 'create', join(dir, 'ada.bundle'), 'main'),
  'a zipped working copy': () => zip(readAll(repo, 'course/')),
  'a zipped working copy with packed objects': () => {
    gitOnDay(1, 'gc', '--aggressive');
    return zip(readAll(repo, ''));
  },
  'a zipped bare repository': () => {
    gitOnDay(1, 'clone', '--bare', repo, join(root, 'bare'));
    return zip({ ...readAll(join(root, 'bare'), 'course.git/'), 'README.md': Buffer.from('Hi') });
  },
  'a zipped bundle': () => {
    gitOnDay(1, 'bundle', 'create', join(root, 'work.bundle'), 'main');
    return zip({ 'work.bundle': readFileSync(join(root, 'work.bundle')) });
  },
  'a working copy in a tar archive': () =>
    writeTarGz(join(dir, 'ada.tar.gz'), readAll(repo, './'), [], day(19)),
};

it.each(Object.keys(layouts))('dates %s by the last change to a graded file', async (layout) => {
  commit(8, { [file]: 'draft;' });
  commit(12, { [file]: 'solved;' });
  commit(15, { 'README.md': 'Hello', 'etcd/watch.ts': 'nextWeek;' });
  await layouts[layout]!();
  expect(await enroll()).toMatchObject({
    ...committedOn(12),
    attempts: 2,
    detail: expect.stringMatching(/^commit \w{7}, which changed .*start\/warm-up\.ts$/),
  });
});

describe('work that was committed on time stays on time', () => {
  beforeEach(() => commit(9, { [file]: 'solved;' }));
  const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;

  it.each<[string, () => void]>([
    [
      'the workspace moves into a subfolder',
      () => {
        mkdirSync(join(repo, 'course'));
        gitOnDay(15, 'mv', 'start', 'course/start');
        commit(15);
      },
    ],
    [
      'a late change is reverted',
      () => {
        commit(14, { [file]: 'changed;' });
        gitOnDay(15, 'revert', '--no-edit', 'HEAD');
      },
    ],
    ['only comments and formatting change', () => commit(15, { [file]: '// Done\r\n(solved)' })],
    ["another exercise's stub is added", () => commit(15, { 'etcd/lease.ts': stub })],
  ])('when %s', async (_, change) => {
    change();
    clone();
    expect(await enroll()).toMatchObject(committedOn(9));
  });

  it.each(['--no-ff', '--squash'])('when its branch is merged late with %s', async (mergeFlag) => {
    gitOnDay(10, 'switch', '--create', 'solution');
    commit(10, { [file]: 'improved;' });
    gitOnDay(14, 'switch', 'main');
    commit(14, { 'README.md': 'Hello' });
    gitOnDay(15, 'merge', mergeFlag, '--no-commit', 'solution');
    commit(15);
    clone();
    expect(await enroll()).toMatchObject(committedOn(10));
  });

  it('when its pull request gets new comments and is merged late', async () => {
    gitOnDay(10, 'switch', '--create', 'solution');
    commit(10, { [file]: 'improved;' });
    commit(14, { [file]: 'improved; // Done' });
    gitOnDay(15, 'switch', 'main');
    gitOnDay(15, 'merge', '--no-ff', '--no-edit', 'solution');
    clone();
    expect(await enroll()).toMatchObject(committedOn(10));
  });

  it('when an archive has uncommitted comments', async () => {
    await zip({ ...readAll(repo, ''), [file]: Buffer.from('solved; // Done') });
    expect(await enroll()).toMatchObject(committedOn(9));
  });

  it('when an ungraded file has uncommitted changes', async () => {
    clone();
    edit(15, 'ada/etcd/watch.ts');
    expect(await enroll()).toMatchObject(committedOn(9));
  });

  it('when the checkout has Windows line endings', async () => {
    commit(10, { [file]: 'one;\ntwo;\n' });
    commit(15, { 'README.md': 'Hello' });
    clone('ada', '--config=core.autocrlf=true');
    expect(await enroll()).toMatchObject(committedOn(10));
  });

  it('when another branch is damaged', async () => {
    commit(15, { 'README.md': 'Hello' });
    clone();
    writeFiles(dir, { 'ada/.git/refs/heads/lost': `${'1'.repeat(40)}\n` });
    expect(await enroll()).toMatchObject(committedOn(9));
  });
});

it("doesn't make an exercise late because another one is", async () => {
  commit(9, { [file]: 'solved;' });
  commit(13, { 'etcd/lease.ts': 'solved too;' });
  commit(15, { 'README.md': 'Hello' });
  clone();
  expect(await enroll()).toMatchObject(committedOn(9));
});

it('counts files that are imported at run time, but not other imports', async () => {
  commit(9, {
    [file]: "import { a } from './a.js';\nimport type { T } from './types';\n// import './old';",
    'start/a.ts': "export * from '../shared';",
  });
  commit(12, { 'shared/index.ts': 'export const a = 1;' });
  commit(15, { 'start/types.ts': 'export type T = 1;', 'start/old.ts': 'old;' });
  clone();
  expect(await enroll()).toMatchObject({
    ...committedOn(12),
    detail: expect.stringContaining('shared/index.ts'),
  });
});

it('counts an imported file even if it exports the same names as the exercise', async () => {
  commit(9, { [file]: "export { chooseNode } from './impl.js';" });
  commit(12, { 'start/impl.ts': 'export function chooseNode() {}' });
  clone();
  expect(await enroll()).toMatchObject(committedOn(12));
});

it('counts a change made in a merge commit', async () => {
  gitOnDay(9, 'switch', '--create', 'solution');
  commit(9, { [file]: 'solved;' });
  gitOnDay(9, 'switch', 'main');
  gitOnDay(13, 'merge', '--no-ff', '--no-commit', 'solution');
  commit(13, { [file]: 'improved;' });
  clone();
  expect(await enroll()).toMatchObject(committedOn(13));
});

it('dates an amended commit by when it was amended, and reports the author date', async () => {
  commit(9, { [file]: 'solved;' });
  writeFiles(repo, { [file]: 'improved;' });
  gitOnDay(13, 'commit', '--all', '--amend', '--no-edit');
  clone();
  expect(await enroll()).toMatchObject({
    ...committedOn(13),
    detail: expect.stringContaining('authored 2020-11-09'),
  });
});

it('dates an archive in a repository by its own commit', async () => {
  await writeZip(join(repo, 'hand-in.zip'), { [file]: 'solved;' }, {}, day(2));
  commit(12);
  commit(15, { 'README.md': 'Hello' });
  clone();
  expect(await enroll()).toMatchObject(committedOn(12));
});

describe('a graded file with uncommitted changes', () => {
  it('has no known time in a folder, because the folder may be a copy', async () => {
    commit(9, { [file]: 'solved;' });
    clone();
    edit(15, `ada/${file}`);
    expect(await enroll()).toMatchObject({ ms: null, percentOff: 0 });
  });

  it('is at least as late as its last commit', async () => {
    commit(12, { [file]: 'solved;' });
    clone();
    edit(15, `ada/${file}`);
    expect(await enroll()).toMatchObject(committedOn(12));
  });

  it('uses its modification time in an archive', async () => {
    commit(9, { [file]: 'solved;' });
    await zip({ ...readAll(repo, ''), [file]: Buffer.from('edited;') });
    expect(await enroll()).toMatchObject({ source: 'archive', percentOff: 90 });
  });
});

describe('an incomplete history', () => {
  const onHold = { held: true, questions: [expect.stringMatching(/shallow, damaged or too long/)] };
  beforeEach(() => {
    commit(9, { [file]: 'solved;' });
    commit(10, { 'README.md': 'Hello' });
    commit(15, { 'README.md': 'Hello again' });
  });

  it('puts the grade of a shallow clone on hold until the history is fetched', async () => {
    clone('ada', '--depth=1');
    expect(await enroll()).toMatchObject(onHold);
    git(join(dir, 'ada'), '', 'fetch', '--unshallow');
    expect(await enroll()).toMatchObject({ ...committedOn(9), held: false });
  });

  it('puts the grade of a bundle made from a shallow clone on hold', async () => {
    clone('../shallow', '--depth=1');
    git(join(root, 'shallow'), '', 'bundle', 'create', join(dir, 'ada.bundle'), 'main');
    expect(await enroll()).toMatchObject(onHold);
  });

  it('is enough if it reaches back to the deadline', async () => {
    clone('ada', '--depth=2');
    expect(await enroll()).toMatchObject(committedOn(10));
  });

  it('is enough if it includes the late change', async () => {
    commit(16, { [file]: 'improved;' });
    clone('ada', '--depth=2');
    expect(await enroll()).toMatchObject(committedOn(16));
  });

  it.each(['HEAD~1', 'HEAD~2^{tree}'])(
    'puts the grade on hold if the object %s is missing',
    async (name) => {
      const id = execFileSync('git', ['-C', repo, 'rev-parse', name], { encoding: 'utf8' }).trim();
      rmSync(join(repo, '.git/objects', id.slice(0, 2), id.slice(2)));
      await zip(readAll(repo, ''));
      expect(await enroll()).toMatchObject(onHold);
    },
  );

  it('puts the grade on hold if the change is thousands of commits back', async () => {
    const empty = `commit refs/heads/main\ncommitter a <a@example.org> ${day(16).getTime() / 1000} +0000\ndata 0\n`;
    const input = `${empty}from refs/heads/main^0\n${empty.repeat(2500)}`;
    execFileSync('git', ['-C', repo, 'fast-import', '--quiet'], { input });
    clone();
    expect(await enroll()).toMatchObject(onHold);
  });
});

it('handles a tree with a billion paths in the history', async () => {
  commit(9, { [file]: 'solved;' });
  const write = (input: string, ...args: string[]) =>
    execFileSync('git', ['-C', repo, ...args], { input, encoding: 'utf8' }).trim();
  let tree = write('', 'rev-parse', 'HEAD^{tree}');
  for (let level = 0; level < 9; level += 1)
    tree = write(
      [...'0123456789'].map((name) => `040000 tree ${tree}\t${name}\n`).join(''),
      'mktree',
    );
  const person = `a <a@example.org> ${day(14).getTime() / 1000} +0000`;
  const bomb = `tree ${tree}\nparent ${write('', 'rev-parse', 'HEAD')}\nauthor ${person}\ncommitter ${person}\n\n`;
  gitOnDay(14, 'reset', '--soft', write(bomb, 'hash-object', '-w', '-t', 'commit', '--stdin'));
  const id = write('', 'write-tree');
  const after = bomb
    .replace(tree, id)
    .replace(/parent \w+/, `parent ${write('', 'rev-parse', 'HEAD')}`);
  gitOnDay(14, 'reset', '--soft', write(after, 'hash-object', '-w', '-t', 'commit', '--stdin'));
  await zip(readAll(repo, ''));
  expect(await enroll()).toMatchObject(committedOn(9));
});

it("doesn't silently ignore a zipped bare repository next to other work", async () => {
  commit(9, { [file]: 'solved;' });
  await zip({ ...readAll(join(repo, '.git'), 'course.git/'), 'lease.ts': Buffer.from('solved;') });
  expect(await enroll()).toMatchObject({ status: 'not-gradable' });
});

it('ignores the config and unsafe paths in a zipped repository', async () => {
  commit(9, { [file]: 'solved;' });
  const markerFile = join(root, 'ran');
  const config = `[core]\n\tpager = touch '${markerFile}'\n\tfsmonitor = touch '${markerFile}'\n`;
  await writeTarGz(
    join(dir, 'ada.tar.gz'),
    {
      ...readAll(repo, ''),
      '.git/config': config,
      '.git/objects/info/alternates': root,
      [`.git/objects/../../${relative(tmpdir(), markerFile)}`]: 'x',
      [`.git/refs/../../${relative(tmpdir(), markerFile)}`]: 'x',
    },
    [],
    day(19),
  );
  expect(await enroll()).toMatchObject(committedOn(9));
  expect(existsSync(markerFile)).toBe(false);
});

it('keeps only the solutions, and only of the commits that may change them', async () => {
  const solution = {
    'dist/größe.ts': "import './b';",
    'dist/b.ts': 'b;',
    [file]: "import '../dist/größe';",
  };
  commit(9, { ...solution, 'vendor/a.ts': 'a;', 'node_modules/a/a.ts': 'a;' });
  commit(12, { 'vendor/a.ts': 'changed;', 'node_modules/b/b.ts': 'b;' });
  commit(13, { 'dist/b.ts': 'changed;' });
  const history = new CommitHistory(day(10).getTime(), catalog, catalog);
  await readGit(join(repo, '.git'), 'repository', new FileCollector('', undefined, history));
  const versions = history
    .find([file])!
    .snapshots.map(({ files }) =>
      Object.fromEntries(files.map(({ path, content }) => [path, content.toString()])),
    );
  expect(versions).toEqual([solution, { ...solution, 'dist/b.ts': 'changed;' }]);
});

it.each(['d.ts', 'ts'])(
  'finds the on-time version behind hundreds of .%s files',
  async (extension) => {
    const others = Array.from({ length: intakeLimits.files }, (_, n) => [
      `data/${n}.${extension}`,
      '',
    ]);
    commit(9, { ...Object.fromEntries(others), [file]: 'solved;' });
    commit(12, { [file]: 'solved; // Done' });
    clone('ada.git', '--bare');
    expect(await enroll()).toMatchObject(committedOn(9));
  },
);
