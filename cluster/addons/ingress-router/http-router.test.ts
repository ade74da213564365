import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import type { RouteQuery } from '../../kubernetes/components/ingress-router/queries.ts';
import { NoPodError } from '../../runtime/network/no-pod-error.ts';
import { HttpRouter } from './http-router.ts';

const host = '127.0.0.1';
let pod: Server;
let router: HttpRouter;
let port: number;
let queries: RouteQuery[];

beforeEach(async () => {
  queries = [];
  pod = createServer((incoming, response) => {
    if (incoming.url === '/hang-up') return void incoming.socket.destroy();
    if (incoming.url === '/nonsense')
      return void incoming.socket.end('HTTP/1.1 99 Balloons\r\n\r\n');
    if (incoming.url === '/switch')
      return void incoming.socket.end(
        'HTTP/1.1 101 Switching\r\nConnection: upgrade\r\nUpgrade: tea\r\n\r\n',
      );
    response.writeHead(201, ['Set-Cookie', 'a=1', 'Set-Cookie', 'b=2']);
    response.write(`${incoming.method} ${incoming.headers.host}${incoming.url} `);
    incoming.pipe(response);
  });
  await new Promise<void>((resolve) => pod.listen(0, host, resolve));
  const target = { address: host, port: (pod.address() as AddressInfo).port };
  const routeNames = { ingress: 'default/shop', service: 'default/web' };
  router = new HttpRouter({
    async route(query) {
      queries.push(query);
      if (query.host === 'broken.example') throw new Error('a part failed');
      if (query.host === 'none.example') return { status: 404, message: 'No rule.' };
      return { ...routeNames, ...target, ...(query.host === 'empty.example' && { port: 1 }) };
    },
    async dial(address, port) {
      if (port === 1) throw new NoPodError('refused');
      return connect({ host: address, port });
    },
  });
  port = await router.listen(host, 0);
});
afterEach(() => {
  router.close();
  pod.close();
  pod.closeAllConnections();
});

async function send(
  hostHeader: string,
  path: string,
  body = '',
  extraHeaders: Readonly<Record<string, string>> = {},
): Promise<[number, string, string[]?]> {
  const method = body ? 'POST' : 'GET';
  const headers = { host: hostHeader, ...extraHeaders };
  const outgoing = request({ host, port, path, method, headers, agent: false });
  outgoing.end(body);
  const incoming = await new Promise<import('node:http').IncomingMessage>((resolve, reject) =>
    outgoing.once('response', resolve).once('error', reject),
  );
  return [incoming.statusCode!, await text(incoming), incoming.headers['set-cookie']];
}

it('forwards a request and its response unchanged', async () => {
  expect(await send('Shop.example:8880', '/cart?size=7', 'two shoes')).toEqual([
    201,
    'POST Shop.example:8880/cart?size=7 two shoes',
    ['a=1', 'b=2'],
  ]);
  expect(queries).toEqual([{ host: 'Shop.example:8880', path: '/cart?size=7' }]);
});

it('accepts a proxy-style request with an absolute URL', async () => {
  const [, response] = await send('shop.example', 'http://shop.example/cart');
  expect(response).toBe('GET shop.example/cart ');
  expect(queries).toEqual([{ host: 'shop.example', path: '/cart' }]);
});

it('explains each failure in the response body', async () => {
  const prefix = 'Ingress default/shop routes this request to Service default/web, but';
  expect(await send('none.example', '/')).toEqual([404, 'No rule.\n', undefined]);
  expect(await send('empty.example', '/')).toEqual([
    503,
    `${prefix} none of its Pods are ready.\n`,
    undefined,
  ]);
  expect(await send('shop.example', '/hang-up')).toEqual([
    502,
    `${prefix} its Pod closed the connection without responding.\n`,
    undefined,
  ]);
  expect(await send('broken.example', '/')).toEqual([
    500,
    "The router can't determine where to send this request: a part failed.\n",
    undefined,
  ]);
});

it("survives requests and responses that Node can't forward", async () => {
  const chunked = { 'transfer-encoding': 'chunked', trailer: 'Checksum' };
  expect((await send('shop.example', '/', 'two shoes', chunked))[0]).toBe(201);
  const received = await sendRaw(
    'GET / HTTP/1.1\r\nHost: shop.example\r\nTrailer: Checksum\r\n\r\n',
  );
  expect(received).toContain('HTTP/1.1 201');
  expect((await send('shop.example', '/nonsense'))[0]).toBe(502);
  expect((await send('shop.example', '/switch'))[0]).toBe(502);
});

/** Sends a raw request and returns the first chunk of the response. */
async function sendRaw(lines: string): Promise<string> {
  const stream = connect({ host, port });
  stream.write(lines);
  const [chunk] = await once(stream, 'data');
  stream.destroy();
  return String(chunk);
}

it('streams the request and the response at the same time', async () => {
  const outgoing = request({
    host,
    port,
    path: '/',
    method: 'POST',
    headers: { host: 'shop.example' },
  });
  outgoing.write('one');
  const incoming = await new Promise<import('node:http').IncomingMessage>((resolve) =>
    outgoing.once('response', resolve),
  );
  const chunks: string[] = [];
  incoming.on('data', (chunk: Buffer) => chunks.push(String(chunk)));
  await expect.poll(() => chunks.join('')).toContain('one');
  outgoing.end('two');
  await expect.poll(() => chunks.join('')).toContain('onetwo');
});

it('forwards a WebSocket, and reports the status when no route matches', async () => {
  const sockets = new WebSocketServer({ server: pod });
  sockets.on('connection', (socket) =>
    socket.on('message', (received) => socket.send(`${received}!`)),
  );
  const client = new WebSocket(`ws://${host}:${port}/chat`, { headers: { host: 'shop.example' } });
  await new Promise((resolve) => client.once('open', resolve));
  client.send('hello');
  const received = await new Promise((resolve) => client.once('message', resolve));
  expect(String(received)).toBe('hello!');
  client.terminate();
  const unrouted = new WebSocket(`ws://${host}:${port}/`, { headers: { host: 'none.example' } });
  const error = await new Promise((resolve) => unrouted.once('error', resolve));
  expect(String(error)).toContain('404');
});
