import { expect, it } from 'vitest';
import { createDnsServer, expectAnswer } from '../harness.ts';
import { service, servicePorts, slice } from '../objects.ts';

/**
 * Tests SRV records for named ports. Rule numbers refer to the exercise's instructions: rule 10
 * covers Services with a cluster IP, and rule 11 headless ones.
 *
 * A port is written as `[name] number [protocol]`, and an endpoint as `address [hostname] [state]`,
 * where `sick` means not ready.
 */
export function testNamedPorts(): void {
  const web = 'web.shop.svc.cluster.local';
  const db = 'db.shop.svc.cluster.local';

  it("returns the Service's own port if it has a cluster IP", () => {
    const services = [service('shop/web', '10.96.0.7')];
    const endpointSlices = [slice('shop/web', '10.244.1.4')];
    const { query } = createDnsServer({ services, endpointSlices });
    expectAnswer(
      query(`_http._tcp.${web}`, 'SRV'),
      "Rule 10: #portRecords gets the port name http and the protocol tcp. In spec.ports, that's port 80 (with targetPort 8080)",
    ).toBe(`NOERROR, SRV port 80 target ${web}`);
  });

  it("returns the Service's port, not its node port", () => {
    const ports = [{ name: 'http', port: 80, nodePort: 30080 }];
    const { query } = createDnsServer({
      services: [service('shop/web', '10.96.0.7', { type: 'NodePort', ports })],
    });
    expectAnswer(query(`_http._tcp.${web}`, 'SRV'), 'Rule 10: Port 80 has the nodePort 30080').toBe(
      `NOERROR, SRV port 80 target ${web}`,
    );
  });

  it('selects the port by name and protocol', () => {
    const ports = servicePorts('dns 53 UDP', 'dns 5353 TCP', 'metrics 9153', '99');
    const { query } = createDnsServer({ services: [service('shop/web', '10.96.0.7', { ports })] });
    expectAnswer(query(`_dns._udp.${web}`, 'SRV'), 'Rule 10').toBe(
      `NOERROR, SRV port 53 target ${web}`,
    );
    expectAnswer(query(`_dns._tcp.${web}`, 'SRV'), 'Rule 10').toBe(
      `NOERROR, SRV port 5353 target ${web}`,
    );
    expectAnswer(
      query(`_metrics._udp.${web}`, 'SRV'),
      'Rule 10: The port metrics uses TCP, not UDP',
    ).toBe('NXDOMAIN');
    expectAnswer(
      query(`_dns._tcp.${web}`, 'A'),
      'Rule 4: The name exists, but has only an SRV record',
    ).toBe('NOERROR');
  });

  it("returns the slice's port for each endpoint of a headless Service", () => {
    const services = [service('shop/db', 'None')];
    const endpointSlices = [
      slice('shop/db', '10.244.1.4 db-0, 10.244.1.5, 10.244.1.9 db-9 sick', ['http 8080']),
      slice('shop/db', '10.244.1.6 db-2', ['http 9090', 'admin 9091']),
      slice('shop/db', '10.244.1.7 db-3', []),
    ];
    const { query } = createDnsServer({ services, endpointSlices });
    const expected = `NOERROR, SRV port 8080 target 10-244-1-5.${db}, SRV port 8080 target db-0.${db}, SRV port 9090 target db-2.${db}`;
    const [status, ...records] = query(`_http._tcp.${db}`, 'SRV').split(', ');
    const [expectedStatus, ...expectedRecords] = expected.split(', ');
    const note =
      'Rule 11: The port `http` is 80 in the Service. In the slices, it is 8080 for db-0 and 10.244.1.5, and 9090 for db-2. The slice of db-3 has no ports, and db-9 is not ready';
    expect(status, `${note}. Compared: the answer's status`).toBe(expectedStatus);
    expect(records, `${note}. Compared: the answer's records (sorted)`).toEqual(expectedRecords);
    const admin = `NOERROR, SRV port 9091 target db-2.${db}`;
    expectAnswer(
      query(`_admin._tcp.${db}`, 'SRV'),
      'Rule 11: Only the slice of db-2 has the port admin',
    ).toBe(admin);
  });

  it("selects a slice's port by name and protocol", () => {
    const endpointSlices = [slice('shop/db', 'fd00::4', ['dns2 54 UDP', 'dns 53 UDP'])];
    const { query } = createDnsServer({ services: [service('shop/db', 'None')], endpointSlices });
    expectAnswer(query(`_dns._udp.${db}`, 'SRV'), 'Rule 11').toBe(
      `NOERROR, SRV port 53 target fd00--4.${db}`,
    );
    expectAnswer(query(`_dns._tcp.${db}`, 'SRV'), 'Rule 11: The port dns uses UDP, not TCP').toBe(
      'NXDOMAIN',
    );
    expectAnswer(query(`_http._tcp.${db}`, 'SRV'), 'Rule 11: Only the Service has this port').toBe(
      'NXDOMAIN',
    );
  });

  it('handles Services and slices with no ports', () => {
    const { clusterIP, clusterIPs } = service('shop/db', 'None').spec ?? {};
    const services = [
      { metadata: { namespace: 'shop', name: 'db' }, spec: { clusterIP, clusterIPs } },
      { metadata: { namespace: 'shop', name: 'web' }, spec: { clusterIPs: ['10.96.0.7'] } },
    ];
    const { ports: _, ...withoutPorts } = slice('shop/db', '10.244.1.4');
    const { query } = createDnsServer({ services, endpointSlices: [withoutPorts] });
    expectAnswer(query(`_http._tcp.${db}`, 'SRV'), 'Rule 11').toBe('NXDOMAIN');
    expectAnswer(query(`_http._tcp.${web}`, 'SRV'), 'Rule 10').toBe('NXDOMAIN');
    expectAnswer(query(db), 'Rule 9').toBe('NOERROR, A 10.244.1.4');
  });
}
