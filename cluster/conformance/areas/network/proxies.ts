import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';
import { createService } from './services.ts';

/** Starts a Pod that echoes requests as JSON, and a Service for it. Returns the URLs of both. */
async function startPorter(cluster: ConformanceClient): Promise<string[]> {
  const env = [{ name: 'SERVE_PORT_80', value: 'foo' }];
  const command = ['/agnhost', 'porter', '--json-response'];
  const pod = makePod('porter', { image: agnhost, command, env });
  pod.metadata!.labels = { app: 'web' };
  await startPod(cluster, pod);
  await createService(cluster, { ports: [{ port: 80 }] });
  return [cluster.url('pods', 'porter'), cluster.url('services', 'web')];
}

/** Sends a request through the proxy and verifies that the Pod saw the same method. */
async function verifyMethod(
  cluster: ConformanceClient,
  method: string,
  url: string,
): Promise<void> {
  const send = () => cluster.send(method, url, { accept: '*/*' });
  await cluster.eventually(async () => (await send()).status, 200, 30);
  if (method !== 'HEAD') cluster.expect((await send()).body, { Method: method, Body: 'foo' });
}

const methods = ['DELETE', 'OPTIONS', 'PATCH', 'POST', 'PUT'];
const link = (path: string) => `<a href="${path}">test</a>`;

/** Upstream: test/e2e/network/proxy.go. */
export const proxyChecks: readonly ConformanceCheck[] = [
  {
    name: 'Proxy version v1 A set of valid responses are returned for both pod and service ProxyWithPath',
    async run(cluster) {
      for (const baseUrl of await startPorter(cluster)) {
        for (const method of ['GET', 'HEAD', ...methods])
          await verifyMethod(cluster, method, `${baseUrl}/proxy/some/path/with/${method}`);
      }
    },
  },
  {
    name: 'Proxy version v1 A set of valid responses are returned for both pod and service Proxy',
    async run(cluster) {
      for (const baseUrl of await startPorter(cluster)) {
        for (const method of methods)
          await verifyMethod(cluster, method, `${baseUrl}/proxy?method=${method}`);
        for (const method of ['GET', 'HEAD']) {
          const url = `${baseUrl}/proxy?method=${method}`;
          const { status, headers } = await cluster.send(method, url);
          cluster.expect([status, headers.location], [301, `${baseUrl}/proxy/?method=${method}`]);
        }
      }
    },
  },
  {
    name: 'Proxy version v1 should proxy through a service and a pod',
    async run(cluster) {
      const porterEnv = {
        SERVE_PORT_80: link('/rewriteme'),
        SERVE_PORT_160: 'foo',
        SERVE_PORT_162: 'bar',
        SERVE_TLS_PORT_443: link('/tlsrewriteme'),
        SERVE_TLS_PORT_460: 'tls baz',
      };
      const env = Object.entries(porterEnv).map(([name, value]) => ({ name, value }));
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
      const serviceProxyUrl = (name: string) => `${cluster.url('services', name)}/proxy`;
      const podProxyUrl = (name: string) => `${cluster.url('pods', name)}/proxy`;
      const pages = {
        [serviceProxyUrl('web:one')]: 'foo',
        [serviceProxyUrl('http:web:two')]: 'bar',
        [serviceProxyUrl('https:web:secure')]: 'tls baz',
        [podProxyUrl('porter')]: 'foo',
        [podProxyUrl('porter:80')]: link(`${podProxyUrl('porter:80')}/rewriteme`),
        [podProxyUrl('http:porter:162')]: 'bar',
        [podProxyUrl('https:porter:443')]: link(`${podProxyUrl('https:porter:443')}/tlsrewriteme`),
      };
      for (const [url, page] of Object.entries(pages)) {
        const getPage = () => cluster.getText(`${url}/`);
        await cluster.eventually(getPage, page, 30);
      }
    },
  },
];
