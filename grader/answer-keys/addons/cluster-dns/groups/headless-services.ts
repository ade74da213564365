import { expect, it } from 'vitest';
import { createDnsServer, expectAnswer } from '../harness.ts';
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
    expectAnswer(
      query(name),
      'Rules 9, 8 and 6: Both endpoints are ready, and label is undefined',
    ).toBe('NOERROR, A 10.244.1.4, A 10.244.2.5');
  });

  it('returns every endpoint of a large Service', () => {
    const addresses = Array.from({ length: 120 }, (_, i) => `10.244.1.${i + 10}`);
    const endpointSlices = [slice('shop/db', addresses.join(', '))];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    const records = query(name).split(', ').slice(1);
    expect(
      records.length,
      'Rule 9: All 120 endpoints are ready. Compared: the number of records in the answer',
    ).toBe(120);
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
    expectAnswer(
      query(name),
      'Rule 6: The slice with 10.244.1.7 is named db but has no labels. 10.244.1.8 belongs to bank/db, and 10.244.1.9 to shop/db-2',
    ).toBe('NOERROR, A 10.244.1.4, A 10.244.2.5');
    expectAnswer(query(name, 'AAAA'), 'Rule 6: Three slices belong to shop/db').toBe(
      'NOERROR, AAAA fd00::5',
    );
  });

  it('uses a slice whatever its name, even one created by hand', () => {
    const labels = {
      'kubernetes.io/service-name': 'db',
      'endpointslice.kubernetes.io/managed-by': 'staff',
    };
    const metadata = { namespace: 'shop', name: 'old-servers', labels };
    const endpointSlices = [{ ...slice('shop/db', '10.244.1.4'), metadata }];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(
      query(name),
      'Rule 6: The slice is named old-servers and managed by staff, but its service-name label is db',
    ).toBe('NOERROR, A 10.244.1.4');
  });

  it('includes only ready endpoints', () => {
    const endpoints = '10.244.1.4 - sick, 10.244.1.5, 10.244.1.6 - leaving, 10.244.1.7 - published';
    const endpointSlices = [slice('shop/db', endpoints)];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(
      query(name),
      'Rule 7: The ready condition is false for 10.244.1.4 and 10.244.1.6, and true for 10.244.1.5 and the terminating 10.244.1.7',
    ).toBe('NOERROR, A 10.244.1.5, A 10.244.1.7');
  });

  it('treats an endpoint with unknown readiness as ready', () => {
    const endpointSlices = [slice('shop/db', '10.244.1.4 - unknown')];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(query(name), 'Rule 7').toBe('NOERROR, A 10.244.1.4');
  });

  it('treats an endpoint as ready if only its ready condition is missing', () => {
    const endpoints = [{ addresses: ['10.244.1.4'], conditions: { terminating: false } }];
    const { query } = createDnsServer({
      services: [db],
      endpointSlices: [{ ...slice('shop/db', ''), endpoints }],
    });
    expectAnswer(query(name), 'Rule 7: The endpoint has conditions, but ready is missing').toBe(
      'NOERROR, A 10.244.1.4',
    );
  });

  it('handles empty slices, and ignores those of a Service with a shorter name', () => {
    const endpointSlices = [
      slice('shop/db', ''),
      slice('shop/d', '10.244.1.9'),
      slice('shop2/db', '10.244.1.8'),
      slice('shop/db', '10.244.1.4'),
    ];
    expectAnswer(createDnsServer({ services: [db], endpointSlices }).query(name), 'Rule 6').toBe(
      'NOERROR, A 10.244.1.4',
    );
  });

  it('resolves an endpoint by its hostname', () => {
    const endpointSlices = [slice('shop/db', '10.244.1.4 db-1, 10.244.1.5 db-10, 10.244.1.6 db-0')];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    const answer = query(`db-1.${name}`);
    const rules = answer === 'NXDOMAIN' ? 'Rules 8 and 9' : 'Rule 9';
    expectAnswer(answer, `${rules}: Only 10.244.1.4 has exactly the hostname db-1`).toBe(
      'NOERROR, A 10.244.1.4',
    );
    expectAnswer(query(`db-0.${name}`), 'Rules 9 and 8: One endpoint has the label db-0').toBe(
      'NOERROR, A 10.244.1.6',
    );
    expectAnswer(query(`db-2.${name}`), 'Rule 9: No endpoint has the label db-2').toBe('NXDOMAIN');
    expectAnswer(
      query(`10-244-1-4.${name}`),
      'Rule 8: The endpoint 10.244.1.4 has a hostname, so its label is db-1',
    ).toBe('NXDOMAIN');
    expectAnswer(query(`constructor.${name}`), 'Rule 9: No endpoint has this label').toBe(
      'NXDOMAIN',
    );
  });

  it('names an endpoint after its address if it has no hostname', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4, 10.244.1.5 db-0'),
      slice('shop/db', 'fd00::5'),
    ];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(
      query(`10-244-1-4.${name}`),
      'Rule 8: The endpoint 10.244.1.4 has no hostname',
    ).toBe('NOERROR, A 10.244.1.4');
    expectAnswer(
      query(`fd00--5.${name}`, 'AAAA'),
      'Rule 8: The endpoint fd00::5 has no hostname',
    ).toBe('NOERROR, AAAA fd00::5');
  });

  it('finds a label across slices, and matches only the whole label', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4 db-0, 10.244.1.50, 10.244.1.5'),
      slice('shop/db', 'fd00::4 db-0'),
    ];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(query(`db-0.${name}`), 'Rule 9: Two endpoints have the label db-0').toBe(
      'NOERROR, A 10.244.1.4',
    );
    expectAnswer(query(`db-0.${name}`, 'AAAA'), 'Rule 9: Two endpoints have the label db-0').toBe(
      'NOERROR, AAAA fd00::4',
    );
    expectAnswer(
      query(`10-244-1-5.${name}`),
      'Rule 9: Only one endpoint has exactly the label 10-244-1-5',
    ).toBe('NOERROR, A 10.244.1.5');
    expectAnswer(
      query(`10-244-1-5.${name}`, 'SRV'),
      'Rule 4: The name exists, but has only an A record',
    ).toBe('NOERROR');
  });

  it('returns NXDOMAIN when no endpoint is ready', () => {
    const endpointSlices = [
      slice('shop/db', '10.244.1.4 db-0 sick'),
      slice('shop/db', '10.244.1.5 - leaving'),
    ];
    const { query, listers } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(query(name), 'Rule 7: No endpoint is ready').toBe('NXDOMAIN');
    expectAnswer(query(`db-0.${name}`), "Rule 7: The endpoint db-0 isn't ready").toBe('NXDOMAIN');
    listers.reset({ services: [db], endpointSlices: [slice('shop/db', '10.244.1.4 db-0')] });
    expectAnswer(query(name), 'Rule 7: The endpoint has become ready since an earlier query').toBe(
      'NOERROR, A 10.244.1.4',
    );
    expectAnswer(
      query(`db-0.${name}`),
      'Rule 7: The endpoint has become ready since an earlier query',
    ).toBe('NOERROR, A 10.244.1.4');
  });

  it("doesn't use a Pod's or node's name as the hostname", () => {
    const targetRef = { kind: 'Pod', name: 'db-x7k2p' };
    const endpoints = [{ addresses: ['10.244.1.4'], nodeName: 'node-1', targetRef }];
    const endpointSlices = [{ ...slice('shop/db', '10.244.1.4'), endpoints }];
    const { query } = createDnsServer({ services: [db], endpointSlices });
    expectAnswer(
      query(`10-244-1-4.${name}`),
      'Rule 8: The endpoint has a nodeName and a targetRef, but no hostname',
    ).toBe('NOERROR, A 10.244.1.4');
  });

  it('includes every address of an endpoint', () => {
    const endpoints = '10.244.1.4+10.244.1.5, 10.244.1.6+10.244.1.7 db-0';
    const { query } = createDnsServer({
      services: [db],
      endpointSlices: [slice('shop/db', endpoints)],
    });
    expectAnswer(query(name), 'Rule 8: Each endpoint has two addresses').toBe(
      'NOERROR, A 10.244.1.4, A 10.244.1.5, A 10.244.1.6, A 10.244.1.7',
    );
    expectAnswer(
      query(`10-244-1-5.${name}`),
      'Rule 8: Without a hostname, each address has its own label',
    ).toBe('NOERROR, A 10.244.1.5');
    const both = 'NOERROR, A 10.244.1.6, A 10.244.1.7';
    expectAnswer(query(`db-0.${name}`), 'Rules 8 and 9: Two addresses have the label db-0').toBe(
      both,
    );
  });
}
