import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { OpenCluster } from '../open-cluster.ts';
import { askControl } from './control-client.ts';
import { ControlServer } from './control-server.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'control-'));
  path = join(folder, 'control');
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A cluster that has as many places as asked for, and takes its time. */
function slowCluster(get: () => Promise<unknown>): OpenCluster {
  return { admin: { get } } as unknown as OpenCluster;
}

it('a client that leaves before its answer comes does no harm', async () => {
  // Such an error would end the cluster, and here the whole test run.
  const answered = vi.fn(async () => 'x'.repeat(1_000_000));
  const server = new ControlServer(slowCluster(answered), path, () => {});
  await server.open();
  const request = { ask: 'get', url: '/', accept: '' } as const;
  for (let i = 0; i < 20; i++) {
    const client = connect(path);
    client.write(`${JSON.stringify(request)}\n`, () => client.destroy());
    await once(client, 'close');
  }
  expect(await askControl(path, request)).toHaveLength(1_000_000);
  await expect.poll(() => answered.mock.calls.length).toBeGreaterThan(1);
  server.close();
});

it('a socket that was deleted is made anew', async () => {
  const server = new ControlServer(
    slowCluster(async () => 'well'),
    path,
    () => {},
  );
  await server.open();
  rmSync(path);
  server.repair();
  expect(await askControl(path, { ask: 'get', url: '/', accept: '' })).toBe('well');
  server.close();
});

it('a cluster that breaks the connection, or says nothing, does not keep anybody waiting', async () => {
  const ask = (server: Server, ms?: number) =>
    askControl(path, { ask: 'view' }, ms).finally(() => server.close());
  const breaking = createServer((socket) => socket.once('data', () => socket.destroy()));
  await once(breaking.listen(path), 'listening');
  await expect(ask(breaking)).rejects.toThrow('exited before');
  const silent = createServer(() => {});
  await once(silent.listen(path), 'listening');
  await expect(ask(silent, 50)).rejects.toThrow("Your cluster isn't responding.");
});
