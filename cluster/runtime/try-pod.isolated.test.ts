import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { describeIsolated } from './testing/isolation-modes.ts';
import { tryPod } from './try-pod.ts';

const { execPath } = process;
let folder: string;
beforeEach(() => {
  folder = createTempDir('try-pod-');
});
afterEach(() => {
  process.execPath = execPath;
});

it('starts a Pod that responds', async () => {
  expect(await tryPod(folder)).toBeUndefined();
});

it('explains what to do if an upgrade has removed the Node.js executable', async () => {
  process.execPath = join(folder, 'node');
  expect(await tryPod(folder)).toMatch(
    /^The Node\.js executable .*\/node no longer exists.*cluster up$/,
  );
});

describeIsolated('with isolation', () => {
  it('mounts the Node.js executable and its private shared libraries into each container', async () => {
    const library = join(folder, 'lib', 'libnode.so.137');
    const sharedObjects = [
      'linux-vdso.so.1',
      `${folder}/bin/../lib/libnode.so.137`,
      '/usr/lib/libc.so.6',
    ];
    vi.spyOn(process.report, 'getReport').mockReturnValueOnce({ sharedObjects });
    vi.resetModules();
    const { buildIsolatedShimCommand } = await import('./isolation/pod-command.ts');
    const command = buildIsolatedShimCommand('web');
    expect(command.join(' ')).toContain(`--ro-bind ${library} ${library} --symlink`);
    const { bound } = JSON.parse(command.at(-1)!).system;
    expect(bound.slice(-2)).toEqual([realpathSync(execPath), library]);
  });
});
