import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterAll, expect, it } from 'vitest';
import type { ProbeTarget } from './dialer.ts';
import { probeHttp } from './probe-http.ts';
import { runHook } from './run-probe.ts';

/** Redirects to the `to` parameter. Without one, the path is the status. */
const server = createServer(({ url = '' }, response) => {
  const { pathname, searchParams } = new URL(url, 'http://pod');
  const location = pathname === '/loop' ? pathname : searchParams.get('to');
  if (location) response.writeHead(302, { location }).end('Moved');
  else response.writeHead(Number(pathname.slice(1))).end();
}).listen(0, '127.0.0.1');
await once(server, 'listening');
afterAll(() => void server.close());

/** Port 80 of this Pod leads to the server, and its other ports are closed. */
const dial = async (port: number) => {
  if (port !== 80) throw new Error('closed');
  return connect((server.address() as AddressInfo).port, '127.0.0.1');
};
const target = { ip: '127.244.1.1', pod: { dial } } as unknown as ProbeTarget;
const probe = (path: string) => probeHttp(target, { path, port: 80 }, 60_000);

it.each([
  ['/?to=/200', undefined],
  ['/?to=http://127.244.1.1/200', undefined],
  ['/?to=http://login.invalid/', 'Probe terminated redirects, Response body: Moved'],
  ['/304', 'Probe terminated redirects, Response body: '],
])('succeeds for %s, with a warning if it ends at a redirect', async (path, warning) => {
  expect(await probe(path)).toBe(warning);
});

it.each([
  ['/?to=/503', 'HTTP probe failed with statuscode: 503'],
  ['/?to=https://127.244.1.1/', 'dial tcp 127.244.1.1:443: connect: connection refused'],
  ['/loop', 'stopped after 10 redirects'],
])('fails after following %s', async (path, message) => {
  await expect(probe(path)).rejects.toThrow(message);
});

it('lets a hook succeed with any status, but not without a response or with tcpSocket', async () => {
  const run = (handler: object) => runHook(target, { ...handler, timeoutSeconds: 60 });
  await expect(run({ httpGet: { path: '/503', port: 80 } })).resolves.toBeUndefined();
  await expect(run({ httpGet: { port: 81 } })).rejects.toThrow('connection refused');
  await expect(run({ tcpSocket: { port: 80 } })).rejects.toThrow('invalid handler');
});
