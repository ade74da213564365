import type { EndpointInfo, ServicePortInfo } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { endpointRules, usableEndpoints } from '#exercise/proxy/service-proxy';
import { expectOutcome } from '../expect-outcomes.ts';
import { callLearner, formatPortInfo, generateRules, restoreRules } from '../generate-rules.ts';
import { port, send, senders, tracePaths } from '../packets.ts';

/**
 * Creates an endpoint. The letters `r`, `s` and `t` in `states` mean ready, serving and
 * terminating.
 */
export const endpoint = (states: string, address = '10.180.0.1:80'): EndpointInfo => ({
  address,
  ready: states.includes('r'),
  serving: states.includes('s'),
  terminating: states.includes('t'),
  local: false,
});

function formatConditions(endpoint: EndpointInfo): string {
  const trueConditions = (['ready', 'serving', 'terminating'] as const).filter(
    (each) => endpoint[each],
  );
  return trueConditions.join(', ') || 'none of ready, serving, terminating';
}

/**
 * Tests endpoint selection and kube-proxy's iptables rules for DNAT. Each test
 * loads the learner's rules into a simulator and sends a packet through them. With session
 * affinity, an endpoint's chain adds the client to an iptables `recent` list, which the balancing
 * chain (SVC, or SVL for local endpoints) checks first.
 */
