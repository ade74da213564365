import { connect, createServer, type Server } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import type { Target } from './service-listener.ts';
import { ServiceListeners } from './service-listeners.ts';

const onLinux = it.skipIf(process.platform !== 'linux');
const web: Target = { name: 'Service default/web', address: '127.96.200.1', port: 18_080 };
let listeners: ServiceListeners;
let other: Server | undefined;
afterEach(() => {
  listeners.close();
  other?.close();
});

/** A backend that replies with the target address, followed by whatever it receives. */
async function echo({ address, port }: Target): Promise<PassThrough> {
  const stream = new PassThrough();
  stream.write(`${address}:${port} `);
  return stream;
}

async function roundTrip(host: string, port: number, message: string): Promise<string> {
  const stream = connect({ host, port });
  stream.end(message);
  return text(stream);
}

onLinux('serves a Service at its own address until it is removed', async () => {
  listeners = new ServiceListeners(echo);
  expect(await listeners.sync([web])).toEqual([
    { target: web, at: { host: '127.96.200.1', port: 18_080 } },
  ]);
  expect(await roundTrip('127.96.200.1', 18_080, 'hello')).toBe('127.96.200.1:18080 hello');
  await listeners.sync([]);
  await expect(roundTrip('127.96.200.1', 18_080, 'hello')).rejects.toThrow('ECONNREFUSED');
});

onLinux('reports a port that is in use and still serves the others', async () => {
  listeners = new ServiceListeners(echo);
  other = createServer();
  await new Promise<void>((resolve) => other!.listen(18_080, '127.96.200.1', resolve));
  const [taken, free] = await listeners.sync([web, { ...web, port: 18_081 }]);
  expect(taken).toMatchObject({
    at: null,
    problem:
      "Service default/web is unreachable: port 18080 on 127.96.200.1 is in use by another program, possibly another workspace's cluster.",
  });
  expect(free!.at).toEqual({ host: '127.96.200.1', port: 18_081 });
});

it('falls back to a port on 127.0.0.1 where no other loopback address exists', async () => {
  listeners = new ServiceListeners(echo, 'darwin');
  const [reachable] = await listeners.sync([web]);
  const { host, port } = reachable!.at!;
  expect(host).toBe('127.0.0.1');
  expect(reachable!.problem).toBe(
    `Service default/web: This computer doesn't have the address 127.96.200.1. Use 127.0.0.1:${port} instead.`,
  );
  expect(await roundTrip(host, port, 'hello')).toBe('127.96.200.1:18080 hello');
});

it('leaves low ports free for port-forward when falling back', async () => {
  listeners = new ServiceListeners(echo, 'darwin');
  const pod = { name: 'Pod default/web', address: '127.244.1.1', port: 8080 };
  for (const { at } of await listeners.sync([{ ...web, port: 80 }, pod]))
    expect(at!.port).toBeGreaterThan(10_000);
});

it("resets the connection if there's no backend", async () => {
  listeners = new ServiceListeners(() => Promise.reject(new Error('no endpoints')), 'darwin');
  const [reachable] = await listeners.sync([web]);
  const { host, port } = reachable!.at!;
  await expect(roundTrip(host, port, 'hello')).rejects.toThrow('ECONNRESET');
});
