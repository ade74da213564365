import { parseIptables, tellOutcomes, tracePacket } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createService, createSlice } from './objects.ts';
import { port } from './packets.ts';
import { chainName, iptablesRules } from './reference.ts';
import { flowCases, nameCases } from './upstream-cases.ts';

/** The node, its addresses and the packet senders from the upstream tests. */
const node = { name: 'n1', clusterCIDR: '10.0.0.0/8' };
const host = { addresses: ['192.168.0.2', '192.168.1.2', '192.168.99.11'] };
const senders = { pod: '10.0.0.2', node: '192.168.0.2', outside: '203.0.113.2' };
const flowPattern = /^(?:(udp|sctp) )?(\S+) to (\S+):(\d+)$/;

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, services, flows } of flowCases) {
    const rules = parseIptables(
      iptablesRules(services.map(createService), services.map(createSlice), node),
    );
    for (const [flow, expected] of Object.entries(flows))
      it(`proxier_test.go ${origin}: ${flow}`, () => {
        const [, protocol = 'tcp', from = '', destination = '', portText] =
          flowPattern.exec(flow) ?? [];
        const source = (senders as Record<string, string>)[from] ?? from;
        const packet = { source, destination, port: Number(portText) };
        const outcomes = tracePacket(rules, { ...packet, protocol: protocol as 'tcp' }, host);
        expect(tellOutcomes(outcomes)).toEqual(
          formatExpected(expected || `${destination}:${portText}`),
        );
      });
  }

  for (const { service, address, hash } of nameCases)
    it(`proxier_test.go TestOverallIPTablesRules: the chain of ${address ?? service}`, () => {
      const prefix = address ? 'SEP' : 'SVC';
      const name = chainName(prefix, { ...port, name: `${service}:p80` }, address);
      expect(name).toBe(`KUBE-${prefix}-${hash}`);
    });
});

/**
 * Formats the expected outcomes. Upstream lists only which are possible; here they must also be
 * equally likely.
 */
function formatExpected(expected: string): string[] {
  if (expected === 'REJECT' || expected === 'DROP') return [expected];
  const [addresses = '', masqueraded] = expected.split(/ (?=masqueraded)/);
  const endpoints = addresses.split(', ');
  const share = endpoints.length > 1 ? `${Number((100 / endpoints.length).toFixed(1))}% ` : '';
  return endpoints.map((address) => `${share}to ${address}${masqueraded ? ', masqueraded' : ''}`);
}
