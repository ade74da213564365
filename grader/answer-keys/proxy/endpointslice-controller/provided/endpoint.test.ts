import { describe, expect, it } from 'vitest';
import { callEach } from '../call-each.ts';
import { node, pod, web } from '../objects.ts';
import { endpointOf } from '../reference.ts';

describe('endpointOf', () => {
  it('includes the address, Pod, node and zone', () => {
    const zone = { 'topology.kubernetes.io/zone': 'z1' };
    expect(endpointOf(pod('a'), web(), 'IPv4', node('n1', zone))).toEqual({
      addresses: ['10.1.0.1'],
      conditions: { ready: true, serving: true, terminating: false },
      targetRef: { kind: 'Pod', namespace: 'default', name: 'a', uid: 'u-a' },
      nodeName: 'n1',
      zone: 'z1',
    });
  });

  it('includes only the addresses of the requested family, in order', () => {
    const subject = pod('a', { ips: ['10.1.0.1', 'fd00::1', '10.1.0.2'] });
    subject.status!.podIPs!.push({});
    const received = callEach(endpointOf, [
      [subject, web(), 'IPv4'],
      [subject, web(), 'IPv6'],
      [pod('a'), web(), 'IPv6'],
    ]).map(({ addresses }) => addresses);
    expect(received, 'IPv4; IPv6; IPv6 for a Pod without such an address').toEqual([
      ['10.1.0.1', '10.1.0.2'],
      ['fd00::1'],
      [],
    ]);
  });

  it('omits a missing node or zone', () => {
    const received = callEach(endpointOf, [
      [pod('a', { spec: { nodeName: '' } }), web(), 'IPv4'],
      [pod('a'), web(), 'IPv4', node('n1')],
      [pod('a'), web(), 'IPv4', node('n1', { 'topology.kubernetes.io/zone': '' })],
      [pod('a'), web(), 'IPv4', { metadata: { name: 'n1' } }],
      [pod('a'), web(), 'IPv4', {}],
    ]).map((subject) => [
      subject.nodeName ?? 'none',
      subject.zone ?? 'none',
      'zone' in subject,
      'hostname' in subject,
    ]);
    expect(received, 'node, zone, has zone, has hostname').toEqual([
      ['none', 'none', false, false],
      ...Array.from({ length: 4 }, () => ['n1', 'none', false, false]),
    ]);
  });

  it("sets the hostname only if the Pod's subdomain matches the Service", () => {
    const specs = [
      { hostname: 'h', subdomain: 'web' },
      { hostname: 'h', subdomain: 'other' },
      { hostname: 'h' },
      { hostname: '', subdomain: 'web' },
    ];
    const received = callEach(
      endpointOf,
      specs.map((spec) => [pod('a', { spec }), web(), 'IPv4']),
    ).map((subject) => ('hostname' in subject ? subject.hostname : 'none'));
    expect(received, JSON.stringify(specs)).toEqual(['h', 'none', 'none', 'none']);
  });
});
