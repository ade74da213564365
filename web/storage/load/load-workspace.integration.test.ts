import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync, zipSync } from 'fflate';
import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../../grader/index.ts';
import {
  courseContents,
  createWorkspace,
  findWorkspace,
  markLessonRead,
  openProgress,
  type Workspace,
} from '../../../learner/index.ts';
import { zipWorkspace } from '../download.ts';
import { serializeHiddenFiles } from '../hidden-files.ts';
import { readWorkspace, writeWorkspace } from '../workspace-files.ts';
import { type LoadedWorkspace, loadWorkspace } from './load-workspace.ts';
import { listFolder, listZip } from './sources.ts';

type Entries = Record<string, string | Uint8Array>;

const scratch = mkdtempSync(join(tmpdir(), 'course-load-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const warmUp = 'start/warm-up.ts';
const code = '// 我的\nexport {};\n';
const saved = createSavedWorkspace();
const intact = { files: new Map(Object.entries(saved)), progress: 'current', skipped: [] };

/** Uses the installed course, so these tests fail if its formats change. */
function createSavedWorkspace(): Record<string, string> {
  const dir = join(scratch, 'installed');
  const exercises = readCatalog(courseRoot).filter(({ file }) => file === warmUp);
  const { workspace } = createWorkspace(dir, courseContents(exercises));
  openProgress(workspace).update((progress) => markLessonRead(progress, 'a/b', 1));
  writeFileSync(join(dir, warmUp), code);
  for (const path of ['.course/types', '.course-bin/kit.mjs', 'node_modules'])
    rmSync(join(dir, path), { recursive: true });
  return Object.fromEntries(
    readdirSync(dir, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(dir, path)).isFile())
      .map((path) => [path.replaceAll('\\', '/'), readFileSync(join(dir, path), 'utf8')]),
  );
}

function rename(toName: (path: string) => string, files = saved): Entries {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [toName(path), text]));
}

const inside = (dir: string): Entries => rename((path) => `${dir}/${path}`);

function zip(entries: Entries): Uint8Array {
  const encoded = Object.entries(entries).map(([path, data]) => [path, Buffer.from(data)]);
  return zipSync(Object.fromEntries(encoded), { level: 0 });
}

async function loadZip(bytes: Uint8Array): Promise<LoadedWorkspace> {
  return loadWorkspace(await listZip(new Blob([Buffer.from(bytes)])));
}

function unpack(files: LoadedWorkspace['files']): Workspace {
  const from = mkdtempSync(join(scratch, 'loaded-'));
  for (const [path, text] of files) {
    mkdirSync(dirname(join(from, path)), { recursive: true });
    writeFileSync(join(from, path), text);
  }
  return findWorkspace({ from, courseVersion });
}

function loadFolder(entries: Entries): Promise<LoadedWorkspace> {
  const files = Object.entries(entries).map(([path, data]) =>
    Object.assign(new File([Buffer.from(data)], path), { webkitRelativePath: path }),
  );
  return loadWorkspace(listFolder(files));
}

/** Safari's folder picker skips hidden files. */
function loadFolderInSafari(entries: Entries): Promise<LoadedWorkspace> {
  return loadFolder(
    Object.fromEntries(Object.entries(entries).filter(([path]) => !path.includes('/.'))),
  );
}

describe('a download', () => {
  const download = zipWorkspace(intact.files);

  it('loads unchanged', async () => {
    expect(await loadZip(download)).toEqual(intact);
  });

  it('keeps its progress after Safari unzips it', async () => {
    expect(await loadFolderInSafari(unzipSync(download))).toEqual({
      ...intact,
      progress: 'as-downloaded',
    });
  });

  it('keeps progress that was made later in the installed course', async () => {
    const later = '{ "format": "course/progress/v1", "showsAll": true }';
    const { files } = await loadZip(
      zip({ ...unzipSync(download), 'my-cluster/.course/progress.json': later }),
    );
    expect(files.get('.course/progress.json')).toBe(later);
  });
});

describe('a zip from GitHub, which has no .course/', () => {
  const tracked = Object.fromEntries(
    Object.entries(saved).filter(([path]) => !path.startsWith('.course/')),
  );
  const shared = '.course-progress/later.json';
  const later = '{ "format": "course/progress/v1", "lessons": { "a/c": { "readAt": 2 } } }';

  it.each<[string, Entries]>([
    ['on its own', {}],
    ['with an older backup', { 'browser-backup.json': serializeHiddenFiles(intact.files) }],
  ])('has current progress %s', async (_, backup) => {
    const { files, progress } = await loadZip(zip({ ...tracked, ...backup, [shared]: later }));
    expect(progress).toBe('current');
    const { lessons } = openProgress(unpack(files)).read();
    expect(lessons).toMatchObject({ 'a/b': { readAt: 1 }, 'a/c': { readAt: 2 } });
  });

  it('has no progress if its only progress file is damaged', async () => {
    expect((await loadZip(zip({ [warmUp]: code, [shared]: '{' }))).progress).toBe('missing');
  });

  it('is rejected if its progress has a newer format', async () => {
    const entries = { ...tracked, [shared]: later.replace('/v1', '/v2') };
    await expect(loadZip(zip(entries))).rejects.toMatchObject({ code: 'newerVersion' });
  });
});

