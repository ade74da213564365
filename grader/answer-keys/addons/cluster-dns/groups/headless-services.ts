import { expect, it } from 'vitest';
import { createDnsServer } from '../harness.ts';
import { service, slice } from '../objects.ts';

/**
 * Tests lookups of headless Services and their endpoints (rules 6 to 9 in the exercise's brief.md).
 * `slice` takes endpoints written as `address [hostname or -] [state]`, with `+` joining several
 * addresses. They're ready by default. `sick` is unready, `leaving` is terminating, `published` is
 * terminating but marked ready, and `unknown` has no conditions.
 */
export function testHeadlessServices(): void {
  const db = service('shop/db', 'None');
  const name = 'db.shop.svc.cluster.local';

  it('resolves a headless Service to its endpoints', () => {
    const endpointSlices = [slice('shop/db', '10.244.1.4, 10.244.2.5')];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 9').toBe('NOERROR, A 10.244.1.4, A 10.244.2.5');
  });

  it('returns every endpoint of a large Service', () => {
    const addresses = Array.from({ length: 120 }, (_, i) => `10.244.1.${i + 10}`);
    const endpointSlices = [slice('shop/db', addresses.join(', '))];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    const records = query(name).split(', ').slice(1);
    expect(records.length, 'rule 9: the number of records for 120 endpoints').toBe(120);
  });

  it("uses all of the Service's slices, and no others", () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4'),
      slice('shop/db-2', '10.244.1.9'),
      slice('bank/db', '10.244.1.8'),
      slice('shop/db', '10.244.2.5'),
      slice('shop/db', 'fd00::5'),
      { ...slice('shop/db', '10.244.1.7'), metadata: { namespace: 'shop', name: 'db' } },
    ];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 6').toBe('NOERROR, A 10.244.1.4, A 10.244.2.5');
    expect(query(name, 'AAAA'), 'rule 6').toBe('NOERROR, AAAA fd00::5');
  });

  it('uses a slice whatever its name, even one created by hand', () => {
    const labels = {
      'kubernetes.io/service-name': 'db',
      'endpointslice.kubernetes.io/managed-by': 'staff',
    };
    const metadata = { namespace: 'shop', name: 'old-servers', labels };
    const endpointSlices = [{ ...slice('shop/db', '10.244.1.4'), metadata }];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 6').toBe('NOERROR, A 10.244.1.4');
  });

  it('includes only ready endpoints', () => {
    const endpoints = '10.244.1.4 - sick, 10.244.1.5, 10.244.1.6 - leaving, 10.244.1.7 - published';
    const endpointSlices = [slice('shop/db', endpoints)];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 7: only the `ready` condition matters').toBe(
      'NOERROR, A 10.244.1.5, A 10.244.1.7',
    );
  });

  it('treats an endpoint with unknown readiness as ready', () => {
    const endpointSlices = [slice('shop/db', '10.244.1.4 - unknown')];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 7').toBe('NOERROR, A 10.244.1.4');
  });

  it('treats an endpoint as ready if only its ready condition is missing', () => {
    const endpoints = [{ addresses: ['10.244.1.4'], conditions: { terminating: false } }];
    const { query } = createDnsServer({
      services: [db],
      endpointSlices: [{ ...slice('shop/db', ''), endpoints }],
    });
    expect(query(name), 'rule 7').toBe('NOERROR, A 10.244.1.4');
  });

  it('handles empty slices, and ignores those of a Service with a shorter name', () => {
    const endpointSlices = [
      slice('shop/db', ''),
      slice('shop/d', '10.244.1.9'),
      slice('shop2/db', '10.244.1.8'),
      slice('shop/db', '10.244.1.4'),
    ];
    expect(createDnsServer({ services: [db], endpointSlices }).query(name), 'rule 6').toBe(
      'NOERROR, A 10.244.1.4',
    );
  });

  it('finds a label across slices, and matches only the whole label', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4 db-0, 10.244.1.50, 10.244.1.5'),
      slice('shop/db', 'fd00::4 db-0'),
    ];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(`db-0.${name}`), 'rule 9').toBe('NOERROR, A 10.244.1.4');
    expect(query(`db-0.${name}`, 'AAAA'), 'rule 9').toBe('NOERROR, AAAA fd00::4');
    expect(query(`10-244-1-5.${name}`), 'rule 9').toBe('NOERROR, A 10.244.1.5');
    expect(query(`10-244-1-5.${name}`, 'SRV'), 'rule 4').toBe('NOERROR');
  });

  it('returns NXDOMAIN when no endpoint is ready', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4 db-0 sick'),
      slice('shop/db', '10.244.1.5 - leaving'),
    ];
    const { query, listers } = createDnsServer({ services: [db], endpointSlices });
    expect(query(name), 'rule 7: none is ready').toBe('NXDOMAIN');
    expect(query(`db-0.${name}`), 'rule 7').toBe('NXDOMAIN');
    listers.reset({ services: [db], endpointSlices: [slice('shop/db', '10.244.1.4 db-0')] });
    expect(query(name), 'after the endpoint becomes ready').toBe('NOERROR, A 10.244.1.4');
    expect(query(`db-0.${name}`), 'after the endpoint becomes ready').toBe('NOERROR, A 10.244.1.4');
  });

  it('resolves an endpoint by its hostname', () => {
    const endpointSlices = [slice('shop/db', '10.244.1.4 db-1, 10.244.1.5 db-10, 10.244.1.6 db-0')];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(`db-1.${name}`), 'rules 8 and 9').toBe('NOERROR, A 10.244.1.4');
    expect(query(`db-0.${name}`), 'rules 8 and 9').toBe('NOERROR, A 10.244.1.6');
    expect(query(`db-2.${name}`), 'rule 9').toBe('NXDOMAIN');
    expect(query(`10-244-1-4.${name}`), 'rule 8: this endpoint has a hostname').toBe('NXDOMAIN');
    expect(query(`constructor.${name}`), 'rule 9: no endpoint has this label').toBe('NXDOMAIN');
  });

  it('names an endpoint after its address if it has no hostname', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4, 10.244.1.5 db-0'),
      slice('shop/db', 'fd00::5'),
    ];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(`10-244-1-4.${name}`), 'rule 8').toBe('NOERROR, A 10.244.1.4');
    expect(query(`fd00--5.${name}`, 'AAAA'), 'rule 8').toBe('NOERROR, AAAA fd00::5');
  });

  it("doesn't use a Pod's or node's name as the hostname", () => {
    const targetRef = { kind: 'Pod', name: 'db-x7k2p' };
    const endpoints = [{ addresses: ['10.244.1.4'], nodeName: 'node-1', targetRef }];
    const endpointSlices = [{ ...slice('shop/db', '10.244.1.4'), endpoints }];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expect(query(`10-244-1-4.${name}`), 'rule 8').toBe('NOERROR, A 10.244.1.4');
  });

  it('includes every address of an endpoint', () => {
    const endpoints = '10.244.1.4+10.244.1.5, 10.244.1.6+10.244.1.7 db-0';
    const { query } = createDnsServer({
      services: [db],
      endpointSlices: [slice('shop/db', endpoints)],
    });
    expect(query(name), 'rule 8').toBe(
      'NOERROR, A 10.244.1.4, A 10.244.1.5, A 10.244.1.6, A 10.244.1.7',
    );
    expect(query(`10-244-1-5.${name}`), 'rule 8').toBe('NOERROR, A 10.244.1.5');
    const both = 'NOERROR, A 10.244.1.6, A 10.244.1.7';
    expect(query(`db-0.${name}`), 'rule 9: both have this label').toBe(both);
  });
}
