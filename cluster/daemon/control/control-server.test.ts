import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import type { OpenCluster } from '../open-cluster.ts';
import { sendControlRequest } from './control-client.ts';
import { ControlServer } from './control-server.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = createTempDir('control-');
  path = join(folder, 'control');
});

/** Creates a fake cluster that only handles GET requests. */
function createFakeCluster(get: () => Promise<unknown>): OpenCluster {
  return { admin: { get } } as unknown as OpenCluster;
}

it('survives clients that disconnect before the response arrives', async () => {
  // An unhandled socket error would crash the daemon, or in this case the test run.
  const get = vi.fn(async () => 'x'.repeat(1_000_000));
  const server = new ControlServer(createFakeCluster(get), path, async () => []);
  await server.open();
  const request = { ask: 'get', url: '/', accept: '' } as const;
  for (let i = 0; i < 20; i++) {
    const client = connect(path);
    client.write(`${JSON.stringify(request)}\n`, () => client.destroy());
    await once(client, 'close');
  }
  expect(await sendControlRequest(path, request)).toHaveLength(1_000_000);
  await expect.poll(() => get.mock.calls.length).toBeGreaterThan(1);
  server.close();
});

it('recreates a deleted socket', async () => {
  const server = new ControlServer(
    createFakeCluster(async () => 'well'),
    path,
    async () => [],
  );
  await server.open();
  rmSync(path);
  server.repair();
  expect(await sendControlRequest(path, { ask: 'get', url: '/', accept: '' })).toBe('well');
  server.close();
});

it('rejects instead of hanging when the daemon drops the connection or never responds', async () => {
  const requestView = (server: Server, timeoutMs?: number) =>
    sendControlRequest(path, { ask: 'view' }, timeoutMs).finally(() => server.close());
  const disconnecting = createServer((socket) => socket.once('data', () => socket.destroy()));
  await once(disconnecting.listen(path), 'listening');
  await expect(requestView(disconnecting)).rejects.toThrow('exited before');
  const silent = createServer(() => {});
  await once(silent.listen(path), 'listening');
  await expect(requestView(silent, 50)).rejects.toThrow("Your cluster isn't responding.");
});
