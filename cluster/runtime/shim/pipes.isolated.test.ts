import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { TestMachine } from '../testing/test-machine.ts';

it("captures a container's output even if the host has no mkfifo", async () => {
  const test = new TestMachine({ isolated: false });
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await test.close();
  });
  const programs = createTempDir('programs-');
  symlinkSync('/bin/sh', join(programs, 'sh'));
  vi.stubEnv('PATH', programs);
  const uid = test.run({ args: ['sh', '-c', 'echo out; echo err >&2'] });
  expect(await test.waitForEvent('ended')).toMatchObject({ exitCode: 0 });
  expect((await test.log(uid)).split('\n').sort()).toEqual(['', 'err', 'out']);
});
