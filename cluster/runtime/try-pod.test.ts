import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withWalls } from './testing/both-worlds.ts';
import { tryPod } from './try-pod.ts';

const { execPath } = process;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'try-pod-'));
});
afterEach(() => {
  process.execPath = execPath;
  rmSync(folder, { recursive: true });
});

it('a Pod starts and answers', async () => {
  expect(await tryPod(folder)).toBeUndefined();
});

it('when an upgrade has removed Node, a Pod says what to do', async () => {
  process.execPath = join(folder, 'node');
  expect(await tryPod(folder)).toMatch(
    /^The Node\.js executable .*\/node no longer exists.*cluster up$/,
  );
});

withWalls('behind walls', () => {
  it('a Node with libraries of its own gets them, and its own path, in each container', async () => {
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
