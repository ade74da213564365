// 0.12.0 loaded `note:1`, which umoci built. Its first layer has /app/release, a symlink to that
// file and /app/draft, and its second layer deletes the draft.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { mergeLayers } from '#reference/kubelet/image-store';
import { ClusterImages } from '../../../cluster/runtime/image-store/cluster-images.ts';
import { ImageStore } from '../../../cluster/runtime/image-store/image-store.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();

it('unpacks an image that 0.12.0 loaded', async () => {
  const store = new ImageStore(createTempDir('stored images '));
  stored.copy('images/0.12.0', store.path);
  const images = new ClusterImages({
    store,
    folder: createTempDir('roots-'),
    mergeLayers: async (layers) => mergeLayers(layers),
    getMergeVersion() {},
  });
  expect(images.list()).toMatchObject([
    { names: ['note:1'], config: { Cmd: ['/app/serve'], Env: ['COLOR=blue'] } },
  ]);

  const root = join(images.folder, (await images.acquire(images.list()[0]!)).name);
  expect(readdirSync(join(root, 'app'))).toEqual(['release']);
  expect(readFileSync(join(root, 'release'), 'utf8')).toBe('0.12.0\n');
});
