import { expect, it } from 'vitest';
import { createDnsServer } from '../harness.ts';
import { beingDeleted, externalName, pod, service } from '../objects.ts';

/** Tests ExternalName Services and Pod records (rules 12 and 13). */
export function testAliasesAndPodNames(): void {
  it('resolves an ExternalName Service to a CNAME record', () => {
    const services = [
      externalName('shop/bank', 'api.bank.example'),
      service('shop/web', '10.96.0.7'),
    ];
    const { query } = createDnsServer({ services });
    const name = 'bank.shop.svc.cluster.local';
    expect(query(name, 'CNAME'), 'rule 12').toBe('NOERROR, CNAME api.bank.example');
    expect(query(name, 'A'), 'rule 12').toBe('NOERROR, CNAME api.bank.example');
    expect(query(name, 'AAAA'), 'rule 12').toBe('NOERROR, CNAME api.bank.example');
    expect(query('web.shop.svc.cluster.local'), 'rule 5').toBe('NOERROR, A 10.96.0.7');
  });

  it('returns the CNAME record for any query type', () => {
    const { query } = createDnsServer({
      services: [externalName('shop/bank', 'api.bank.example')],
    });
    for (const type of ['TXT', 'MX', 'SRV'])
      expect(query('bank.shop.svc.cluster.local', type), `rule 12: a query of type ${type}`).toBe(
        'NOERROR, CNAME api.bank.example',
      );
  });

  it('resolves a Pod by its address', () => {
    const pods = [pod('shop/new'), pod('shop/web-1', '10.244.1.7'), pod('shop/web-2', 'fd00::7')];
    const { query } = createDnsServer({ pods });
    expect(query('10-244-1-7.shop.pod.cluster.local'), 'rule 13').toBe('NOERROR, A 10.244.1.7');
    expect(query('fd00--7.shop.pod.cluster.local', 'AAAA'), 'rule 13').toBe(
      'NOERROR, AAAA fd00::7',
    );
  });

  it('distinguishes addresses that have the same digits', () => {
    const { query } = createDnsServer({
      pods: [
        pod('shop/a', '10.24.41.4'),
        pod('shop/b', '10.244.1.4'),
        pod('shop2/c', '10.244.1.5'),
      ],
    });
    expect(query('10-244-1-4.shop.pod.cluster.local'), 'rule 13').toBe('NOERROR, A 10.244.1.4');
    expect(query('10-244-1-4.shop.pod.cluster.local', 'AAAA'), 'rule 4').toBe('NOERROR');
    expect(query('10-244-1-5.shop.pod.cluster.local'), 'rule 13').toBe('NXDOMAIN');
  });

  it('uses only the podIP, whatever state the Pod is in', () => {
    const pods = [
      { ...pod('shop/starting'), status: { phase: 'Pending', podIP: '10.244.1.7' } },
      beingDeleted(pod('shop/leaving', '10.244.1.8')),
      { ...pod('shop/agent', '172.18.0.2'), spec: { hostNetwork: true, containers: [] } },
      { ...pod('shop/new'), status: { phase: 'Pending', hostIP: '172.18.0.3' } },
    ];
    const { query } = createDnsServer({ pods });
    const find = (label: string) => query(`${label}.shop.pod.cluster.local`);
    expect(find('10-244-1-7'), 'rule 13: the Pod is pending').toBe('NOERROR, A 10.244.1.7');
    expect(find('10-244-1-8'), 'rule 13: the Pod is being deleted').toBe('NOERROR, A 10.244.1.8');
    expect(find('172-18-0-2'), "rule 13: the Pod uses its node's network").toBe(
      'NOERROR, A 172.18.0.2',
    );
    expect(find('172-18-0-3'), 'rule 13: this is a hostIP').toBe('NXDOMAIN');
  });

  it('resolves a Pod only in its namespace, and only while it exists', () => {
    const pods = [pod('shop/web-1', '10.244.1.7'), pod('shop/web-2', '10.244.1.75')];
    const cluster = { pods, namespaces: ['shop', 'bank'] };
    const { query, listers } = createDnsServer(cluster);
    expect(query('10-244-1-7.bank.pod.cluster.local'), 'rule 13').toBe('NXDOMAIN');
    expect(query('10-244-1-70.shop.pod.cluster.local'), 'rule 13').toBe('NXDOMAIN');
    expect(query('10-244-1-7.shop.pod.cluster.local'), 'rule 13').toBe('NOERROR, A 10.244.1.7');
    listers.reset({ namespaces: ['shop'] });
    expect(query('10-244-1-7.shop.pod.cluster.local'), 'after the Pod is deleted').toBe('NXDOMAIN');
  });
}
