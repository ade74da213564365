import { it } from 'vitest';
import { createDnsServer, expectAnswer } from '../harness.ts';
import { beingDeleted, service } from '../objects.ts';

/** Tests lookups of Services that have a cluster IP (rules 1 to 5). */
export function testClusterIps(): void {
  const web = service('shop/web', '10.96.0.7');

  it('resolves a Service to its cluster IP', () => {
    const { query } = createDnsServer({ services: [service('shop/db', '10.96.0.8'), web] });
    expectAnswer(query('web.shop.svc.cluster.local'), 'Rules 5 and 4').toBe('NOERROR, A 10.96.0.7');
    expectAnswer(query('db.shop.svc.cluster.local'), 'Rules 5 and 4').toBe('NOERROR, A 10.96.0.8');
  });

  it("returns NXDOMAIN for a name that doesn't exist", () => {
    const { query } = createDnsServer({ services: [web], namespaces: ['shop', 'bank'] });
    expectAnswer(query('wep.shop.svc.cluster.local'), 'Rule 3: There is no Service wep').toBe(
      'NXDOMAIN',
    );
    expectAnswer(
      query('web.bank.svc.cluster.local'),
      'Rule 3: There is no Service web in the namespace bank',
    ).toBe('NXDOMAIN');
    expectAnswer(
      query('web.cluster.local'),
      "Rules 2 and 3: The name ends in .cluster.local, but doesn't exist",
    ).toBe('NXDOMAIN');
    expectAnswer(query('web.shop.svc.cluster.local'), 'Rule 4').toBe('NOERROR, A 10.96.0.7');
  });

  it('returns NOERROR for a name with no records of the requested type', () => {
    const { query } = createDnsServer({ services: [web] });
    expectAnswer(
      query('web.shop.svc.cluster.local', 'AAAA'),
      'Rule 4: The name exists, but has only an A record',
    ).toBe('NOERROR');
    expectAnswer(
      query('web.shop.svc.cluster.local', 'TXT'),
      'Rule 4: The name exists, but has only an A record',
    ).toBe('NOERROR');
    expectAnswer(
      query('shop.svc.cluster.local'),
      "Rule 4: A namespace's name exists, and #recordsOf returns [] for it",
    ).toBe('NOERROR');
  });

  it('resolves a Service that has both an IPv4 and an IPv6 address', () => {
    const { query } = createDnsServer({ services: [service('shop/web', 'fd00::7 10.96.0.7')] });
    expectAnswer(query('web.shop.svc.cluster.local'), 'Rule 5').toBe('NOERROR, A 10.96.0.7');
    expectAnswer(query('web.shop.svc.cluster.local', 'AAAA'), 'Rule 5').toBe(
      'NOERROR, AAAA fd00::7',
    );
  });

  it('uses only the cluster IPs, whatever other fields a Service has', () => {
    const outside = { externalIPs: ['203.0.113.5'] };
    const { metadata, spec } = service('shop/web', '10.96.0.7', {
      type: 'LoadBalancer',
      ...outside,
    });
    const status = { loadBalancer: { ingress: [{ ip: '203.0.113.9' }] } };
    const { query, listers } = createDnsServer({ services: [{ metadata, spec, status }] });
    expectAnswer(
      query('web.shop.svc.cluster.local'),
      'Rule 5: The Service has the type LoadBalancer, at 203.0.113.9, and the external IP 203.0.113.5',
    ).toBe('NOERROR, A 10.96.0.7');
    listers.reset({ services: [beingDeleted(web)] });
    expectAnswer(
      query('web.shop.svc.cluster.local'),
      'Rule 5: The Service is being deleted, but still exists',
    ).toBe('NOERROR, A 10.96.0.7');
  });

  it('refuses names in other domains', () => {
    const { query } = createDnsServer({ services: [web] });
    for (const name of [
      'example.com',
      'web.shop',
      'cluster-local',
      'web.shop.svc.cluster.local.example.com',
    ])
      expectAnswer(query(name), "Rule 2: The name doesn't end in .cluster.local").toBe('REFUSED');
    expectAnswer(
      query('web.shop.svc.mycluster.local'),
      'Rule 2: The name ends in cluster.local, but without a dot before it',
    ).toBe('REFUSED');
    expectAnswer(
      query('cluster.local'),
      'Rule 2: The name cluster.local itself exists, with no records',
    ).toBe('NOERROR');
  });

  it('ignores case', () => {
    const { query } = createDnsServer({ services: [web] });
    expectAnswer(query('Web.SHOP.svc.Cluster.Local'), 'Rule 1').toBe('NOERROR, A 10.96.0.7');
    expectAnswer(query('Example.COM'), 'Rules 1 and 2').toBe('REFUSED');
  });

  it('answers each query from the current objects', () => {
    const { query, listers } = createDnsServer({ services: [web] });
    expectAnswer(query('web.shop.svc.cluster.local'), 'Rule 5').toBe('NOERROR, A 10.96.0.7');
    listers.reset({ services: [service('shop/web', '10.96.0.9')] });
    expectAnswer(
      query('web.shop.svc.cluster.local'),
      'Rule 5: Since the previous query, the address has changed from 10.96.0.7',
    ).toBe('NOERROR, A 10.96.0.9');
    listers.reset({ namespaces: ['shop'] });
    expectAnswer(
      query('web.shop.svc.cluster.local'),
      'Rule 3: Since the previous query, the Service has been deleted',
    ).toBe('NXDOMAIN');
  });
}
