import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../platform/index.ts';
import { archiveLimits } from './budget.ts';
import { type LoadProgress, removeImage } from './load-images.ts';
import { hostPlatform } from './requirements.ts';
import {
  digestOf,
  formatConfig,
  getBlobName,
  OciLayout,
  packTar,
  type TarEntries,
  toDockerFiles,
} from './testing/build-archive.ts';
import { TestStore } from './testing/test-store.ts';

const base = await packTar({ 'bin/sh': 'shell' });
const app = await packTar({ './app/server.js': 'version 1' });
const shop = { layers: [base, app], config: { Cmd: ['sh'], ExposedPorts: { '80/tcp': {} } } };
const shopArchive = await packTar(toDockerFiles(shop, ['shop:1']));
const foreign = { layers: [base], platform: 'linux/s390x' };

describe('archive layouts', () => {
  it('loads an archive from Docker before version 25', async () => {
    const test = new TestStore();
    const { store } = test;
    await test.load(toDockerFiles(shop, ['shop:1', 'ghcr.io/ada/shop:stable']));
    const id = digestOf(formatConfig(shop));
    expect(store.list()).toMatchObject([
      {
        id,
        digest: id,
        names: ['shop:1', 'ghcr.io/ada/shop:stable'],
        layers: [base, app].map((layer) => ({ digest: digestOf(layer), size: layer.length })),
        config: { Cmd: ['sh'], Entrypoint: [], ExposedPorts: ['80/tcp'] },
      },
    ]);
    const [file] = store.readLayer(digestOf(app));
    expect(file).toMatchObject({ path: '/app/server.js', type: 'file' });
    expect(readFileSync(store.locateFile(digestOf(app), file as never), 'utf8')).toBe('version 1');
  });

  it.each([
    { type: 'symlink', linkname: '../0/layer.tar' },
    { type: 'link', linkname: '0/layer.tar' },
  ] as const)('follows the $type that stands for a repeated layer', async (link) => {
    const files = toDockerFiles({ layers: [base, base] }, ['twice']);
    const { images } = await new TestStore().load({ ...files, '1/layer.tar': link });
    expect(images[0]!.layers).toHaveLength(2);
  });

  it("takes the layers from Docker 25's own manifest, and the digest from its OCI one", async () => {
    const layout = new OciLayout();
    const config = layout.addBlob(formatConfig(shop));
    const withoutLayers = layout.addBlob(JSON.stringify({ config, layers: [] }));
    const Layers = shop.layers.map((layer) => getBlobName(layout.addBlob(layer).digest));
    const manifest = [{ Config: getBlobName(config.digest), RepoTags: ['shop:1'], Layers }];
    const files = {
      ...layout.finish({ 1: withoutLayers }),
      'manifest.json': JSON.stringify(manifest),
    };
    const { images } = await new TestStore().load(files);
    expect(images).toMatchObject([
      { digest: withoutLayers.digest, names: ['shop:1'], layers: [{}, {}] },
    ]);
  });

  it("picks this computer's image from an index with attestations and unsaved platforms", async () => {
    const layout = new OciLayout();
    const attestation = layout.addImage({
      layers: [Buffer.from('{}')],
      platform: 'unknown/unknown',
    });
    const unsaved = { digest: digestOf('not in the archive') };
    const manifests = [attestation, unsaved, layout.addImage(foreign), layout.addImage(shop)];
    const index = layout.addBlob(JSON.stringify({ manifests }));
    const { images } = await new TestStore().load(
      layout.finish({ 'docker.io/library/shop:1': index }),
    );
    expect(images).toMatchObject([
      { id: digestOf(formatConfig(shop)), digest: index.digest, names: ['shop:1'] },
    ]);
  });

  it('loads every image of an archive', async () => {
    const test = new TestStore();
    const layout = new OciLayout();
    const files = layout.finish({
      'localhost/shop:1': layout.addImage(shop),
      'base:1': layout.addImage({ layers: [base] }),
    });
    await expect(test.load(files, { name: 'one' })).rejects.toThrow('This archive has 2 images');
    await test.load(files);
    expect(test.names).toEqual(['shop:1', 'base:1']);
  });

  it('loads a compressed archive', async () => {
    const test = new TestStore();
    await test.load(gzipSync(shopArchive));
    expect(test.names).toEqual(['shop:1']);
    expect(test.leftovers).toEqual({ layers: 2, others: [] });
  });

  it('needs a name for an image that has none, or only a tag', async () => {
    const test = new TestStore();
    const layout = new OciLayout();
    const tagOnly = layout.finish({ latest: layout.addImage(shop) });
    await expect(test.load(tagOnly)).rejects.toThrow('has no name');
    await expect(test.load(toDockerFiles(shop, null))).rejects.toThrow('has no name');
    await expect(test.load(tagOnly, { name: 'Shop' })).rejects.toThrow('"Shop" isn\'t a valid');
    await test.load(tagOnly, { name: 'shop' });
    expect(test.names).toEqual(['shop:latest']);
  });
});

