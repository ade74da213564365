import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

/** Node.js wouldn't start with the first, and would print its internals with the second. */
const env = [
  { name: 'NODE_OPTIONS', value: '--require /missing.js' },
  { name: 'NODE_DEBUG', value: 'net' },
  { name: 'QUOTED', value: `'a' "$(b)" \\` },
  { name: 'not a $(name)', value: 'c' },
];
const lines = env.slice(0, 3).map(({ name, value }) => `${name}=${value}`);

let host: TestMachine;
afterEach(() => host.close());

async function exec(uid: string, command: string[]): Promise<string> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: false, stdout: true, stderr: true, tty: false };
  const { stdout, stderr } = await host.machine.openTerminal({
    to: 'exec',
    at,
    command,
    ...streams,
  });
  return (await Promise.all([text(stdout), text(stderr)])).join('');
}

describeBothModes((isolated) => {
  it.each([
    ['directly', [], lines],
    [
      'from a shell',
      ['sh', '-c', 'NODE_DEBUG=http exec podinfo'],
      lines.with(1, 'NODE_DEBUG=http'),
    ],
  ])(
    "a built-in program that starts %s only reads a manifest's variables",
    async (_, command, expected) => {
      host = new TestMachine({ isolated });
      const uid = host.run({ image: 'podinfo', command, env });
      await host.waitForEvent('started');
      const getEnv = () => exec(uid, ['curl', '-sS', 'localhost:9898/env']).then(JSON.parse);
      await expect.poll(getEnv).toEqual(expect.arrayContaining(expected));
      expect(await host.log(uid)).not.toMatch(/^(NET|HTTP) \d+:/m);
      const output = await exec(uid, ['env']);
      expect(output.split('\n')).toEqual(expect.arrayContaining(lines));
      expect(output).not.toContain('COURSE_POD_ENV_');
    },
  );
});