describe('saved versions', () => {
  const toVersions = (texts: readonly string[]): Record<string, string> =>
    Object.fromEntries(texts.map((text, i) => [`.course/versions/files/${i}`, text]));
  const listVersions = ({ files }: LoadedWorkspace): string[] =>
    [...files.keys()].filter((path) => path.startsWith('.course/versions/'));

  it("keep their bytes in the browser's file system, a download and its backup", async () => {
    const versions = toVersions(['\uFEFF我\r\nb\r', 'a\0', '']);
    const download = zipWorkspace(new Map(Object.entries({ ...saved, ...versions })));
    for (const loading of [loadZip(download), loadFolderInSafari(unzipSync(download))]) {
      writeWorkspace((await loading).files);
      expect(Object.fromEntries(readWorkspace())).toEqual({ ...saved, ...versions });
    }
  });

  it("are silently left out if they aren't UTF-8", async () => {
    const invalid = { '.course/versions/a': Buffer.from('\uFEFFa', 'utf16le') };
    expect(await loadZip(zip({ ...saved, ...invalid }))).toEqual(intact);
  });

  it.each([
    ['too many', 5000, 1, 0],
    ['too large', 5, 7e6, 0],
    ['within the limit, not counting the backup', 3, 6e6, 3],
  ])('never cost the progress if they are %s', async (_, count, bytes, kept) => {
    const files = { ...saved, ...toVersions(Array(count).fill('x'.repeat(bytes))) };
    const backup = serializeHiddenFiles(new Map(Object.entries(files)));
    const folder = rename((path) => `a/${path}`, { ...files, 'browser-backup.json': backup });
    for (const loaded of [await loadFolder(folder), await loadFolderInSafari(folder)]) {
      expect(loaded.files.get('.course/progress.json')).toBe(saved['.course/progress.json']);
      expect([listVersions(loaded).length, loaded.skipped]).toEqual([kept, []]);
    }
  });
});

it.each<[string, Entries]>([
  ['from an earlier release', inside('my-cluster')],
  ['without a top folder', saved],
  ['with a renamed, nested folder', inside('下载/my-cluster (2)')],
  [
    'from Finder',
    { 'a/': '', ...inside('a'), 'a/.DS_Store': '\0', '__MACOSX/a/._README.md': '\0' },
  ],
  ['from PowerShell', { 'a\\': '', ...rename((path) => `a/${path}`.replaceAll('/', '\\')) }],
  ['from tar', inside('.')],
  [
    'of a whole installation',
    { ...inside('a'), ...inside('node_modules/b'), 'package.json': '{}' },
  ],
  [
    'with git and cluster data',
    {
      ...saved,
      '.git/HEAD': '',
      '.course/cluster/ca.key': '',
      '.course/types/index.d.ts': '',
      '.course-bin/kit.mjs': '',
    },
  ],
  ['with CRLF and a BOM', { ...saved, [warmUp]: `\uFEFF${code.replaceAll('\n', '\r\n')}` }],
  ['with UTF-16', { ...saved, [warmUp]: Buffer.from(`\uFEFF${code}`, 'utf16le') }],
])('loads a zip %s', async (_, entries) => {
  expect(await loadZip(zip(entries))).toEqual(intact);
});

it('lists the binary and oversized files that it leaves out', async () => {
  const entries = { ...saved, 'a.png': '\x89PNG\0', 'b.log': Buffer.alloc(9e6, 'x') };
  expect(await loadZip(zip(entries))).toEqual({ ...intact, skipped: ['a.png', 'b.log'] });
});

it('turns a folder without .course into a workspace that the course opens', async () => {
  const { files, progress } = await loadFolderInSafari(inside('my-cluster'));
  expect([progress, files.get(warmUp)]).toEqual(['missing', code]);
  expect(unpack(files).courseVersion).toBe(courseVersion);
});

it('restores a deleted exercise from its stub', async () => {
  const { [warmUp]: _, ...rest } = saved;
  expect((await loadZip(zip(rest))).files.get(warmUp)).toBe(saved[`.course/stubs/${warmUp}`]);
});

const zipEdited = (path: string, from: string, to: string): Uint8Array =>
  zip({ ...saved, [path]: saved[path]!.replace(from, to) });
const manyFiles = Object.fromEntries(Array.from({ length: 5000 }, (_, i) => [`${i}.txt`, '']));
const unsafeBackup = JSON.stringify({ format: 'course/browser-backup/v1', files: { '../a': '' } });

it.each([
  ['an empty file', 'notZip', new Uint8Array()],
  ['a text file', 'notZip', Buffer.from(code.repeat(10))],
  ['a truncated zip', 'notZip', zip(saved).slice(0, -100)],
  ['an unrelated zip', 'notWorkspace', zip({ 'package.json': '{}' })],
  ['two workspaces', 'severalWorkspaces', zip({ ...inside('a'), ...inside('b') })],
  ['a newer course', 'newerVersion', zipEdited('.course/workspace.json', courseVersion, '100.0.0')],
  ['a newer workspace format', 'newerVersion', zipEdited('.course/workspace.json', '/v1', '/v2')],
  ['a newer progress format', 'newerVersion', zipEdited('.course/progress.json', '/v1', '/v2')],
  ['too many files', 'tooLarge', zip({ ...saved, ...manyFiles })],
  ['a path with ..', 'invalidPath', zip({ ...saved, 'a/../../b': '' })],
  ['a backup with ..', 'invalidPath', zip({ [warmUp]: code, 'browser-backup.json': unsafeBackup })],
  ['an absolute path', 'invalidPath', zip({ ...saved, '/course/package.json': '' })],
  ['a file that is also a directory', 'invalidPath', zip({ ...saved, start: '' })],
])('rejects %s with %s', async (_, code, bytes) => {
  await expect(loadZip(bytes)).rejects.toMatchObject({ code });
});
