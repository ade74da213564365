import { it } from 'vitest';
import { createDnsServer, expectAnswer } from '../harness.ts';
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
    expectAnswer(query(name, 'CNAME'), 'Rule 12').toBe('NOERROR, CNAME api.bank.example');
    expectAnswer(query(name, 'A'), 'Rule 12: A CNAME record answers a query of any type').toBe(
      'NOERROR, CNAME api.bank.example',
    );
    expectAnswer(query(name, 'AAAA'), 'Rule 12: A CNAME record answers a query of any type').toBe(
      'NOERROR, CNAME api.bank.example',
    );
    expectAnswer(query('web.shop.svc.cluster.local'), 'Rule 5').toBe('NOERROR, A 10.96.0.7');
  });

  it('returns the CNAME record for any query type', () => {
    const { query } = createDnsServer({
      services: [externalName('shop/bank', 'api.bank.example')],
    });
    for (const type of ['TXT', 'MX', 'SRV'])
      expectAnswer(
        query('bank.shop.svc.cluster.local', type),
        'Rule 12: A CNAME record answers a query of any type',
      ).toBe('NOERROR, CNAME api.bank.example');
  });

  it('resolves a Pod by its address', () => {
    const pods = [pod('shop/new'), pod('shop/web-1', '10.244.1.7'), pod('shop/web-2', 'fd00::7')];
    const { query } = createDnsServer({ pods });
    expectAnswer(query('10-244-1-7.shop.pod.cluster.local'), 'Rule 13').toBe(
      'NOERROR, A 10.244.1.7',
    );
    expectAnswer(query('fd00--7.shop.pod.cluster.local', 'AAAA'), 'Rule 13').toBe(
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
    expectAnswer(query('10-244-1-4.shop.pod.cluster.local'), 'Rule 13').toBe(
      'NOERROR, A 10.244.1.4',
    );
    expectAnswer(
      query('10-244-1-4.shop.pod.cluster.local', 'AAAA'),
      'Rule 4: The name exists, but has only an A record',
    ).toBe('NOERROR');
    expectAnswer(
      query('10-244-1-5.shop.pod.cluster.local'),
      'Rule 13: The Pod with this address is in shop2, not shop',
    ).toBe('NXDOMAIN');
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
    expectAnswer(find('10-244-1-7'), 'Rule 13: The Pod is pending').toBe('NOERROR, A 10.244.1.7');
    expectAnswer(find('10-244-1-8'), 'Rule 13: The Pod is being deleted').toBe(
      'NOERROR, A 10.244.1.8',
    );
    expectAnswer(find('172-18-0-2'), "Rule 13: The Pod uses its node's network").toBe(
      'NOERROR, A 172.18.0.2',
    );
    expectAnswer(
      find('172-18-0-3'),
      'Rule 13: This address is the hostIP of shop/new, not a podIP',
    ).toBe('NXDOMAIN');
  });

  it('resolves a Pod only in its namespace, and only while it exists', () => {
    const pods = [pod('shop/web-1', '10.244.1.7'), pod('shop/web-2', '10.244.1.75')];
    const cluster = { pods, namespaces: ['shop', 'bank'] };
    const { query, listers } = createDnsServer(cluster);
    expectAnswer(
      query('10-244-1-7.bank.pod.cluster.local'),
      'Rule 13: The Pod with this address is in shop, not bank',
    ).toBe('NXDOMAIN');
    expectAnswer(
      query('10-244-1-70.shop.pod.cluster.local'),
      'Rule 13: No Pod has the address 10.244.1.70',
    ).toBe('NXDOMAIN');
    expectAnswer(query('10-244-1-7.shop.pod.cluster.local'), 'Rule 13').toBe(
      'NOERROR, A 10.244.1.7',
    );
    listers.reset({ namespaces: ['shop'] });
    expectAnswer(
      query('10-244-1-7.shop.pod.cluster.local'),
      'Rule 13: Since the previous query, the Pod has been deleted',
    ).toBe('NXDOMAIN');
  });
}
