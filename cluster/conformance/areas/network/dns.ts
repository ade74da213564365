import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../pods.ts';

const suspect = 'addons/cluster-dns';

/**
 * Starts the Pod that runs DNS queries. It has the hostname `querier` in the headless Service
 * `group`, and also backs the regular Service `single`.
 */
async function startQuerier(cluster: ConformanceClient): Promise<void> {
  const selector = { name: 'pod' };
  // Go clients send 0 for an unset targetPort.
  const ports = [{ name: 'http', port: 80, targetPort: 0 }];
  await cluster.create('services', {
    metadata: { name: 'group' },
    spec: { clusterIP: 'None', selector, ports },
  });
  await cluster.create('services', { metadata: { name: 'single' }, spec: { selector, ports } });
  const hostnameSpec = { hostname: 'querier', subdomain: 'group' };
  await startPod(cluster, makePod('pod', { image: agnhost }, hostnameSpec));
}

/** Waits until dig returns a record for each name, over both UDP and TCP. */
async function waitForDnsRecords(
  cluster: ConformanceClient,
  names: readonly string[],
): Promise<void> {
  for (const name of names) {
    const type = name.startsWith('_') ? 'SRV' : name.endsWith('arpa') ? 'PTR' : 'A';
    for (const transport of ['+notcp', '+tcp']) {
      const command = ['dig', transport, '+noall', '+answer', '+search', name, type];
      const resolves = async () => (await cluster.exec('pod', command)).stdout.trim() !== '';
      await cluster.eventually(resolves, true, 30);
    }
  }
}

/** Waits until the Pod resolves each name to its own IP through the system resolver. */
async function waitForHostEntries(
  cluster: ConformanceClient,
  names: readonly string[],
): Promise<void> {
  const { status } = await cluster.get(cluster.url('pods', 'pod'));
  for (const name of names) {
    const resolve = async () =>
      (await cluster.exec('pod', ['getent', 'hosts', name])).stdout.split(/\s/)[0];
    await cluster.eventually(resolve, status.podIP, 30);
  }
}

/** Upstream: test/e2e/network/dns.go. */
export const dnsChecks: readonly ConformanceCheck[] = [
  {
    name: 'DNS should provide DNS for the cluster',
    suspect,
    async run(cluster) {
      await startPod(cluster, makePod('pod', { image: agnhost }));
      await waitForDnsRecords(cluster, ['kubernetes.default.svc.cluster.local']);
    },
  },
  {
    name: 'DNS should provide /etc/hosts entries for the cluster',
    async run(cluster) {
      const hostnameSpec = { hostname: 'querier', subdomain: 'nobody' };
      await startPod(cluster, makePod('pod', { image: agnhost }, hostnameSpec));
      const fqdn = `querier.nobody.${cluster.namespace}.svc.cluster.local`;
      await waitForHostEntries(cluster, [fqdn, 'querier']);
    },
  },
  {
    name: 'DNS should provide DNS for services',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      const { spec } = await cluster.get(cluster.url('services', 'single'));
      const domain = `${cluster.namespace}.svc.cluster.local`;
      await waitForDnsRecords(cluster, [
        `group.${domain}`,
        `_http._tcp.group.${domain}`,
        `_http._tcp.single.${domain}`,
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
      await waitForDnsRecords(cluster, [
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
      const fqdn = `querier.group.${cluster.namespace}.svc.cluster.local`;
      await waitForHostEntries(cluster, [fqdn, 'querier']);
      await waitForDnsRecords(cluster, [fqdn]);
    },
  },
  {
    name: 'DNS should provide DNS for pods for Subdomain',
    suspect,
    async run(cluster) {
      await startQuerier(cluster);
      await waitForDnsRecords(cluster, [`group.${cluster.namespace}.svc.cluster.local`]);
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
      const resolve = async (type: string) =>
        (await cluster.exec('pod', ['dig', '+short', name, type])).stdout.trim();
      await cluster.eventually(() => resolve('CNAME'), 'foo.example.com.', 30);
      await cluster.request('PATCH', url, { spec: { externalName: 'bar.example.com' } });
      await cluster.eventually(() => resolve('CNAME'), 'bar.example.com.', 30);
      const ports = [{ port: 80 }];
      const changed = await cluster.request('PATCH', url, {
        spec: { type: 'ClusterIP', externalName: null, ports },
      });
      await cluster.eventually(() => resolve('A'), changed.spec.clusterIP, 30);
    },
  },
  {
    name: 'DNS should support configurable pod DNS nameservers',
    needs: ['isolation'],
    async run(cluster) {
      const dnsConfig = { nameservers: ['1.1.1.1'], searches: ['resolv.conf.local'] };
      const dnsSpec = { dnsPolicy: 'None', dnsConfig };
      await startPod(cluster, makePod('pod', { image: agnhost }, dnsSpec));
      const runAgnhost = async (subcommand: string) =>
        (await cluster.exec('pod', ['/agnhost', subcommand])).stdout.trim();
      await cluster.eventually(() => runAgnhost('dns-suffix'), 'resolv.conf.local', 10);
      cluster.expect(await runAgnhost('dns-server-list'), '1.1.1.1');
    },
  },
];
