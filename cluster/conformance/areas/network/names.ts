import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';

const suspect = 'addons/cluster-dns';

/** A Pod of the headless Service `group`, called `querier` there. Looks names up. */
async function startQuerier(cluster: ConformanceClient): Promise<void> {
  const selector = { name: 'pod' };
  // Programs in Go send a 0 for what they leave out.
  const ports = [{ name: 'http', port: 80, targetPort: 0 }];
  await cluster.create('services', {
    metadata: { name: 'group' },
    spec: { clusterIP: 'None', selector, ports },
  });
  await cluster.create('services', { metadata: { name: 'single' }, spec: { selector, ports } });
  const place = { hostname: 'querier', subdomain: 'group' };
  await startPod(cluster, makePod('pod', { image: agnhost }, place));
}

/** Waits until dig finds something for each of these names, over UDP and TCP. */
async function awaitRecords(cluster: ConformanceClient, names: readonly string[]): Promise<void> {
  for (const name of names) {
    const type = name.startsWith('_') ? 'SRV' : name.endsWith('arpa') ? 'PTR' : 'A';
    for (const way of ['+notcp', '+tcp']) {
      const command = ['dig', way, '+noall', '+answer', '+search', name, type];
      const isKnown = async () => (await cluster.exec('pod', command)).stdout.trim() !== '';
      await cluster.eventually(isKnown, true, 30);
    }
  }
}

/** Waits until a Pod finds an address for each of these names as any program does. */
async function awaitHosts(cluster: ConformanceClient, names: readonly string[]): Promise<void> {
  const { status } = await cluster.get(cluster.url('pods', 'pod'));
  for (const name of names) {
    const find = async () =>
      (await cluster.exec('pod', ['getent', 'hosts', name])).stdout.split(/\s/)[0];
    await cluster.eventually(find, status.podIP, 30);
  }
}

/** Upstream: test/e2e/network/dns.go. */
export const nameChecks: readonly ConformanceCheck[] = [
  {
    name: 'DNS should provide DNS for the cluster',
    suspect,
    async run(cluster) {
      await startPod(cluster, makePod('pod', { image: agnhost }));
      await awaitRecords(cluster, ['kubernetes.default.svc.cluster.local']);
    },
  },
  {
    name: 'DNS should provide /etc/hosts entries for the cluster',
    async run(cluster) {
      const place = { hostname: 'querier', subdomain: 'nobody' };
      await startPod(cluster, makePod('pod', { image: agnhost }, place));
      const long = `querier.nobody.${cluster.namespace}.svc.cluster.local`;
      await awaitHosts(cluster, [long, 'querier']);
    },
  },
  {
    name: 'DNS should provide DNS for services',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      const { spec } = await cluster.get(cluster.url('services', 'single'));
      const end = `${cluster.namespace}.svc.cluster.local`;
      await awaitRecords(cluster, [
        `group.${end}`,
        `_http._tcp.group.${end}`,
        `_http._tcp.single.${end}`,
        `${spec.clusterIP.split('.').reverse().join('.')}.in-addr.arpa`,
      ]);
    },
  },
  {
    name: 'DNS should resolve DNS of partial qualified names for services',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      const { namespace } = cluster;
      await awaitRecords(cluster, [
        'group',
        `group.${namespace}`,
        `group.${namespace}.svc`,
        `_http._tcp.group.${namespace}.svc`,
        `_http._tcp.single.${namespace}.svc`,
      ]);
    },
  },
  {
    name: 'DNS should provide DNS for pods for Hostname',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      const long = `querier.group.${cluster.namespace}.svc.cluster.local`;
      await awaitHosts(cluster, [long, 'querier']);
      await awaitRecords(cluster, [long]);
    },
  },
  {
    name: 'DNS should provide DNS for pods for Subdomain',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      await awaitRecords(cluster, [`group.${cluster.namespace}.svc.cluster.local`]);
    },
  },
  {
    name: 'DNS should provide DNS for ExternalName services',
    suspect,
    async run(cluster) {
      const url = cluster.url('services', 'outside');
      await startPod(cluster, makePod('pod', { image: agnhost }));
      const spec = { type: 'ExternalName', externalName: 'foo.example.com' };
      await cluster.create('services', { metadata: { name: 'outside' }, spec });
      const name = `outside.${cluster.namespace}.svc.cluster.local`;
      const find = async (type: string) =>
        (await cluster.exec('pod', ['dig', '+short', name, type])).stdout.trim();
      await cluster.eventually(() => find('CNAME'), 'foo.example.com.', 30);
      await cluster.request('PATCH', url, { spec: { externalName: 'bar.example.com' } });
      await cluster.eventually(() => find('CNAME'), 'bar.example.com.', 30);
      const ports = [{ port: 80 }];
      const changed = await cluster.request('PATCH', url, {
        spec: { type: 'ClusterIP', externalName: null, ports },
      });
      await cluster.eventually(() => find('A'), changed.spec.clusterIP, 30);
    },
  },
  {
    name: 'DNS should support configurable pod DNS nameservers',
    needs: ['walls'],
    async run(cluster) {
      const dnsConfig = { nameservers: ['1.1.1.1'], searches: ['resolv.conf.local'] };
      const own = { dnsPolicy: 'None', dnsConfig };
      await startPod(cluster, makePod('pod', { image: agnhost }, own));
      const read = async (what: string) =>
        (await cluster.exec('pod', ['/agnhost', what])).stdout.trim();
      await cluster.eventually(() => read('dns-suffix'), 'resolv.conf.local', 10);
      cluster.expect(await read('dns-server-list'), '1.1.1.1');
    },
  },
];