export function testEndpoints(): void {
  describe('Usable endpoints', () => {
    /** Checks that exactly the endpoints in `used`, numbered from 1, are selected. */
    const expectUsed = (states: readonly string[], used: readonly number[]) => {
      const addressOf = (number: number) => `10.180.0.${number}:80`;
      const candidates = states.map((each, i) => endpoint(each, addressOf(i + 1)));
      const inputs = candidates.map((each) => `${each.address}: ${formatConditions(each)}`);
      const received = callLearner('usableEndpoints(endpoints)', inputs, () =>
        usableEndpoints(candidates),
      );
      const readyCount = candidates.filter(({ ready }) => ready).length;
      const consequence = readyCount
        ? "the other conditions don't matter"
        : 'only those that are both serving and terminating count';
      expect(
        received.map(({ address }) => address),
        `Rule 1: Of the ${candidates.length} endpoints, ${readyCount || 'none'} are ready, so ${consequence}. Compared: the addresses of the returned endpoints`,
      ).toEqual(used.map(addressOf));
    };

    it('uses only ready endpoints if there are any', () => {
      expectUsed(['st', 'rs', 's', 'rs', ''], [2, 4]);
      const twelve = Array.from({ length: 12 }, (_, index) => index + 1);
      expectUsed(Array(12).fill('rs'), twelve);
      // These states occur in a Service with publishNotReadyAddresses.
      expectUsed(['r', 'st', 'rst', 'rt'], [1, 3, 4]);
    });

    it('falls back to terminating endpoints that are still serving if none is ready (rule 1)', () => {
      expectUsed(['t', 'st', 's', '', 'st'], [2, 5]);
    });

    it('handles hundreds of endpoints, including several at one IP address', () => {
      const inputs = ['300 endpoints: ports 8080 and 8081 on each of 150 IP addresses'];
      for (const states of ['rs', 'st']) {
        const candidates = Array.from({ length: 300 }, (_, i) =>
          endpoint(states, `10.180.0.${Math.floor(i / 2) + 1}:${8080 + (i % 2)}`),
        );
        const used = callLearner('usableEndpoints(endpoints)', inputs, () =>
          usableEndpoints(candidates),
        );
        const reason = `Rule 1: All 300 endpoints are ${formatConditions(candidates[0]!)}. Compared: the number of endpoints returned`;
        expect(used.length, reason).toBe(300);
      }
    });

    it('returns no endpoints if none is ready or terminating but serving', () => {
      expectUsed(['t', 's', ''], []);
      expectUsed([], []);
    });
  });

  describe('DNAT to an endpoint', () => {
    const sticky = { affinitySeconds: 60 };
    const compared = 'Compared: the recent lists that the client is put on';
    /** Returns the lists that the client is put on, or the error if the rules were rejected. */
    const recentLists = ({ rules }: ReturnType<typeof setUpEndpoint>, protocol = port.protocol) =>
      typeof rules === 'string'
        ? rules
        : tracePaths(rules, { protocol }).flatMap(({ remembered }) => remembered);

    /**
     * Generates an endpoint's iptables rules and sends every packet to its chain, whatever its
     * name.
     */
    const setUpEndpoint = (
      overrides: Partial<ServicePortInfo> = {},
      address = '10.180.0.1:80',
      states = 'rs',
    ) => {
      const info = { ...port, ...overrides };
      const target = endpoint(states, address);
      const inputs = [
        formatPortInfo(info),
        `endpoint: ${address}${target.ready ? '' : `, ${formatConditions(target)}`}`,
      ];
      const rules = generateRules('endpointRules(port, endpoint)', inputs, () =>
        endpointRules(info, target),
      );
      const chain = rules[0]?.split(' ')[1];
      const nat = [`-A KUBE-SERVICES -j ${chain}`, ...rules];
      return { rules: restoreRules({ nat, filter: [] }), chain };
    };

    it("rewrites the destination to the endpoint's address and port", () => {
      for (const ip of ['10.180.0.9', '10.180.0.10', senders.pod])
        expectOutcome(
          send(setUpEndpoint().rules, {}, ip),
          "Rule 2: The sender isn't the endpoint itself",
          ['to 10.180.0.1:80'],
        );
    });

    it('works for any protocol', () => {
      const { rules } = setUpEndpoint({ protocol: 'udp' }, '10.180.0.1:53');
      expectOutcome(
        send(rules, { protocol: 'udp' }),
        "Rule 2: The port uses UDP, and the endpoint's address is 10.180.0.1:53",
        ['to 10.180.0.1:53'],
      );
      const { rules: sctpRules } = setUpEndpoint({ protocol: 'sctp' });
      expectOutcome(send(sctpRules, { protocol: 'sctp' }), 'Rule 2: The port uses SCTP', [
        'to 10.180.0.1:80',
      ]);
    });

    it('masquerades a packet that comes from the endpoint itself', () => {
      for (const [overrides, reason] of [
        [{}, 'Rule 2: The sender is the endpoint itself'],
        [sticky, 'Rule 2: The sender is the endpoint itself, and the port has affinitySeconds'],
      ] as const) {
        const sent = send(setUpEndpoint(overrides).rules, {}, '10.180.0.1');
        expectOutcome(sent, reason, ['to 10.180.0.1:80, masqueraded']);
      }
      for (const address of ['10.180.0.1:9', '10.180.0.100:8080', '10.180.100.100:50051']) {
        const [ip = ''] = address.split(':');
        const sent = send(setUpEndpoint({}, address).rules, {}, ip);
        expectOutcome(sent, `Rule 2: The sender is the endpoint itself, ${address}`, [
          `to ${address}, masqueraded`,
        ]);
      }
    });

    it("remembers the client under the chain's name when affinity is on", () => {
      expect(
        tracePaths(setUpEndpoint().rules).flatMap(({ remembered }) => remembered),
        `Rule 3: This is the ordinary case: the port has no affinitySeconds, so nothing is remembered. ${compared}`,
      ).toEqual([]);
      for (const policy of ['Cluster', 'Local'] as const) {
        const setup = setUpEndpoint({ ...sticky, externalPolicy: policy, internalPolicy: policy });
        expect(
          recentLists(setup),
          `Rule 3: The port has affinitySeconds, and both policies are ${policy}. ${compared}`,
        ).toEqual([setup.chain]);
      }
    });

    it('remembers the client for UDP and for a terminating endpoint too', () => {
      for (const [protocol, states, reason] of [
        ['udp', 'rs', 'its protocol is UDP'],
        ['tcp', 'st', 'the endpoint is terminating but still serving'],
      ] as const) {
        const setup = setUpEndpoint({ ...sticky, protocol }, '10.180.0.1:80', states);
        const lists = recentLists(setup, protocol);
        expect(lists, `Rule 3: The port has affinitySeconds, and ${reason}. ${compared}`).toEqual([
          setup.chain,
        ]);
      }
    });
  });
}
