import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { join } from './join.ts';

it('retries when the apiserver responds with 429 at startup', async () => {
  const codes = [429, 401];
  const server = createServer((_, response) => response.writeHead(codes.shift()!).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const folder = createTempDir('join-');
  onTestFinished(() => {
    server.close();
  });
  const cluster = { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  const kubeconfig = `${folder}/config`;
  const contexts = [{ name: 'a', context: { cluster: 'a' } }];
  writeFileSync(kubeconfig, JSON.stringify({ contexts, clusters: [{ name: 'a', cluster }] }));
  const { signal } = new AbortController();
  const defaults = { catalog: [], own: [], root: null, print: () => {}, signal };
  const problem = await join({ kubeconfig, context: 'a', namespace: 'course', ...defaults });
  expect(problem?.message).toContain('401');
});
