import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import type { Addon, AddonContext } from './addon.ts';
import { openAddons } from './open-addons.ts';

let folder: string;
beforeEach(() => {
  folder = createTempDir('addons-');
});

it('reports an add-on that fails to open and still opens the others', async () => {
  const closed: string[] = [];
  const names: Addon = {
    name: 'Names',
    id: 'names',
    open: async () => ({ use: 'dig web', close: () => void closed.push('names') }),
  };
  const broken: Addon = {
    name: 'Logs',
    id: 'logs',
    open: () => Promise.reject(new Error('The disk is full.')),
  };
  const context = { folder } as AddonContext;
  const opened = await openAddons([broken, names], context);
  expect(opened.views).toEqual([{ name: 'Names', use: 'dig web' }]);
  expect(opened.remarks).toEqual(['Logs is unavailable. The disk is full.']);
  expect(existsSync(join(folder, 'names'))).toBe(true);
  await opened.close();
  expect(closed).toEqual(['names']);
});
