import type { EndpointInfo, ServicePortInfo } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  balancingRules,
  chainName,
  endpointRules,
  usableEndpoints,
} from '#exercise/proxy/service-proxy';
import { expectOutcome, expectShares } from '../expect-outcomes.ts';
import {
  callLearner,
  formatEndpoints,
  formatPortInfo,
  generateRules,
  restoreRules,
} from '../generate-rules.ts';
import { chains, host, port, possibleOutcomes, send, senders, tracePaths } from '../packets.ts';

/**
 * Creates an endpoint. The letters `r`, `s` and `t` in `states` mean ready, serving and
 * terminating.
 */
const endpoint = (states: string, address = '10.180.0.1:80'): EndpointInfo => ({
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
 * Tests endpoint selection and kube-proxy's iptables rules for DNAT and load balancing. Each test
 * loads the learner's rules into a simulator and sends a packet through them. With session
 * affinity, an endpoint's chain adds the client to an iptables `recent` list, which the balancing
 * chain (SVC, or SVL for local endpoints) checks first.
 */
export function testEndpoints(): void {
  describe('Usable endpoints', () => {
    /** Checks that exactly the endpoints in `used`, numbered from 1, are selected. */
    const expectUsed = (states: readonly string[], used: readonly number[], reason = 'Rule 1') => {
      const addressOf = (number: number) => `10.180.0.${number}:80`;
      const candidates = states.map((each, i) => endpoint(each, addressOf(i + 1)));
      const inputs = candidates.map((each) => `${each.address}: ${formatConditions(each)}`);
      const received = callLearner('usableEndpoints(endpoints)', inputs, () =>
        usableEndpoints(candidates),
      );
      expect(
        received.map(({ address }) => address),
        reason,
      ).toEqual(used.map(addressOf));
    };

    it('uses only ready endpoints if there are any', () => {
      expectUsed(['st', 'rs', 's', 'rs', ''], [2, 4]);
      const twelve = Array.from({ length: 12 }, (_, index) => index + 1);
      expectUsed(Array(12).fill('rs'), twelve);
      // These states occur in a Service with publishNotReadyAddresses.
      expectUsed(
        ['r', 'st', 'rst', 'rt'],
        [1, 3, 4],
        'Rule 1: ready endpoints are used regardless of their other conditions',
      );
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
        const reason = `Rule 1: all are ${formatConditions(candidates[0]!)}. The number of endpoints used`;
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
        expectOutcome(send(setUpEndpoint().rules, {}, ip), `Rule 2: from another Pod, ${ip}`, [
          'to 10.180.0.1:80',
        ]);
    });

    it('works for any protocol', () => {
      const { rules } = setUpEndpoint({ protocol: 'udp' }, '10.180.0.1:53');
      expectOutcome(send(rules, { protocol: 'udp' }), 'Rule 2: udp', ['to 10.180.0.1:53']);
      const { rules: sctpRules } = setUpEndpoint({ protocol: 'sctp' });
      expectOutcome(send(sctpRules, { protocol: 'sctp' }), 'Rule 2: sctp', ['to 10.180.0.1:80']);
    });

    it('masquerades a packet that comes from the endpoint itself', () => {
      for (const [overrides, reason] of [
        [{}, 'Rule 2: the packet is from 10.180.0.1'],
        [sticky, 'Rule 2: the packet is from 10.180.0.1, with affinity'],
      ] as const) {
        const sent = send(setUpEndpoint(overrides).rules, {}, '10.180.0.1');
        expectOutcome(sent, reason, ['to 10.180.0.1:80, masqueraded']);
      }
      for (const address of ['10.180.0.1:9', '10.180.0.100:8080', '10.180.100.100:50051']) {
        const [ip = ''] = address.split(':');
        const sent = send(setUpEndpoint({}, address).rules, {}, ip);
        expectOutcome(sent, `Rule 2: the packet is from ${ip}`, [`to ${address}, masqueraded`]);
      }
    });

    it("remembers the client under the chain's name when affinity is on", () => {
      const recentLists = ({ rules }: ReturnType<typeof setUpEndpoint>) =>
        tracePaths(rules).flatMap(({ remembered }) => remembered);
      expect(
        recentLists(setUpEndpoint()),
        'Rule 3: without affinity, the client must not be on any list',
      ).toEqual([]);
      for (const policy of ['Cluster', 'Local'] as const) {
        const setup = setUpEndpoint({ ...sticky, externalPolicy: policy, internalPolicy: policy });
        expect(recentLists(setup), `Rule 3: both policies are ${policy}`).toEqual([setup.chain]);
      }
    });

    it('remembers the client for UDP and for a terminating endpoint too', () => {
      for (const [protocol, states, reason] of [
        ['udp', 'rs', 'udp'],
        ['tcp', 'st', 'the endpoint is terminating but still serving'],
      ] as const) {
        const { rules, chain } = setUpEndpoint({ ...sticky, protocol }, '10.180.0.1:80', states);
        const lists = tracePaths(rules, { protocol }).flatMap(({ remembered }) => remembered);
        expect(lists, `Rule 3: ${reason}. The lists that the client is on`).toEqual([chain]);
      }
    });
  });

  describe('Load balancing', () => {
    const addresses = (count: number) =>
      Array.from({ length: count }, (_, i) => `10.180.0.${i + 1}:80`);
    /**
     * The outcomes for a client without affinity. The shares are left out, because it only matters
     * that every endpoint is possible.
     */
    const anyOfThree = addresses(3).map((address) => `to ${address}`);

    /**
     * Generates the balancing chain plus a stub chain per endpoint. Also returns the stub chains'
     * names.
     */
    const setUpBalancer = (count: number, affinitySeconds?: number, chain = chains.svc) =>
      setUpBalancerFor(addresses(count), affinitySeconds, chain);

    const setUpBalancerFor = (
      addresses: readonly string[],
      affinitySeconds?: number,
      chain = chains.svc,
      { protocol = port.protocol, states = 'rs' } = {},
    ) => {
      const info = { ...port, protocol, ...(affinitySeconds && { affinitySeconds }) };
      const endpoints = addresses.map((address) => endpoint(states, address));
      const endpointChains = addresses.map((address) => chainName('SEP', info, address));
      const inputs = [
        `chain: ${chain}`,
        formatPortInfo(info),
        `endpoints: ${formatEndpoints(endpoints)}`,
      ];
      const rules = generateRules('balancingRules(chain, port, endpoints)', inputs, () =>
        balancingRules(chain, info, endpoints),
      );
      const stubChains = addresses.map(
        (address, i) =>
          `-A ${endpointChains[i]} -p ${protocol} -j DNAT --to-destination ${address}`,
      );
      const nat = [`-A KUBE-SERVICES -j ${chain}`, ...rules, ...stubChains];
      return { rules: restoreRules({ nat, filter: [] }), endpointChains, protocol };
    };

    /**
     * Returns the possible outcomes for a packet from 10.182.0.9, given that `client` was sent to
     * an endpoint `seconds` ago.
     */
    const outcomesAfter = (
      { rules, endpointChains, protocol }: ReturnType<typeof setUpBalancer>,
      index: number,
      seconds: number,
      client = senders.pod,
    ) => {
      const recent = { [endpointChains[index] ?? '']: { [client]: seconds } };
      return possibleOutcomes(rules, { protocol, host: { ...host, recent } });
    };

    it('sends everything to a single endpoint', () => {
      expectOutcome(send(setUpBalancer(1).rules), 'Rule 4: one endpoint', ['to 10.180.0.1:80']);
    });

    it('gives each endpoint an equal share', () => {
      expectShares(send(setUpBalancer(3).rules), 'Rule 4: three endpoints', addresses(3), '33.3%');
      expectShares(
        send(setUpBalancer(12).rules),
        'Rule 4: twelve endpoints',
        addresses(12),
        '8.3%',
      );
      const twoPorts = ['10.180.0.1:8080', '10.180.0.1:8081'];
      expectShares(
        send(setUpBalancerFor(twoPorts).rules),
        'Rule 4: two ports at one address',
        twoPorts,
        '50%',
      );
      const outcomes = possibleOutcomes(setUpBalancer(50).rules);
      expect(
        outcomes.length,
        'Rule 4: the number of endpoints, out of fifty, that get packets',
      ).toBe(50);
    });

    it('spreads new clients evenly with affinity, and in the SVL chain', () => {
      expectShares(send(setUpBalancer(4, 60).rules), 'Rule 4: with affinity', addresses(4), '25%');
      expectShares(
        send(setUpBalancer(4, undefined, chains.svl).rules),
        'Rule 4: SVL',
        addresses(4),
        '25%',
      );
      expectOutcome(send(setUpBalancer(1, 60).rules), 'Rule 4: one endpoint, with affinity', [
        'to 10.180.0.1:80',
      ]);
    });

    it('sends a returning client to the same endpoint when affinity is on', () => {
      for (const chain of [chains.svc, chains.svl]) {
        const setup = setUpBalancer(3, 60, chain);
        for (const [index, outcome] of anyOfThree.entries())
          expect(
            outcomesAfter(setup, index, 59).join(' or '),
            'Rule 5: affinity lasts 60 seconds, and the client was at this endpoint 59 seconds ago. The iptables rules with --rcheck must come first',
          ).toBe(outcome);
      }
      const received = outcomesAfter(setUpBalancer(3, 86_400), 1, 86_399);
      expect(received, 'Rule 5: affinity lasts a whole day, and one second is left').toEqual([
        anyOfThree[1],
      ]);
    });

    it('applies affinity to UDP, to terminating endpoints, and to the last of many', () => {
      for (const [count, overrides, reason] of [
        [3, { protocol: 'udp' }, 'udp'],
        [3, { states: 'st' }, 'all endpoints are terminating but still serving'],
        [12, {}, 'twelve endpoints'],
      ] as const) {
        const setup = setUpBalancerFor(addresses(count), 60, chains.svc, overrides);
        const message = `Rule 5: ${reason}. The client was at the last endpoint a second ago`;
        expect(outcomesAfter(setup, count - 1, 1), message).toEqual([`to 10.180.0.${count}:80`]);
      }
    });

    it('sends a client to any endpoint once its affinity expires', () => {
      const received = outcomesAfter(setUpBalancer(3, 60), 2, 61);
      expect(received, 'Rule 5: affinity lasts 60 seconds, and 61 have passed').toEqual(anyOfThree);
    });

    it('tracks affinity separately for each client', () => {
      const received = outcomesAfter(setUpBalancer(3, 60), 1, 1, '10.180.0.8');
      expect(received, 'Rule 5: only 10.180.0.8 has connected before').toEqual(anyOfThree);
    });

    it('balances each connection independently when affinity is off', () => {
      expect(outcomesAfter(setUpBalancer(3), 2, 1), 'Rule 5: no affinitySeconds').toEqual(
        anyOfThree,
      );
    });
  });
}