describe('the store', () => {
  it('unpacks only the layers that it lacks', async () => {
    const test = new TestStore();
    await test.load(shopArchive);
    const next = await packTar({ 'app/server.js': 'version 2' });
    const { newLayers } = await test.load(toDockerFiles({ layers: [base, next] }, ['shop:2']));
    expect(newLayers).toEqual([digestOf(next)]);
    expect(test.leftovers.layers).toBe(3);
  });

  it('moves a name to the image that was loaded last, and deletes the one without a name', async () => {
    const test = new TestStore();
    await test.load(shopArchive);
    await test.loadLayers('shop:1', [{ other: '' }]);
    expect(test.store.list()).toMatchObject([{ names: ['shop:1'], layers: [{}] }]);
    expect(test.leftovers.layers).toBe(1);
  });

  it('keeps an image and its layers until the last name that uses them is removed', async () => {
    const test = new TestStore();
    await test.load(shopArchive);
    await test.load(shopArchive, { name: 'shop' });
    await test.load(toDockerFiles({ layers: [base] }, ['base:1']));
    await removeImage(test.store, 'docker.io/library/shop');
    expect([test.names, test.leftovers.layers]).toEqual([['shop:1', 'base:1'], 2]);
    await removeImage(test.store, 'shop:1');
    expect([test.names, test.leftovers.layers]).toEqual([['base:1'], 1]);
    await expect(removeImage(test.store, 'shop:1')).rejects.toThrow(
      'No loaded image is named shop:1.',
    );
  });

  it('removes an image even if no new file can be written', async () => {
    const test = new TestStore();
    await test.load(shopArchive);
    await test.loadLayers('kept', [{ kept: '' }]);
    mkdirSync(join(test.store.path, 'index.json.part'));
    await removeImage(test.store, 'shop:1');
    expect([test.names, test.leftovers.layers]).toEqual([['kept:latest'], 1]);
  });

  it('is unchanged by a load that is cancelled after its first layer', async () => {
    const test = new TestStore();
    await test.loadLayers('kept', [{ kept: '' }]);
    const controller = new AbortController();
    const onProgress = ({ step, fraction }: LoadProgress) => {
      if (step === 'unpack' && fraction > 0.5) controller.abort(new Error('cancelled'));
    };
    await expect(test.load(shopArchive, { signal: controller.signal, onProgress })).rejects.toThrow(
      'cancelled',
    );
    expect([test.names, test.leftovers]).toEqual([['kept:latest'], { layers: 1, others: [] }]);
  });

  it("doesn't trust what a killed load left behind", async () => {
    const test = new TestStore();
    const partial = join(test.store.path, 'layers', digestOf(app).slice('sha256:'.length));
    mkdirSync(partial, { recursive: true });
    mkdirSync(join(test.store.path, 'incoming'));
    writeFileSync(join(partial, '0'), 'half');
    await test.load(shopArchive);
    expect(readFileSync(join(partial, '0'), 'utf8')).toBe('version 1');
    expect(test.leftovers).toEqual({ layers: 2, others: [] });
  });

  it('loses no image when several loads run at once', async () => {
    const test = new TestStore();
    await Promise.all(['a', 'b', 'c'].map((name) => test.loadLayers(name, [{ [name]: name }])));
    expect(test.names.sort()).toEqual(['a:latest', 'b:latest', 'c:latest']);
  });

  it('deletes nothing if its index is from a newer version', async () => {
    const test = new TestStore();
    await test.load(shopArchive);
    writeFileSync(join(test.store.path, 'index.json'), '{"format":"course/images/v2"}');
    await expect(test.load(shopArchive)).rejects.toThrow('written by a newer version');
    expect(test.leftovers.layers).toBe(2);
  });
});

