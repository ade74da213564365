import { readFileSync } from 'node:fs';
import { afterEach, expect, it } from 'vitest';
import { describeIsolated } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

let harness: TestMachine;
afterEach(() => harness.close());

function runFile(text: string, encoding?: 'base64'): string {
  harness = new TestMachine();
  const files = [{ path: '/app/run', text, mode: 0o755, ...(encoding && { encoding }) }];
  return harness.run({ command: ['/app/run'] }, { files, folders: ['/app'] });
}

describeIsolated('with isolation', () => {
  it.each([
    ['no #! line', 'echo ran\n', 'exec format error'],
    ['no contents', '', 'exec format error'],
    ['Windows line endings', '#!/bin/sh\r\necho ran\r\n', 'no such file or directory'],
  ])('a script with %s fails as it does with runc', async (_, text, error) => {
    const uid = runFile(text);
    expect(await harness.waitForEvent('ended')).toMatchObject({ exitCode: 255, reason: 'Error' });
    expect(await harness.log(uid)).toBe(`exec /app/run: ${error}\n`);
  });

  it("a program fails in the same way if the image lacks its C library's linker", async () => {
    const program = readFileSync('/bin/true', 'latin1').replace('/ld-', '/ld_');
    const uid = runFile(Buffer.from(program, 'latin1').toString('base64'), 'base64');
    expect(await harness.waitForEvent('ended')).toMatchObject({ exitCode: 255 });
    expect(await harness.log(uid)).toBe('exec /app/run: no such file or directory\n');
  });

  it.each([
    ['a working directory that is a file', { workingDir: '/etc/passwd' }, {}],
    ['a volume on top of a file', {}, { shared: { '/etc/passwd': 'data' } }],
    ['a terminal and such a volume', { tty: true }, { shared: { '/etc/passwd': 'data' } }],
  ])("%s is a StartError that doesn't name bubblewrap", async (_, container, overrides) => {
    harness = new TestMachine();
    const uid = harness.run({ command: ['true'], ...container }, overrides);
    const { reason, message } = await harness.waitForEvent('ended');
    expect(reason).toBe('StartError');
    expect(message).toContain('/etc/passwd');
    expect(message).not.toMatch(/bwrap|mounts|root/);
    expect(await harness.log(uid)).toBe('');
  });

  it("a debug container can't start unless its target is running", async () => {
    harness = new TestMachine();
    harness.run({ command: ['true'], targetContainerName: 'web' } as never);
    expect(await harness.waitForEvent('ended')).toMatchObject({
      reason: 'StartError',
      message: 'container "web" is not running',
    });
  });
});
