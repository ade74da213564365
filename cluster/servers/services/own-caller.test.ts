import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { isOwnCaller } from './own-caller.ts';

const onLinux = process.platform === 'linux';
const canBecomeOthers = onLinux && process.getuid!() === 0;
if (!canBecomeOthers) console.warn('SKIPPED: only root on Linux can call as another user');

let server: Server;
beforeEach(async () => {
  server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterEach(() => void server.close());

/** Has a program of its own call, and gives our end of the connection. `then` is what it does once it is connected. */
async function takeCall(then: string, host = '127.0.0.1', user?: number): Promise<Socket> {
  const { port } = server.address() as AddressInfo;
  const script = `const s = require('net').connect(${port}, '${host}', () => { ${then} })`;
  const caller = spawn(process.execPath, ['-e', script], {
    stdio: 'inherit',
    cwd: '/',
    ...(user && { uid: user, gid: user }),
  });
  const [stream] = (await once(server, 'connection')) as [Socket];
  stream.once('close', () => caller.kill());
  return stream;
}

async function isOwn(stream: Socket): Promise<boolean> {
  const answer = await isOwnCaller(stream);
  stream.destroy();
  return answer;
}

it.runIf(onLinux)('a program of our own is known, also when it has said all', async () => {
  expect(await isOwn(await takeCall(''))).toBe(true);
  const stream = await takeCall('s.end()');
  await once(stream.resume(), 'end');
  expect(await isOwn(stream)).toBe(true);
});

it.runIf(existsSync('/proc/net/if_inet6'))('so is one that uses IPv6 for all', async () => {
  expect(await isOwn(await takeCall('', '::ffff:127.0.0.1'))).toBe(true);
});

it.runIf(canBecomeOthers)('a program of another user is not ours', async () => {
  expect(await isOwn(await takeCall('', '127.0.0.1', 61_234))).toBe(false);
});

it.runIf(canBecomeOthers)('nor is one that has gone, for which the kernel names root', async () => {
  const stream = await takeCall('s.end(); s.destroy()', '127.0.0.1', 61_234);
  await once(stream.resume(), 'end');
  expect(await isOwn(stream)).toBe(false);
});
