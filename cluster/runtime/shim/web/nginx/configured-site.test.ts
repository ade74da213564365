import { mkdirSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../../../../test/support/create-temp-dir.ts';
import { containerEnv } from '../../container-env.ts';
import { configuredSite } from './configured-site.ts';
import { layouts } from './layouts.ts';
import { getDirectiveArgs, listServers } from './list-servers.ts';
import { loadConfig } from './load-config.ts';

const { main, logs, generateConfig } = layouts.official;
const config = `
upstream others { server 127.0.0.9:1; }
server {
  listen 7001;
  add_header X-By $hostname;
  location / { return 200 "hello from $hostname\\n"; }
  location /old { return 301 /new; }
  location = /down { proxy_pass http://others; }
  location /files { alias /site; try_files $uri /index.html; }
}`;

it('serves requests according to the files in conf.d', async () => {
  const root = createTempDir('nginx-');
  for (const each of ['etc/nginx/conf.d', 'site']) mkdirSync(join(root, each), { recursive: true });
  writeFileSync(join(root, 'etc/nginx/conf.d/default.conf'), config);
  writeFileSync(join(root, 'site/index.html'), 'app');
  writeFileSync(join(root, main), 'http { include conf.d/*.conf; }');
  const servers = listServers(loadConfig(root, main), logs);
  expect([...servers.byPort.keys()]).toEqual([7001]);
  const logError = vi.fn();
  const { site } = configuredSite(servers, 7001, root, new Map([[`${logs}/error.log`, logError]]));
  const get = (url: string) => {
    const request = Object.assign(Readable.from([]), { url, headers: {}, socket: {} });
    const host = { name: 'web-1', image: 'nginx', flags: {} };
    return site(request as unknown as IncomingMessage, host);
  };
  const headers = { 'X-By': 'web-1' };
  expect(await get('/any')).toEqual({ status: 200, body: 'hello from web-1\n', headers });
  expect(await get('/old')).toMatchObject({ status: 301, headers: { location: '/new' } });
  expect(await get('/down')).toMatchObject({ status: 502 });
  expect(String((await get('/files/deep')).body)).toBe('app');
  expect(logError.mock.calls).toEqual([[expect.stringContaining('upstream http://others')]]);
});

it('loads a server from a template with variables, and inherits from the http block', () => {
  const root = createTempDir('nginx-');
  const write = (path: string, text: string) => writeFileSync(join(root, 'etc/nginx', path), text);
  for (const each of ['conf.d', 'templates'])
    mkdirSync(join(root, 'etc/nginx', each), { recursive: true });
  write('nginx.conf', 'http { root /site; include conf.d/*.conf; }');
  write('templates/default.conf.template', 'server { listen $SITE_PORT; return 200 $uri; }');
  containerEnv.SITE_PORT = '7002';
  generateConfig(root);
  const [server] = listServers(loadConfig(root, main), logs).byPort.get(7002)!;
  delete containerEnv.SITE_PORT;
  expect(getDirectiveArgs(server!, 'return')).toEqual([['200', '$uri']]);
  expect(getDirectiveArgs(server!, 'root')).toEqual([['/site']]);
});
