import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { askRedis } from './ask-redis.ts';
import { serveWeb, type WebOptions } from './serve-web.ts';

// Each server waits for SIGTERM.
process.setMaxListeners(20);

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'web-'));
  vi.spyOn(console, 'log').mockImplementation(() => {});
});
afterEach(() => rmSync(folder, { recursive: true }));

let ports = 0;

/** Asks a server, and gives the status, the body and what the answer cost, in milliseconds of work. */
async function ask(
  options: Pick<WebOptions, 'image' | 'site' | 'pages'>,
  path: string,
  words: readonly string[] = [],
) {
  const port = ++ports;
  serveWeb({ ...options, ports: [port], sockets: folder, root: folder }, words);
  const before = process.cpuUsage();
  const [status, body, server] = await new Promise<[number, string, unknown]>((done, fail) => {
    const request = get({ socketPath: join(folder, String(port)), path }, async (response) => {
      done([response.statusCode!, await text(response), response.headers.server]);
    });
    request.once('error', fail);
  });
  const { user, system } = process.cpuUsage(before);
  return { status, body, server, workMs: (user + system) / 1000 };
}

const web = { image: 'web', site: 'course' } as const;

it('a page can cost as much work as a client asks for', async () => {
  const { status, workMs } = await ask(web, '/busy/300');
  expect(status).toBe(200);
  expect(workMs).toBeGreaterThanOrEqual(300);
});

it('each page of hpa-example costs a little', async () => {
  const { workMs } = await ask({ image: 'hpa-example', site: 'working' }, '/');
  expect(workMs).toBeGreaterThanOrEqual(20);
});

it('a page answers with the status that a client asks for', async () => {
  expect((await ask(web, '/status/503')).status).toBe(503);
});

it('nginx serves the files of its folder, and nothing else', async () => {
  const html = join(folder, 'usr/share/nginx/html');
  mkdirSync(join(html, 'empty'), { recursive: true });
  writeFileSync(join(html, 'index.html'), 'hello');
  const nginx = { image: 'nginx:1.27', site: 'nginx' } as const;
  expect(await ask(nginx, '/')).toMatchObject({ body: 'hello', server: 'nginx/1.27' });
  expect(await ask(nginx, '/index.html?x=1')).toMatchObject({ status: 200, body: 'hello' });
  expect((await ask(nginx, '/missing')).status).toBe(404);
  // As tutorials show its log.
  expect(console.log).toHaveBeenLastCalledWith(
    expect.stringMatching(
      /^\S+ - - \[\d\d\/\w{3}\/\d{4}:[\d:]{8} \+0000\] "GET \/missing HTTP\/1.1" 404 \d+ "-" "-" "-"$/,
    ),
  );
  expect((await ask(nginx, '/empty/')).status).toBe(403);
  expect((await ask(nginx, '/../../../../etc/passwd')).status).toBe(404);
  expect((await ask(nginx, '/%2e%2e/%2e%2e/%2e%2e/%2e%2e/etc/passwd')).status).toBe(404);
});

it('the pages of tutorials are those that they show', async () => {
  const bootcamp = {
    image: 'gcr.io/k8s-minikube/kubernetes-bootcamp:v2',
    site: 'bootcamp',
  } as const;
  expect((await ask(bootcamp, '/')).body).toMatch(
    /^Hello Kubernetes bootcamp! \| Running on: .* \| v=2\n$/,
  );
  const hello = { image: 'hello-app:1.0', site: 'hello' } as const;
  expect((await ask(hello, '/')).body).toMatch(/^Hello, world!\nVersion: 1.0.0\nHostname: /);
  const agnhost = { image: 'agnhost:2.53', site: 'netexec' } as const;
  expect((await ask(agnhost, '/')).body).toMatch(/^NOW: 20/);
  expect((await ask(agnhost, '/echo?msg=hi&code=201')).status).toBe(201);
});

it('an image can bring its pages along, one for all paths or one for each', async () => {
  const all = { image: 'kubia:v1', site: 'pages', pages: 'This is $(TAG)' } as const;
  expect(await ask(all, '/any')).toMatchObject({ status: 200, body: 'This is v1' });
  const some = { ...all, pages: { '/ready': 'ok' } };
  expect(await ask(some, '/ready?x=1')).toMatchObject({ status: 200, body: 'ok' });
  expect((await ask(some, '/')).status).toBe(404);
});

it('http-echo says what it was told', async () => {
  const said = await ask({ image: 'http-echo', site: 'told' }, '/', ['-text=hi']);
  expect(said).toMatchObject({ status: 200, body: 'hi\n' });
});

it('the guestbook tells what it lacks', async () => {
  const guestbook = { image: 'gb-frontend:v5', site: 'guestbook' } as const;
  expect(await ask(guestbook, '/')).toMatchObject({ status: 200 });
  const { status, body } = await ask(guestbook, '/guestbook.php?cmd=get&key=messages');
  expect([status, body]).toEqual([500, expect.stringContaining("The guestbook can't reach redis")]);
});

it('redis is asked in its own language', async () => {
  const heard: string[] = [];
  const redis = createServer((socket) =>
    socket.on('data', (chunk) => {
      heard.push(chunk.toString());
      const isRead = chunk.includes('GET');
      socket.write(isRead ? '$7\r\nhé' : '+OK\r\n');
      if (isRead) setTimeout(() => socket.write(' you\r\n'), 20);
    }),
  );
  await new Promise<void>((done) => redis.listen(6379, '127.0.0.9', done));
  expect(await askRedis('127.0.0.9', ['SET', 'messages', 'hé'])).toBe('OK');
  expect(await askRedis('127.0.0.9', ['GET', 'messages'])).toBe('hé you');
  expect(heard[0]).toBe('*3\r\n$3\r\nSET\r\n$8\r\nmessages\r\n$3\r\nhé\r\n');
  redis.close();
});
