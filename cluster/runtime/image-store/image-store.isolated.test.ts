import { chmodSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { removeImage } from './load-images.ts';
import { digestOf, packTar, toDockerFiles } from './testing/build-archive.ts';
import { TestStore } from './testing/test-store.ts';

const base = await packTar({ 'bin/sh': { contents: 'shell', mode: 0o755 } });
const app = await packTar({ 'app.js': 'app' });
const shop = toDockerFiles({ layers: [base, app] }, ['shop:1']);

async function loadShop() {
  const test = new TestStore();
  await test.load(shop);
  const locate = (file: string) => test.store.locateFile(digestOf(base), { file });
  return { test, locate };
}

describe('loading again', () => {
  it.each<[string, string, (path: string) => void]>([
    ['a missing file', '0', rmSync],
    ['an emptied file', '0', truncateSync],
    ['an overwritten file', '0', (path) => writeFileSync(path, 'SHELL')],
    ['a changed mode', '0', (path) => chmodSync(path, 0o644)],
    ['an emptied list of entries', 'entries.json', truncateSync],
    ['a changed list of entries', 'entries.json', (path) => writeFileSync(path, '[]')],
    ['a missing directory', '', (path) => rmSync(path, { recursive: true })],
  ])('repairs a layer with %s', async (_, file, damage) => {
    const { test, locate } = await loadShop();
    damage(locate(file));
    const result = await test.load(toDockerFiles({ layers: [base] }, ['base:1']));
    expect(result).toMatchObject({ newLayers: [], repairedLayers: [digestOf(base)] });
    expect(test.store.readLayer(digestOf(base))[0]).toMatchObject({ path: '/bin/sh' });
    expect(readFileSync(locate('0'), 'utf8')).toBe('shell');
    expect(statSync(locate('0')).mode & 0o777).toBe(0o755);
  });

  it('unpacks nothing if the layers are intact', async () => {
    const { test } = await loadShop();
    const steps = new Set<string>();
    const result = await test.load(shop, { onProgress: ({ step }) => steps.add(step) });
    expect([result.repairedLayers, [...steps]]).toEqual([[], ['read']]);
  });

  it('repairs a layer without a fingerprint, but only says so if it was damaged', async () => {
    const { test, locate } = await loadShop();
    rmSync(locate('fingerprint'));
    expect(await test.load(shop)).toMatchObject({ newLayers: [], repairedLayers: [] });
    rmSync(locate('fingerprint'));
    truncateSync(locate('0'));
    expect((await test.load(shop)).repairedLayers).toEqual([digestOf(base)]);
  });
});

it('syncs the layers to disk before the index lists them', async () => {
  const test = new TestStore();
  const bin = createTempDir('bin-');
  const script = '#!/bin/sh\ncd "$2" && ls . .. >"$0.log"';
  writeFileSync(join(bin, 'sync'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  await test.load(shop);
  const listing = readFileSync(join(bin, 'sync.log'), 'utf8');
  expect(listing).toContain(digestOf(app).slice('sha256:'.length));
  expect(listing).not.toContain('index.json');
});

describe('while another process has locked the store', () => {
  async function lockShop() {
    const { test } = await loadShop();
    const holder = execa('flock', [test.store.path, 'sh', '-c', 'echo locked; cat']);
    onTestFinished(() => void holder.stdin.end());
    await new Promise((resolve) => holder.stdout.once('data', resolve));
    return { test, unlock: () => void holder.stdin.end() };
  }

  it('reports that it waits, and then makes its change', async () => {
    const { test, unlock } = await lockShop();
    const onWait = vi.fn(unlock);
    await removeImage(test.store, 'shop:1', { onWait });
    await test.load(shop, { onWait, name: 'next' });
    expect(onWait).toHaveBeenCalledOnce();
    expect(test.names).toEqual(['next:latest']);
  });

  it('can be cancelled', async () => {
    const { test } = await lockShop();
    const controller = new AbortController();
    const onWait = () => setImmediate(() => controller.abort(new Error('cancelled')));
    await expect(test.load(shop, { signal: controller.signal, onWait })).rejects.toThrow(
      'cancelled',
    );
  });
});
