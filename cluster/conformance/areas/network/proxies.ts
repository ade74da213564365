import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';
import { createService } from './services.ts';

/** Starts a Pod that says what was asked as JSON, and a Service for it. Gives the places of both. */
async function startPorter(cluster: ConformanceClient): Promise<string[]> {
  const env = [{ name: 'SERVE_PORT_80', value: 'foo' }];
  const command = ['/agnhost', 'porter', '--json-response'];
  const pod = makePod('porter', { image: agnhost, command, env });
  pod.metadata!.labels = { app: 'web' };
  await startPod(cluster, pod);
  await createService(cluster, { ports: [{ port: 80 }] });
  return [cluster.url('pods', 'porter'), cluster.url('services', 'web')];
}

/** Asks with a method, and expects to read of it. */
async function tryMethod(cluster: ConformanceClient, method: string, url: string): Promise<void> {
  const ask = () => cluster.send(method, url, { accept: '*/*' });
  await cluster.eventually(async () => (await ask()).status, 200, 30);
  if (method !== 'HEAD') cluster.expect((await ask()).body, { Method: method, Body: 'foo' });
}

const methods = ['DELETE', 'OPTIONS', 'PATCH', 'POST', 'PUT'];
const link = (path: string) => `<a href="${path}">test</a>`;

/** Upstream: test/e2e/network/proxy.go. */
export const proxyChecks: readonly ConformanceCheck[] = [
  {
    name: 'Proxy version v1 A set of valid responses are returned for both pod and service ProxyWithPath',
    async run(cluster) {
      for (const place of await startPorter(cluster))
        for (const method of ['GET', 'HEAD', ...methods])
          await tryMethod(cluster, method, `${place}/proxy/some/path/with/${method}`);
    },
  },
  {
    name: 'Proxy version v1 A set of valid responses are returned for both pod and service Proxy',
    async run(cluster) {
      for (const place of await startPorter(cluster)) {
        for (const method of methods)
          await tryMethod(cluster, method, `${place}/proxy?method=${method}`);
        for (const method of ['GET', 'HEAD']) {
          const url = `${place}/proxy?method=${method}`;
          const { status, headers } = await cluster.send(method, url);
          cluster.expect([status, headers.location], [301, `${place}/proxy/?method=${method}`]);
        }
      }
    },
  },
  {
    name: 'Proxy version v1 should proxy through a service and a pod',
    async run(cluster) {
      const serve = {
        SERVE_PORT_80: link('/rewriteme'),
        SERVE_PORT_160: 'foo',
        SERVE_PORT_162: 'bar',
        SERVE_TLS_PORT_443: link('/tlsrewriteme'),
        SERVE_TLS_PORT_460: 'tls baz',
      };
      const env = Object.entries(serve).map(([name, value]) => ({ name, value }));
      const ports = [
        { name: 'dest1', containerPort: 160 },
        { name: 'tlsdest1', containerPort: 460 },
      ];
      const porter = makePod('porter', { image: agnhost, args: ['porter'], env, ports });
      porter.metadata!.labels = { app: 'web' };
      await startPod(cluster, porter);
      await createService(cluster, {
        ports: [
          { name: 'one', port: 80, targetPort: 'dest1' },
          { name: 'two', port: 81, targetPort: 162 },
          { name: 'secure', port: 443, targetPort: 'tlsdest1' },
        ],
      });
      const service = (name: string) => `${cluster.url('services', name)}/proxy`;
      const pod = (name: string) => `${cluster.url('pods', name)}/proxy`;
      const pages = {
        [service('web:one')]: 'foo',
        [service('http:web:two')]: 'bar',
        [service('https:web:secure')]: 'tls baz',
        [pod('porter')]: 'foo',
        [pod('porter:80')]: link(`${pod('porter:80')}/rewriteme`),
        [pod('http:porter:162')]: 'bar',
        [pod('https:porter:443')]: link(`${pod('https:porter:443')}/tlsrewriteme`),
      };
      for (const [url, page] of Object.entries(pages)) {
        const ask = async () => (await cluster.send('GET', `${url}/`, { accept: '*/*' })).text;
        await cluster.eventually(ask, page, 30);
      }
    },
  },
];
