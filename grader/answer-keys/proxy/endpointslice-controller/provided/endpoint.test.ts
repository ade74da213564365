import { describe, expect, it } from 'vitest';
import { askEach } from '../ask-each.ts';
import { node, pod, web } from '../objects.ts';
import { endpointOf } from '../reference.ts';

describe('What else a slice says of a Pod', () => {
  it('tells the address, the Pod, the node and the zone', () => {
    const zone = { 'topology.kubernetes.io/zone': 'z1' };
    expect(endpointOf(pod('a'), web(), 'IPv4', node('n1', zone))).toEqual({
      addresses: ['10.1.0.1'],
      conditions: { ready: true, serving: true, terminating: false },
      targetRef: { kind: 'Pod', namespace: 'default', name: 'a', uid: 'u-a' },
      nodeName: 'n1',
      zone: 'z1',
    });
  });

  it('has the addresses of one family, in their order', () => {
    const one = pod('a', { ips: ['10.1.0.1', 'fd00::1', '10.1.0.2'] });
    one.status!.podIPs!.push({});
    const received = askEach(endpointOf, [
      [one, web(), 'IPv4'],
      [one, web(), 'IPv6'],
      [pod('a'), web(), 'IPv6'],
    ]).map(({ addresses }) => addresses);
    expect(received, 'of IPv4, of IPv6, and of a Pod without IPv6').toEqual([
      ['10.1.0.1', '10.1.0.2'],
      ['fd00::1'],
      [],
    ]);
  });

  it('leaves out the node and the zone that there are not', () => {
    const received = askEach(endpointOf, [
      [pod('a', { spec: { nodeName: '' } }), web(), 'IPv4'],
      [pod('a'), web(), 'IPv4', node('n1')],
      [pod('a'), web(), 'IPv4', node('n1', { 'topology.kubernetes.io/zone': '' })],
      [pod('a'), web(), 'IPv4', { metadata: { name: 'n1' } }],
      [pod('a'), web(), 'IPv4', {}],
    ]).map((one) => [one.nodeName ?? 'none', one.zone ?? 'none', 'zone' in one, 'hostname' in one]);
    expect(received, 'node, zone, is there a zone, is there a hostname').toEqual([
      ['none', 'none', false, false],
      ...Array.from({ length: 4 }, () => ['n1', 'none', false, false]),
    ]);
  });

  it('has the hostname of a Pod whose subdomain is the Service', () => {
    const specs = [
      { hostname: 'h', subdomain: 'web' },
      { hostname: 'h', subdomain: 'other' },
      { hostname: 'h' },
      { hostname: '', subdomain: 'web' },
    ];
    const received = askEach(
      endpointOf,
      specs.map((spec) => [pod('a', { spec }), web(), 'IPv4']),
    ).map((one) => ('hostname' in one ? one.hostname : 'none'));
    expect(received, JSON.stringify(specs)).toEqual(['h', 'none', 'none', 'none']);
  });
});
