import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { type ArchiveLimits, archiveLimits, Budget } from './budget.ts';
import { extractLayer } from './extract-layer.ts';
import { packTar, type TarEntries } from './testing/build-archive.ts';

async function extract(files: TarEntries, limits: Partial<ArchiveLimits> = {}) {
  const path = join(createTempDir('layer-'), 'layer.tar');
  const tar = await packTar(files);
  writeFileSync(path, tar);
  const folder = createTempDir('files-');
  const budget = new Budget({ ...archiveLimits, ...limits });
  const range = { path, start: 0, size: tar.length };
  const { entries } = await extractLayer(range, { folder, budget, onProgress() {} });
  return { entries, folder };
}

/** Returns a path of this length, in which every name is short. */
const createLongPath = (length: number) =>
  `${'directory/'.repeat(299)}${'x'.repeat(length - 2990)}`;

it('leaves out the root directory, which most layers begin with', async () => {
  const { entries } = await extract({ './': { type: 'directory', mode: 0o555 }, './app': '' });
  expect(entries.map(({ path }) => path)).toEqual(['/app']);
});

it("keeps a file's time, so that Python trusts its cached bytecode", async () => {
  for (const mtime of [new Date(0), new Date('2024-05-06T07:08:09Z')]) {
    const { folder } = await extract({ 'app.py': { mtime } });
    expect(statSync(join(folder, '0')).mtime).toEqual(mtime);
  }
});

it('accepts names of 255 bytes and paths of 3,000', async () => {
  const paths = ['x'.repeat(255), createLongPath(3000)];
  const { entries } = await extract(Object.fromEntries(paths.map((path) => [path, ''])));
  expect(entries.filter(({ type }) => type === 'file')).toHaveLength(2);
});

it.each<[string, TarEntries, string]>([
  ['a long name in a directory', { [`etc/${'x'.repeat(256)}`]: '' }, 'invalid path "etc/xxx'],
  ['a path that is too long', { [createLongPath(3001)]: '' }, 'invalid path "directory/'],
  ['a NUL byte in a name', { 'é\0b': '' }, 'path contains a null byte'],
  [
    'a hard link to a directory',
    { etc: { type: 'directory' }, copy: { type: 'link', linkname: 'etc' } },
    "/copy is a kind of file that images can't have",
  ],
  [
    'a symlink whose target is too long',
    { link: { type: 'symlink', linkname: createLongPath(3001) } },
    "/link is a kind of file that images can't have",
  ],
])('rejects %s in a few lines', async (_, files, reason) => {
  const { message } = await extract(files).catch((error) => error);
  expect(message).toContain(reason);
  expect(message.length).toBeLessThan(400);
});

it("counts a link's target toward the limit on names, which may be used up exactly", async () => {
  const files = { sh: { type: 'symlink', linkname: 'busybox' } } as const;
  const pathBytes = '/sh'.length + 'busybox'.length;
  expect((await extract(files, { pathBytes })).entries).toHaveLength(1);
  await expect(extract(files, { pathBytes: pathBytes - 1 })).rejects.toThrow('more than 9 bytes');
});

it.skipIf(process.platform === 'win32')(
  'closes each file, because an image has more than a process may keep open',
  async () => {
    const before = readdirSync('/dev/fd').length;
    await extract(Object.fromEntries(Array(100).fill('').entries()));
    expect(readdirSync('/dev/fd').length - before).toBeLessThan(50);
  },
);

describe('sparse files', () => {
  const inHeader = (map: string, contents = 'abcde') => ({
    contents,
    pax: { 'GNU.sparse.name': 'var/disk', 'GNU.sparse.size': '9', 'GNU.sparse.map': map },
  });
  const inContents = (map: string, size = '9') => ({
    contents: `${map.padEnd(512, '\0')}abcde`,
    pax: { 'GNU.sparse.name': 'var/disk', 'GNU.sparse.realsize': size, 'GNU.sparse.major': '1' },
  });
  const map = '3\n1\n2\n5\n3\n9\n0\n';

  it.each([
    ['0.1', inHeader('1,2,5,3,9,0')],
    ['1.0', inContents(map)],
  ])('restores the name, holes and time of one in PAX format %s', async (_, entry) => {
    const { entries, folder } = await extract({
      'GNUSparseFile.0/disk': { ...entry, mode: 0o444 },
    });
    expect(entries.map(({ path }) => path)).toEqual(['/var/disk', '/var']);
    expect(readdirSync(folder)).toEqual(['0']);
    expect(readFileSync(join(folder, '0'), 'utf8')).toBe('\0ab\0\0cde\0');
    expect(statSync(join(folder, '0')).mtimeMs).toBe(0);
  });

  it.each([
    ['a region beyond its end', inHeader('8,5')],
    ['a negative offset', inHeader('-1,5')],
    ['too little data', inHeader('0,6')],
    ['too much data', inHeader('0,4')],
    ['half a region', inHeader('0,5,7')],
    ['no map', { contents: 'abcde', pax: { 'GNU.sparse.size': '9' } }],
    ['no count', inContents('x')],
    ['a map that ends early', inContents('9\n0\n5\n')],
    ['no size', inContents(map, 'x')],
  ])('rejects one with %s', async (_, disk) => {
    await expect(extract({ disk })).rejects.toThrow(/sparse file ".*disk" is damaged/);
  });

  it('counts the holes toward the limit on bytes', async () => {
    const disk = inContents(map, '2000000');
    await expect(extract({ disk }, { bytes: 1e6 })).rejects.toThrow('more than 1,000,000 bytes');
  });
});
