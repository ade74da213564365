import { mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { PodProcess } from './pod/pod-process.ts';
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

it('reports a Pod that starts but in which exec fails', async () => {
  const { run } = PodProcess.prototype;
  const spy = vi.spyOn(PodProcess.prototype, 'run').mockImplementation(function (
    this: PodProcess,
    command,
  ) {
    return command.isMain ? run.call(this, command) : Promise.reject(new Error('setns failed'));
  });
  onTestFinished(() => spy.mockRestore());
  expect(await tryPod(folder)).toBe('exec failed: setns failed');
});

describeIsolated('with isolation', () => {
  it('explains what to do if an upgrade has removed the Node.js executable', async () => {
    process.execPath = join(folder, 'node');
    expect(await tryPod(folder)).toMatch(
      /^The Node\.js executable .*\/node no longer exists.*cluster up$/,
    );
  });

  it('mounts the Node.js executable and its private shared libraries into each container', async () => {
    const library = join(folder, 'lib', 'libnode.so.137');
    mkdirSync(join(folder, 'lib'));
    writeFileSync(library, '');
    const sharedObjects = [
      'linux-vdso.so.1',
      `${folder}/bin/../lib/libnode.so.137`,
      '/usr/lib/libc.so.6',
    ];
    vi.spyOn(process.report, 'getReport').mockReturnValueOnce({ sharedObjects });
    vi.resetModules();
    const { buildIsolatedShimCommand } = await import('./isolation/pod-command.ts');
    const command = buildIsolatedShimCommand('web');
    expect(command.join(' ')).toContain(`--ro-bind ${library} /opt/supplied/host${library}`);
    expect(command.join(' ')).toContain(`--symlink ${realpathSync(execPath)} /opt/supplied/node`);
    const { links } = JSON.parse(command.at(-1)!).system;
    expect(links[library]).toBe(`/opt/supplied/host${library}`);
    rmSync(library);
    expect(() => buildIsolatedShimCommand('web')).toThrow(`library ${library} no longer exists`);
  });
});
