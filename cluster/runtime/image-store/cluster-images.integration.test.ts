import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { ImageFiles } from 'course/kit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { mergeLayers } from '#reference/kubelet/image-store';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { chooseRootsFolder } from './choose-roots-folder.ts';
import { ClusterImages } from './cluster-images.ts';
import { ImageStore } from './image-store.ts';
import { removeImage } from './load-images.ts';
import type { TarEntries } from './testing/build-archive.ts';
import { TestStore } from './testing/test-store.ts';

async function openCluster(
  layers: TarEntries[],
  merge = mergeLayers,
  folder = createTempDir('roots-'),
) {
  const test = new TestStore();
  await test.loadLayers('shop:1', layers);
  return { test, store: test.store, ...startCluster(test, merge, folder) };
}

function startCluster(test: TestStore, merge = mergeLayers, folder = createTempDir('roots-')) {
  const core = { merge, calls: 0 };
  const images = new ClusterImages({
    store: test.store,
    folder,
    mergeLayers: async (batch) => {
      core.calls += 1;
      return core.merge(batch);
    },
    getMergeVersion: () => core.merge,
  });
  const [image] = images.list();
  const start = async () => {
    const { name, release } = await images.acquire(image!);
    return { root: join(images.folder, name), release };
  };
  return { images, core, start };
}

