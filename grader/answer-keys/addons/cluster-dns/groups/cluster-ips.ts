import { expect, it } from 'vitest';
import { createDnsServer } from '../harness.ts';
import { beingDeleted, service } from '../objects.ts';

/** Tests lookups of Services that have a cluster IP (rules 1 to 5). */
export function testClusterIps(): void {
  const web = service('shop/web', '10.96.0.7');

  it('resolves a Service to its cluster IP', () => {
    const { query } = createDnsServer({ services: [service('shop/db', '10.96.0.8'), web] });
    expect(query('web.shop.svc.cluster.local'), 'rule 5').toBe('NOERROR, A 10.96.0.7');
    expect(query('db.shop.svc.cluster.local'), 'rule 5').toBe('NOERROR, A 10.96.0.8');
  });

  it("returns NXDOMAIN for a name that doesn't exist", () => {
    const { query } = createDnsServer({ services: [web], namespaces: ['shop', 'bank'] });
    expect(query('wep.shop.svc.cluster.local'), 'rule 3').toBe('NXDOMAIN');
    expect(query('web.bank.svc.cluster.local'), 'rule 3').toBe('NXDOMAIN');
    expect(query('web.cluster.local'), "rule 3: rule 2 doesn't refuse this name").toBe('NXDOMAIN');
    expect(query('web.shop.svc.cluster.local'), 'rule 4').toBe('NOERROR, A 10.96.0.7');
  });

  it('returns NOERROR for a name with no records of the requested type', () => {
    const { query } = createDnsServer({ services: [web] });
    expect(query('web.shop.svc.cluster.local', 'AAAA'), 'rule 4').toBe('NOERROR');
    expect(query('web.shop.svc.cluster.local', 'TXT'), 'rule 4').toBe('NOERROR');
    expect(query('shop.svc.cluster.local'), 'rule 4').toBe('NOERROR');
  });

  it('resolves a Service that has both an IPv4 and an IPv6 address', () => {
    const { query } = createDnsServer({ services: [service('shop/web', 'fd00::7 10.96.0.7')] });
    expect(query('web.shop.svc.cluster.local'), 'rule 5').toBe('NOERROR, A 10.96.0.7');
    expect(query('web.shop.svc.cluster.local', 'AAAA'), 'rule 5').toBe('NOERROR, AAAA fd00::7');
  });

  it('uses only the cluster IPs, whatever other fields a Service has', () => {
    const outside = { externalIPs: ['203.0.113.5'] };
    const { metadata, spec } = service('shop/web', '10.96.0.7', {
      type: 'LoadBalancer',
      ...outside,
    });
    const status = { loadBalancer: { ingress: [{ ip: '203.0.113.9' }] } };
    const { query, listers } = createDnsServer({ services: [{ metadata, spec, status }] });
    expect(query('web.shop.svc.cluster.local'), 'rule 5: a LoadBalancer').toBe(
      'NOERROR, A 10.96.0.7',
    );
    listers.reset({ services: [beingDeleted(web)] });
    expect(
      query('web.shop.svc.cluster.local'),
      'rule 5: the Service is being deleted, but still exists',
    ).toBe('NOERROR, A 10.96.0.7');
  });

  it('ignores case', () => {
    const { query } = createDnsServer({ services: [web] });
    expect(query('Web.SHOP.svc.Cluster.Local'), 'rule 1').toBe('NOERROR, A 10.96.0.7');
    expect(query('Example.COM'), 'rules 1 and 2').toBe('REFUSED');
  });

  it('refuses names in other domains', () => {
    const { query } = createDnsServer({ services: [web] });
    for (const name of [
      'example.com',
      'web.shop',
      'cluster-local',
      'web.shop.svc.cluster.local.example.com',
    ])
      expect(query(name), `rule 2: ${name}`).toBe('REFUSED');
    expect(query('web.shop.svc.mycluster.local'), 'rule 2').toBe('REFUSED');
    expect(query('cluster.local'), 'rule 2: this name belongs to the cluster').toBe('NOERROR');
  });

  it('answers each query from the current objects', () => {
    const { query, listers } = createDnsServer({ services: [web] });
    expect(query('web.shop.svc.cluster.local')).toBe('NOERROR, A 10.96.0.7');
    listers.reset({ services: [service('shop/web', '10.96.0.9')] });
    expect(query('web.shop.svc.cluster.local'), 'after the Service is recreated').toBe(
      'NOERROR, A 10.96.0.9',
    );
    listers.reset({ namespaces: ['shop'] });
    expect(query('web.shop.svc.cluster.local'), 'after the Service is deleted').toBe('NXDOMAIN');
  });
}
