import { connect, createServer, type Server } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import type { Target } from './service-listener.ts';
import { ServiceListeners } from './service-listeners.ts';

const onLinux = it.skipIf(process.platform !== 'linux');
const web: Target = { name: 'Service default/web', address: '127.96.200.1', port: 18_080 };
let doors: ServiceListeners;
let other: Server | undefined;
afterEach(() => {
  doors.close();
  other?.close();
});

/** Somebody who answers with the address that was called and what was said. */
async function echo({ address, port }: Target): Promise<PassThrough> {
  const stream = new PassThrough();
  stream.write(`${address}:${port} `);
  return stream;
}

async function say(host: string, port: number, words: string): Promise<string> {
  const stream = connect({ host, port });
  stream.end(words);
  return text(stream);
}

onLinux('a Service can be called at its own address, until it is gone', async () => {
  doors = new ServiceListeners(echo);
  expect(await doors.show([web])).toEqual([
    { target: web, at: { host: '127.96.200.1', port: 18_080 } },
  ]);
  expect(await say('127.96.200.1', 18_080, 'hello')).toBe('127.96.200.1:18080 hello');
  await doors.show([]);
  await expect(say('127.96.200.1', 18_080, 'hello')).rejects.toThrow('ECONNREFUSED');
});

onLinux('a port that another program has is told, and the others work', async () => {
  doors = new ServiceListeners(echo);
  other = createServer();
  await new Promise<void>((resolve) => other!.listen(18_080, '127.96.200.1', resolve));
  const [taken, free] = await doors.show([web, { ...web, port: 18_081 }]);
  expect(taken).toMatchObject({
    at: null,
    problem:
      "Service default/web is unreachable: port 18080 on 127.96.200.1 is in use by another program, possibly another workspace's cluster.",
  });
  expect(free!.at).toEqual({ host: '127.96.200.1', port: 18_081 });
});

it('where only 127.0.0.1 exists, a Service gets a port of it', async () => {
  doors = new ServiceListeners(echo, 'darwin');
  const [reachable] = await doors.show([web]);
  const { host, port } = reachable!.at!;
  expect(host).toBe('127.0.0.1');
  expect(reachable!.problem).toBe(
    `Service default/web: This computer doesn't have the address 127.96.200.1. Use 127.0.0.1:${port} instead.`,
  );
  expect(await say(host, port, 'hello')).toBe('127.96.200.1:18080 hello');
});

it('there, neither a Service nor a Pod takes the port that port-forward wants', async () => {
  doors = new ServiceListeners(echo, 'darwin');
  const pod = { name: 'Pod default/web', address: '127.244.1.1', port: 8080 };
  for (const { at } of await doors.show([{ ...web, port: 80 }, pod]))
    expect(at!.port).toBeGreaterThan(10_000);
});

it('a caller whom nobody answers is hung up on', async () => {
  doors = new ServiceListeners(() => Promise.reject(new Error('no endpoints')), 'darwin');
  const [reachable] = await doors.show([web]);
  const { host, port } = reachable!.at!;
  await expect(say(host, port, 'hello')).rejects.toThrow('ECONNRESET');
});