/** Returns a directory on another file system than the store. */
function createMemoryDir(): string {
  const folder = mkdtempSync('/dev/shm/roots-');
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Describes each path as its mode and contents, or its target. */
function describeTree(root: string, folder = ''): Record<string, string> {
  return Object.fromEntries(
    readdirSync(join(root, folder)).flatMap((name) => {
      const path = `${folder}/${name}`;
      const stats = lstatSync(join(root, path));
      const mode = (stats.mode & 0o7777).toString(8);
      if (stats.isSymbolicLink()) return [[path, `-> ${readlinkSync(join(root, path))}`]];
      if (stats.isFile()) return [[path, `${mode} ${readFileSync(join(root, path))}`]];
      return [[path, mode], ...Object.entries(describeTree(root, path))];
    }),
  );
}

it('unpacks the files, links and modes that the layers amount to', async () => {
  const { start } = await openCluster([
    {
      tmp: { type: 'directory', mode: 0o1777 },
      locked: { type: 'directory', mode: 0o555 },
      'bin/su': { contents: 'su', mode: 0o4755 },
      'etc/shadow': { contents: 'secret', mode: 0o040 },
      'etc/key': 'key',
      'www/old': '',
      'dev/null': { type: 'character-device' },
    },
    {
      'tmp/file': 'temp',
      'etc/.wh.key': '',
      'www/.wh..wh..opq': '',
      'www/new': 'new',
      'www/same': { type: 'link', linkname: 'www/new' },
      'www/su': { type: 'link', linkname: 'bin/su' },
      'www/soft': { type: 'symlink', linkname: '/etc/key' },
    },
  ]);
  expect(describeTree((await start()).root)).toEqual({
    '/tmp': '1777',
    '/tmp/file': '644 temp',
    '/locked': '755',
    '/bin': '755',
    '/bin/su': '755 su',
    '/etc': '755',
    '/etc/shadow': '440 secret',
    '/www': '755',
    '/www/new': '644 new',
    '/www/same': '644 new',
    '/www/su': '755 su',
    '/www/soft': '-> /etc/key',
  });
});

it('writes nothing through a symlink, even if mergeLayers keeps a file below it', async () => {
  const outside = createTempDir('outside-');
  const layers: TarEntries[] = [
    { out: { type: 'symlink', linkname: outside } },
    { 'out/file': 'x' },
  ];
  const { core, images, start } = await openCluster(layers, (all) => Object.assign({}, ...all));
  await expect(start()).rejects.toThrow('returned /out as both a file and a directory');
  expect(readdirSync(images.folder)).toEqual([]);
  core.merge = mergeLayers;
  expect(describeTree((await start()).root)).toEqual({ '/out': '755', '/out/file': '644 x' });
  expect(readdirSync(outside)).toEqual([]);
});

it("rejects a hard link to this computer's files", async () => {
  const { start } = await openCluster([
    { a: '' },
    { x: { type: 'link', linkname: '/etc/passwd' } },
  ]);
  await expect(start()).rejects.toThrow('/x is a hard link to a file that the image lacks');
});

it('shares one root among containers, until mergeLayers decides differently', async () => {
  const { core, start } = await openCluster([{ a: 'old' }, { a: 'new' }]);
  const [first, second] = await Promise.all([start(), start()]);
  expect([second.root, core.calls]).toEqual([first.root, 1]);
  core.merge = (layers) => mergeLayers(layers);
  expect((await start()).root).toBe(first.root);
  core.merge = (layers) => mergeLayers(layers.toReversed());
  expect(describeTree((await start()).root)).toEqual({ '/a': '644 old' });
  expect(describeTree(first.root)).toEqual({ '/a': '644 new' });
});

it("keeps a removed image's files until its last container exits", async () => {
  const { store, images, start } = await openCluster([{ a: 'kept' }]);
  const [first, second] = [await start(), await start()];
  await removeImage(store, 'shop:1');
  expect(images.list()).toEqual([]);
  first.release();
  expect(describeTree(second.root)).toEqual({ '/a': '644 kept' });
  second.release();
  expect(existsSync(second.root)).toBe(false);
});

it('writes every file of an image that is merged in many batches', async () => {
  const names = Array.from({ length: 1500 }, (_, index) => `d${index % 7}/f${index}`);
  const { start } = await openCluster([
    Object.fromEntries(names.map((name) => [name, name])),
    { 'd6/.wh.f6': '' },
  ]);
  const files = Object.values(describeTree((await start()).root)).filter((each) => each !== '755');
  expect(files.sort()).toEqual(
    names
      .filter((name) => name !== 'd6/f6')
      .map((name) => `644 ${name}`)
      .sort(),
  );
});

it('says how to repair a damaged layer, and gives new containers the repaired files', async () => {
  const layers = [{ a: 'whole', b: 'whole' }];
  const { test, store, start } = await openCluster(layers);
  const locate = (file: string) => store.locateFile(store.list()[0]!.layers[0]!.digest, { file });
  rmSync(locate('0'));
  await expect(start()).rejects.toThrow('To repair it, load the image again');
  await test.loadLayers('shop:1', layers);
  await start();
  writeFileSync(locate('1'), 'half');
  await test.loadLayers('shop:1', layers);
  expect(describeTree((await start()).root)).toEqual({ '/a': '644 whole', '/b': '644 whole' });
});

it('copies each file once, with its mode and time, where it cannot link to the store', async () => {
  const mtime = new Date('2024-05-06T07:08:09Z');
  const layer: TarEntries = {
    busybox: { contents: 'box', mode: 0o555, mtime },
    sh: { type: 'link', linkname: 'busybox' },
  };
  const { root } = await (await openCluster([layer], mergeLayers, createMemoryDir())).start();
  expect(describeTree(root)).toEqual({ '/busybox': '555 box', '/sh': '555 box' });
  expect(lstatSync(join(root, 'sh'))).toMatchObject({ mtime, nlink: 2 });
});

it('unpacks in the first directory that can link to the store, or else in the first', () => {
  const { store } = new TestStore();
  const near = createTempDir('roots-');
  const far = createMemoryDir();
  expect(chooseRootsFolder(store, [near, createTempDir('roots-')])).toBe(near);
  expect(chooseRootsFolder(store, [far, near])).toBe(near);
  expect(chooseRootsFolder(store, [far, createMemoryDir()])).toBe(far);
  expect(readdirSync(store.path)).toEqual([]);
});

describe('after a cluster has stopped', () => {
  const layers = [{ a: 'old' }, { a: 'new' }];

  async function runAndStop() {
    const { test, images, start } = await openCluster(layers);
    const { root, release } = await start();
    writeFileSync(join(root, 'mark'), '');
    release();
    images.close();
    expect(existsSync(images.folder)).toBe(false);
    return test;
  }

  it('gives its root to the next cluster, and only to that one', async () => {
    const test = await runAndStop();
    expect(readdirSync((await startCluster(test).start()).root)).toEqual(['a', 'mark']);
    expect(readdirSync((await startCluster(test).start()).root)).toEqual(['a']);
  });

  it('applies a changed mergeLayers', async () => {
    const { start } = startCluster(await runAndStop(), (all) => mergeLayers(all.toReversed()));
    expect(describeTree((await start()).root)).toEqual({ '/a': '644 old' });
  });

  it('unpacks an image anew that was loaded again', async () => {
    const test = await runAndStop();
    await test.loadLayers('shop:1', layers);
    expect(readdirSync((await startCluster(test).start()).root)).toEqual(['a']);
  });

  it("deletes an image's root with the image, and no sooner", async () => {
    const test = await runAndStop();
    const listIdle = () => readdirSync(join(test.store.path, 'idle'));
    await test.loadLayers('other', [{ b: '' }]);
    expect(listIdle()).toHaveLength(1);
    await removeImage(test.store, 'shop:1');
    expect(listIdle()).toEqual([]);
  });
});

it('opens a store in the format course/images/v1', async () => {
  const store = new ImageStore(createTempDir('images-'));
  const layer = join(store.path, 'layers', 'a'.repeat(64));
  mkdirSync(layer, { recursive: true });
  writeFileSync(join(layer, '1'), 'app', { mode: 0o600 });
  writeFileSync(
    join(layer, 'entries.json'),
    '[{"path":"/bin","type":"directory","mode":448},{"path":"/bin/app","type":"file","file":"1"},{"path":"/app","type":"symlink","target":"bin/app"}]',
  );
  writeFileSync(
    join(store.path, 'index.json'),
    `{"format":"course/images/v1","images":[{"id":"sha256:1","digest":"sha256:2","names":["app:1"],"config":{"User":"","Env":[],"Entrypoint":[],"Cmd":["app"],"WorkingDir":"","StopSignal":"","ExposedPorts":[],"Volumes":[]},"layers":[{"digest":"sha256:${'a'.repeat(64)}","size":3072}]}]}`,
  );
  const folder = join(store.path, 'roots');
  const merge = async (layers: ImageFiles[]) => mergeLayers(layers);
  const images = new ClusterImages({ store, folder, mergeLayers: merge, getMergeVersion() {} });
  const { name } = await images.acquire(images.list()[0]!);
  expect(describeTree(join(folder, name))).toEqual({
    '/bin': '700',
    '/bin/app': '600 app',
    '/app': '-> bin/app',
  });
});
