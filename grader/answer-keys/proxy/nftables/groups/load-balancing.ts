import { type ProxiedPort, proxiedPorts } from 'course/kit';
import { it } from 'vitest';
import { balancingRules } from '#exercise/proxy/nftables';
import { emptyTable, natChain } from '#nftables';
import { BrokenRule } from '../broken-rule.ts';
import { checkPackets } from '../check-packets.ts';
import { load } from '../load.ts';
import { type App, cart, dnsUdp, pod, sctp, toState, web } from '../objects.ts';
import { portsSection } from '../report.ts';

/** Tests `balancingRules` (rules 1 and 2). */
export function testLoadBalancing(): void {
  it("sends connections to the port's endpoints (rule 1)", () => {
    checkBalancing(web);
    checkBalancing(cart);
  });

  it('gives each endpoint an equal share (rule 1)', () => {
    for (const count of [3, 7]) checkBalancing(withPods(count));
  });

  it('handles UDP and SCTP (rule 1)', () => {
    checkBalancing({ ...web, ports: [dnsUdp] });
    checkBalancing({ ...web, ports: [sctp] });
  });

  it('handles endpoints with different port numbers (rule 1)', () => {
    // A named targetPort can resolve to a different number in each Pod.
    checkBalancing(web, { endpoints: ['10.244.0.5:8080', '10.244.0.6:3000'] });
  });

  it('handles packets for any of the destinations (rule 1)', () => {
    checkBalancing({ ...web, externalIPs: ['192.0.2.10'] });
  });

  it('keeps the path short with many endpoints (rule 2)', () => {
    for (const count of [20, 101]) checkBalancing(withPods(count));
  });
}

function withPods(count: number): App {
  return { ...web, pods: Array.from({ length: count }, (_, i) => pod(10 + i)) };
}

function checkBalancing(app: App, changes?: Partial<ProxiedPort>): void {
  const ports = proxiedPorts(toState([app])).map((port) => ({ ...port, ...changes }));
  const input = portsSection(
    `balancingRules(port), whose result the test put into the chain ${natChain}:`,
    ports,
  );
  const loaded = load(emptyTable, [input], () => {
    const rules = balancingRules(ports[0]!);
    if (!Array.isArray(rules))
      throw new BrokenRule('balancingRules must return an array of nftables rules.');
    return rules.map((rule) => ({ op: 'add rule', chain: natChain, rule }));
  });
  checkPackets({ ...loaded, ports }, ports[0]!.destinations, {
    dnat: 1,
    untouched: 1,
    reject: 1,
    cost: 2,
  });
}
