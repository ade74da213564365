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
let asked: RouteQuery[];

beforeEach(async () => {
  asked = [];
  pod = createServer((got, answer) => {
    if (got.url === '/hang-up') return void got.socket.destroy();
    if (got.url === '/nonsense') return void got.socket.end('HTTP/1.1 99 Balloons\r\n\r\n');
    if (got.url === '/switch')
      return void got.socket.end(
        'HTTP/1.1 101 Switching\r\nConnection: upgrade\r\nUpgrade: tea\r\n\r\n',
      );
    answer.writeHead(201, ['Set-Cookie', 'a=1', 'Set-Cookie', 'b=2']);
    answer.write(`${got.method} ${got.headers.host}${got.url} `);
    got.pipe(answer);
  });
  await new Promise<void>((resolve) => pod.listen(0, host, resolve));
  const to = { address: host, port: (pod.address() as AddressInfo).port };
  const place = { ingress: 'default/shop', service: 'default/web' };
  router = new HttpRouter({
    async route(question) {
      asked.push(question);
      if (question.host === 'broken.example') throw new Error('a part failed');
      if (question.host === 'none.example') return { status: 404, message: 'No rule.' };
      return { ...place, ...to, ...(question.host === 'empty.example' && { port: 1 }) };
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
  name: string,
  path: string,
  body = '',
  more: Readonly<Record<string, string>> = {},
): Promise<[number, string, string[]?]> {
  const method = body ? 'POST' : 'GET';
  const headers = { host: name, ...more };
  const sent = request({ host, port, path, method, headers, agent: false });
  sent.end(body);
  const got = await new Promise<import('node:http').IncomingMessage>((resolve, reject) =>
    sent.once('response', resolve).once('error', reject),
  );
  return [got.statusCode!, await text(got), got.headers['set-cookie']];
}

it('a request and its answer are passed on as they are', async () => {
  expect(await send('Shop.example:8880', '/cart?size=7', 'two shoes')).toEqual([
    201,
    'POST Shop.example:8880/cart?size=7 two shoes',
    ['a=1', 'b=2'],
  ]);
  expect(asked).toEqual([{ host: 'Shop.example:8880', path: '/cart?size=7' }]);
});

it('a client can take it for a proxy', async () => {
  const [, answer] = await send('shop.example', 'http://shop.example/cart');
  expect(answer).toBe('GET shop.example/cart ');
  expect(asked).toEqual([{ host: 'shop.example', path: '/cart' }]);
});

it('a sentence says what is wrong', async () => {
  const sends = 'Ingress default/shop routes this request to Service default/web, but';
  expect(await send('none.example', '/')).toEqual([404, 'No rule.\n', undefined]);
  expect(await send('empty.example', '/')).toEqual([
    503,
    `${sends} none of its Pods are ready.\n`,
    undefined,
  ]);
  expect(await send('shop.example', '/hang-up')).toEqual([
    502,
    `${sends} its Pod closed the connection without responding.\n`,
    undefined,
  ]);
  expect(await send('broken.example', '/')).toEqual([
    500,
    "The router can't determine where to send this request: a part failed.\n",
    undefined,
  ]);
});

it('what Node refuses to pass on does no harm to the router', async () => {
  const chunked = { 'transfer-encoding': 'chunked', trailer: 'Checksum' };
  expect((await send('shop.example', '/', 'two shoes', chunked))[0]).toBe(201);
  const said = await tellRaw('GET / HTTP/1.1\r\nHost: shop.example\r\nTrailer: Checksum\r\n\r\n');
  expect(said).toContain('HTTP/1.1 201');
  expect((await send('shop.example', '/nonsense'))[0]).toBe(502);
  expect((await send('shop.example', '/switch'))[0]).toBe(502);
});

/** The beginning of the answer. */
async function tellRaw(lines: string): Promise<string> {
  const stream = connect({ host, port });
  stream.write(lines);
  const [chunk] = await once(stream, 'data');
  stream.destroy();
  return String(chunk);
}

it('both sides can speak at the same time', async () => {
  const sent = request({
    host,
    port,
    path: '/',
    method: 'POST',
    headers: { host: 'shop.example' },
  });
  sent.write('one');
  const got = await new Promise<import('node:http').IncomingMessage>((resolve) =>
    sent.once('response', resolve),
  );
  const heard: string[] = [];
  got.on('data', (chunk: Buffer) => heard.push(String(chunk)));
  await expect.poll(() => heard.join('')).toContain('one');
  sent.end('two');
  await expect.poll(() => heard.join('')).toContain('onetwo');
});

it('a WebSocket is passed on, and a refused one learns why', async () => {
  const sockets = new WebSocketServer({ server: pod });
  sockets.on('connection', (socket) => socket.on('message', (said) => socket.send(`${said}!`)));
  const caller = new WebSocket(`ws://${host}:${port}/chat`, { headers: { host: 'shop.example' } });
  await new Promise((resolve) => caller.once('open', resolve));
  caller.send('hello');
  const said = await new Promise((resolve) => caller.once('message', resolve));
  expect(String(said)).toBe('hello!');
  caller.terminate();
  const refused = new WebSocket(`ws://${host}:${port}/`, { headers: { host: 'none.example' } });
  const error = await new Promise((resolve) => refused.once('error', resolve));
  expect(String(error)).toContain('404');
});
