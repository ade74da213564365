import { mkdirSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { sendRedisCommand } from './redis-client.ts';
import { serveWeb, type WebOptions } from './serve-web.ts';

// Every server adds a SIGTERM listener.
process.setMaxListeners(20);

let folder: string;
beforeEach(() => {
  folder = createTempDir('web-');
  vi.spyOn(console, 'log').mockImplementation(() => {});
});

let lastPort = 0;

/**
 * Starts a server and sends it one request. Returns the response and the CPU time it took in
 * milliseconds.
 */
async function serveAndGet(
  options: Pick<WebOptions, 'image' | 'site' | 'pages'>,
  path: string,
  args: readonly string[] = [],
) {
  const port = ++lastPort;
  if (options.site === 'nginx') {
    const config = `error_log off; events {} http { server { listen ${port}; access_log /dev/stdout; } }`;
    mkdirSync(join(folder, 'etc/nginx'), { recursive: true });
    writeFileSync(join(folder, 'etc/nginx/nginx.conf'), config);
  }
  serveWeb({ ...options, ports: [port], sockets: folder, root: folder }, args);
  await vi.dynamicImportSettled();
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

it('/busy uses as much CPU time as the client requests', async () => {
  const { status, workMs } = await serveAndGet(web, '/busy/300');
  expect(status).toBe(200);
  expect(workMs).toBeGreaterThanOrEqual(300);
});

it('hpa-example uses some CPU time for every request', async () => {
  const { workMs } = await serveAndGet({ image: 'hpa-example', site: 'working' }, '/');
  expect(workMs).toBeGreaterThanOrEqual(20);
});

it('/status responds with the requested status', async () => {
  expect((await serveAndGet(web, '/status/503')).status).toBe(503);
});

it('nginx serves the files in its document root and nothing outside it', async () => {
  const html = join(folder, 'usr/share/nginx/html');
  mkdirSync(join(html, 'empty'), { recursive: true });
  writeFileSync(join(html, 'index.html'), 'hello');
  const nginx = { image: 'nginx:1.27', site: 'nginx' } as const;
  expect(await serveAndGet(nginx, '/')).toMatchObject({ body: 'hello', server: 'nginx/1.27' });
  expect(await serveAndGet(nginx, '/index.html?x=1')).toMatchObject({ status: 200, body: 'hello' });
  expect((await serveAndGet(nginx, '/missing')).status).toBe(404);
  // The log format that tutorials show.
  expect(console.log).toHaveBeenLastCalledWith(
    expect.stringMatching(
      /^\S+ - - \[\d\d\/\w{3}\/\d{4}:[\d:]{8} \+0000\] "GET \/missing HTTP\/1.1" 404 \d+ "-" "-" "-"$/,
    ),
  );
  expect((await serveAndGet(nginx, '/empty/')).status).toBe(403);
  expect((await serveAndGet(nginx, '/../../../../etc/passwd')).status).toBe(404);
  expect((await serveAndGet(nginx, '/%2e%2e/%2e%2e/%2e%2e/%2e%2e/etc/passwd')).status).toBe(404);
});

it('tutorial images respond with the text that their tutorials show', async () => {
  const bootcamp = {
    image: 'gcr.io/k8s-minikube/kubernetes-bootcamp:v2',
    site: 'bootcamp',
  } as const;
  expect((await serveAndGet(bootcamp, '/')).body).toMatch(
    /^Hello Kubernetes bootcamp! \| Running on: .* \| v=2\n$/,
  );
  const hello = { image: 'hello-app:1.0', site: 'hello' } as const;
  expect((await serveAndGet(hello, '/')).body).toMatch(
    /^Hello, world!\nVersion: 1.0.0\nHostname: /,
  );
  const agnhost = { image: 'agnhost:2.53', site: 'netexec' } as const;
  expect((await serveAndGet(agnhost, '/')).body).toMatch(/^NOW: 20/);
  expect((await serveAndGet(agnhost, '/echo?msg=hi&code=201')).status).toBe(201);
});

it("serves an image's fixed pages, either one for all paths or one per path", async () => {
  const all = { image: 'kubia:v1', site: 'pages', pages: 'This is $(TAG)' } as const;
  expect(await serveAndGet(all, '/any')).toMatchObject({ status: 200, body: 'This is v1' });
  const some = { ...all, pages: { '/ready': 'ok' } };
  expect(await serveAndGet(some, '/ready?x=1')).toMatchObject({ status: 200, body: 'ok' });
  expect((await serveAndGet(some, '/')).status).toBe(404);
});

it('http-echo responds with its -text flag', async () => {
  const response = await serveAndGet({ image: 'http-echo', site: 'httpEcho' }, '/', ['-text=hi']);
  expect(response).toMatchObject({ status: 200, body: 'hi\n' });
});

it("the guestbook reports that it can't reach Redis", async () => {
  const guestbook = { image: 'gb-frontend:v5', site: 'guestbook' } as const;
  expect(await serveAndGet(guestbook, '/')).toMatchObject({ status: 200 });
  const { status, body } = await serveAndGet(guestbook, '/guestbook.php?cmd=get&key=messages');
  expect([status, body]).toEqual([500, expect.stringContaining("The guestbook can't reach redis")]);
});

it('speaks the Redis protocol, even when a reply arrives in pieces', async () => {
  const received: string[] = [];
  const redis = createServer((socket) =>
    socket.on('data', (chunk) => {
      received.push(chunk.toString());
      const isRead = chunk.includes('GET');
      socket.write(isRead ? '$7\r\nhé' : '+OK\r\n');
      if (isRead) setTimeout(() => socket.write(' you\r\n'), 20);
    }),
  );
  await new Promise<void>((done) => redis.listen(6379, '127.0.0.9', done));
  expect(await sendRedisCommand('127.0.0.9', ['SET', 'messages', 'hé'])).toBe('OK');
  expect(await sendRedisCommand('127.0.0.9', ['GET', 'messages'])).toBe('hé you');
  expect(received[0]).toBe('*3\r\n$3\r\nSET\r\n$8\r\nmessages\r\n$3\r\nhé\r\n');
  redis.close();
});
