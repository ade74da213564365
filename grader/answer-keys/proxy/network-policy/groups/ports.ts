import type { NetworkPolicyPort } from 'course/kit';
import { expect, it } from 'vitest';
import { type Connection, type End, matchesPort } from '#exercise/proxy/network-policy';
import { connection, db, outside, web, withPorts } from '../objects.ts';

/**
 * Checks that `item` matches the ports in `matched` and none in `others`. Ports are written as
 * `TCP 80`.
 */
function expectPorts(item: NetworkPolicyPort, matched: string[], others: string[], to: End = db) {
  for (const text of [...matched, ...others]) {
    const [protocol, port] = text.split(' ');
    const attempt = connection(outside, to, Number(port), protocol);
    expect(matchesPort(item, attempt), describeAttempt(item, attempt)).toBe(matched.includes(text));
  }
}

function describeAttempt(item: NetworkPolicyPort, { protocol, port, to }: Connection): string {
  const wanted = item.protocol ?? 'TCP';
  const itemProtocol = `The item is for ${wanted}${item.protocol ? '' : ' by default'}`;
  if (protocol !== wanted)
    return `Rule 8: This is the ordinary protocol check, which applies to every item. ${itemProtocol}, but the connection is ${protocol}`;
  const start = `${itemProtocol}, and the connection is to ${protocol} port ${port}`;
  if (typeof item.port === 'string')
    return `${start}. The source isn't a Pod. The destination lists ${formatPorts(to)}`;
  if (item.port === undefined || item.endPort === undefined) return start;
  return port < item.port || port > item.endPort
    ? `This is the ordinary case of a port outside the range. ${start}`
    : `${start}, which is in the range`;
}

function formatPorts({ pod }: End): string {
  return pod!
    .spec!.containers.flatMap(({ ports = [] }) => ports)
    .map(
      ({ name, containerPort, protocol }) =>
        `{ ${name ? `name: "${name}", ` : ''}containerPort: ${containerPort}${protocol ? `, protocol: "${protocol}"` : ''} }`,
    )
    .join(', ');
}

/** Tests which connections a single `ports` item matches. */
export function testPorts(): void {
  const http = (containerPort: number) => ({ name: 'http', containerPort });

  it('matches a port number exactly (rule 9)', () => {
    expectPorts({ protocol: 'TCP', port: 80 }, ['TCP 80'], ['TCP 79', 'TCP 81', 'TCP 8080']);
  });

  it('requires the same protocol (rule 8)', () => {
    expectPorts({ protocol: 'UDP', port: 53 }, ['UDP 53'], ['TCP 53', 'SCTP 53']);
    expectPorts({ protocol: 'SCTP', port: 53 }, ['SCTP 53'], ['TCP 53', 'UDP 53']);
  });

  it('defaults the protocol to TCP (rule 8)', () => {
    expectPorts({ port: 53 }, ['TCP 53'], ['UDP 53', 'SCTP 53']);
  });

  it('matches every port for the protocol when port is missing (rule 8)', () => {
    expectPorts({ protocol: 'UDP' }, ['UDP 1', 'UDP 65535'], ['TCP 53']);
    expectPorts({}, ['TCP 80'], ['UDP 80']);
  });

  it('includes the first and last port of a range (rule 9)', () => {
    const range = { port: 900, endPort: 1100 };
    expectPorts(range, ['TCP 900', 'TCP 1000', 'TCP 1100'], ['TCP 899', 'TCP 1101', 'UDP 1000']);
    expectPorts({ port: 80, endPort: 80 }, ['TCP 80'], ['TCP 81']);
  });

  it("resolves a name to the Pod's port with that name (rule 10)", () => {
    const ports = [{ name: 'http-admin', containerPort: 9090 }, http(8080), { containerPort: 80 }];
    expectPorts({ port: 'http' }, ['TCP 8080'], ['TCP 9090', 'TCP 80'], withPorts(db, ports));
    expectPorts({ port: 'http' }, ['TCP 80'], ['TCP 8080'], withPorts(db, [http(80)]));
  });

  it('looks for a named port in every container (rule 10)', () => {
    const to = withPorts(db, undefined, [http(8080)], [http(8081)]);
    expectPorts({ port: 'http' }, ['TCP 8080', 'TCP 8081'], ['TCP 80'], to);
  });

  it('requires a named port to have the right protocol too (rule 10)', () => {
    const to = withPorts(db, [{ name: 'dns', containerPort: 53, protocol: 'UDP' }, http(80)]);
    expectPorts({ protocol: 'UDP', port: 'dns' }, ['UDP 53'], ['TCP 53'], to);
    expectPorts({ port: 'dns' }, [], ['TCP 53', 'UDP 53'], to);
    expectPorts({ protocol: 'UDP', port: 'http' }, [], ['UDP 80'], to);
  });

  it('resolves a name using only the destination Pod (rule 10)', () => {
    const from = withPorts(web, [http(80)]);
    const to = withPorts(db, [http(8080)]);
    expect(
      matchesPort({ port: 'http' }, connection(from, to, 8080)),
      'The connection is to port 8080. The name http means 8080 on the destination, and 80 on the source',
    ).toBe(true);
    for (const end of [to, db, outside])
      expect(
        matchesPort({ port: 'http' }, connection(from, end, 80)),
        'The connection is to port 80, which only the source Pod calls http',
      ).toBe(false);
  });
}