describe('bad archives', () => {
  const withLayer = async (entries: TarEntries) =>
    toDockerFiles({ layers: [base, await packTar(entries)] }, ['bad']);
  const files = toDockerFiles(shop, ['shop:1']);
  const xzStart = Buffer.from('fd377a585a000004e6d6b446', 'hex');
  const bzip2Start = Buffer.from('BZh91AY&SY..');
  const configName = Object.keys(files).find((name) => /^\w{64}\.json$/.test(name));
  const withConfig = (config: object) => ({
    config: JSON.stringify({ ...JSON.parse(formatConfig(shop)), ...config }),
    'manifest.json': '[{"Config":"config","RepoTags":["bad"]}]',
  });

  it.each([
    ['an empty file', () => Buffer.alloc(0), 'There is no image in this archive.'],
    ['a text file', () => Buffer.from('FROM scratch\n'.repeat(99)), "it isn't a tar file"],
    ['half an archive', () => shopArchive.subarray(0, 1000), "it's incomplete"],
    ['half a compressed archive', () => gzipSync(shopArchive).subarray(0, 99), "it's incomplete"],
    ['half a layer', () => ({ ...files, '1/layer.tar': app.subarray(0, 515) }), "it's incomplete"],
    ["a container's files", () => base, 'There is no image in this archive.'],
    [
      'another platform',
      () => toDockerFiles(foreign, ['a']),
      `for linux/s390x, but this computer is ${hostPlatform}.`,
    ],
    [
      'a changed layer',
      () => ({ ...files, '1/layer.tar': base }),
      `${digestOf(app)} doesn't match its digest`,
    ],
    [
      'a changed configuration',
      () => ({ ...files, [configName!]: '{}' }),
      "doesn't match its digest",
    ],
    [
      'a changed blob',
      () => {
        const layout = new OciLayout();
        const manifest = layout.addImage(shop);
        return { ...layout.finish({ 'shop:1': manifest }), [getBlobName(manifest.digest)]: '{}' };
      },
      "doesn't match its digest",
    ],
    [
      'an attestation without its image',
      () => toDockerFiles({ layers: [], platform: 'unknown/unknown' }, ['a']),
      'There is no image in this archive.',
    ],
    [
      'a directory as a layer',
      () => ({ ...files, '1/layer.tar': { type: 'directory' } }),
      '1/layer.tar is missing',
    ],
    ['a manifest that is no JSON', () => ({ 'manifest.json': '[' }), 'manifest.json is invalid'],
    ['too few layers', () => withConfig({}), 'list different layers'],
    [
      'a path as a digest',
      () => withConfig({ rootfs: { diff_ids: ['sha256:../../x'] } }),
      'config is invalid',
    ],
    ['a command that is no list', () => withConfig({ config: { Cmd: 5 } }), 'config is invalid'],
    ['an invalid name', () => toDockerFiles(shop, ['../x']), "isn't a valid image name"],
    [
      "a link to this computer's files",
      () => ({ ...files, '1/layer.tar': { type: 'symlink', linkname: '/etc/passwd' } }),
      '1/layer.tar is missing',
    ],
    ['a path that leads outside', () => withLayer({ '../../x': '' }), 'invalid path "../../x"'],
    ['a name that is too long', () => withLayer({ ['x'.repeat(256)]: '' }), 'invalid path'],
    [
      'a hard link that leads outside',
      () => withLayer({ x: { type: 'link', linkname: '../y' } }),
      'invalid path',
    ],
    [
      'a file below a symlink',
      () => withLayer({ out: { type: 'symlink', linkname: '/tmp' }, 'out/a/x': '' }),
      "a layer has /out/a, but /out isn't a directory",
    ],
    ['an xz archive', () => xzStart, 'This archive is compressed with xz,'],
    ['a bzip2 archive', () => bzip2Start, 'This archive is compressed with bzip2,'],
    ['an xz layer', () => ({ ...files, '1/layer.tar': xzStart }), 'image is compressed with xz,'],
    [
      'a bzip2 layer',
      () => ({ ...files, '1/layer.tar': bzip2Start }),
      'image is compressed with bzip2,',
    ],
  ])('rejects %s and stores nothing', async (_, create, message) => {
    const test = new TestStore();
    const error = await test.load((await create()) as TarEntries).catch((each) => each);
    expect(error).toBeInstanceOf(UsageError);
    expect(error.message).toContain(message);
    expect([test.names, test.leftovers]).toEqual([[], { layers: 0, others: [] }]);
    expect(readdirSync(test.workspace)).toEqual(['.course']);
  });

  it.each([
    ['bytes', 3000, 'unpacks to more than 3,000 bytes'],
    // Two files, and the two directories that they imply.
    ['entries', 3, 'more than 3 files'],
    ['pathBytes', 120, 'add up to more than 120 bytes'],
    ['layers', 1, 'more than 1 layers'],
    ['members', 3, 'more than 3 parts'],
    ['jsonBytes', 99, 'add up to more than 99 bytes'],
  ])('enforces the limit on %s', async (kind, limit, message) => {
    const limits = { ...archiveLimits, [kind]: limit };
    await expect(new TestStore().load(shopArchive, { limits })).rejects.toThrow(message);
  });

  it('counts the manifests that an index refers to as parts', async () => {
    const layout = new OciLayout();
    const manifests = Array(20).fill({ digest: digestOf('not in the archive') });
    const files = layout.finish({ 'shop:1': layout.addBlob(JSON.stringify({ manifests })) });
    const limits = { ...archiveLimits, members: 20 };
    await expect(new TestStore().load(files, { limits })).rejects.toThrow('more than 20 parts');
  });

  it('stops decompressing an archive at the limit', async () => {
    const limits = { ...archiveLimits, bytes: 1e6 };
    const bomb = gzipSync(Buffer.alloc(5e6));
    await expect(new TestStore().load(bomb, { limits })).rejects.toThrow(
      'more than 1,000,000 bytes',
    );
  });
});
