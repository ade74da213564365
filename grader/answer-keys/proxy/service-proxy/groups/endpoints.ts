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

/** `r`, `s`, `t`: ready, serving, terminating. */
const endpoint = (states: string, address = '10.180.0.1:80'): EndpointInfo => ({
  address,
  ready: states.includes('r'),
  serving: states.includes('s'),
  terminating: states.includes('t'),
  local: false,
});

function tellConditions(endpoint: EndpointInfo): string {
  const held = (['ready', 'serving', 'terminating'] as const).filter((each) => endpoint[each]);
  return held.join(', ') || 'none of ready, serving, terminating';
}

/** Usable endpoints, DNAT to an endpoint, Load balancing. */
export function testEndpoints(): void {
  describe('Usable endpoints', () => {
    /** Expects those endpoints to be used, counted from 1. */
    const expectUsed = (states: readonly string[], used: readonly number[], why = 'Rule 1') => {
      const addressOf = (number: number) => `10.180.0.${number}:80`;
      const all = states.map((each, i) => endpoint(each, addressOf(i + 1)));
      const given = all.map((each) => `${each.address}: ${tellConditions(each)}`);
      const received = callLearner('usableEndpoints(endpoints)', given, () => usableEndpoints(all));
      expect(
        received.map(({ address }) => address),
        why,
      ).toEqual(used.map(addressOf));
    };

    it('uses only ready endpoints if there are any', () => {
      expectUsed(['st', 'rs', 's', 'rs', ''], [2, 4]);
      const twelve = Array.from({ length: 12 }, (_, index) => index + 1);
      expectUsed(Array(12).fill('rs'), twelve);
      // A Service with publishNotReadyAddresses has such endpoints.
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
      const given = ['300 endpoints: ports 8080 and 8081 on each of 150 IP addresses'];
      for (const states of ['rs', 'st']) {
        const all = Array.from({ length: 300 }, (_, i) =>
          endpoint(states, `10.180.0.${Math.floor(i / 2) + 1}:${8080 + (i % 2)}`),
        );
        const used = callLearner('usableEndpoints(endpoints)', given, () => usableEndpoints(all));
        const why = `Rule 1: all are ${tellConditions(all[0]!)}. The number of endpoints used`;
        expect(used.length, why).toBe(300);
      }
    });

    it('returns no endpoints if none is ready or terminating but serving', () => {
      expectUsed(['t', 's', ''], []);
      expectUsed([], []);
    });
  });

  describe('DNAT to an endpoint', () => {
    const sticky = { affinitySeconds: 60 };

    /** The rules of an endpoint, to whose chain every packet is sent, whatever its name. */
    const arriving = (
      wishes: Partial<ServicePortInfo> = {},
      address = '10.180.0.1:80',
      states = 'rs',
    ) => {
      const info = { ...port, ...wishes };
      const one = endpoint(states, address);
      const given = [
        formatPortInfo(info),
        `endpoint: ${address}${one.ready ? '' : `, ${tellConditions(one)}`}`,
      ];
      const rules = generateRules('endpointRules(port, endpoint)', given, () =>
        endpointRules(info, one),
      );
      const chain = rules[0]?.split(' ')[1];
      const nat = [`-A KUBE-SERVICES -j ${chain}`, ...rules];
      return { rules: restoreRules({ nat, filter: [] }), chain };
    };

    it("rewrites the destination to the endpoint's address and port", () => {
      for (const ip of ['10.180.0.9', '10.180.0.10', senders.pod])
        expectOutcome(send(arriving().rules, {}, ip), `Rule 2: from another Pod, ${ip}`, [
          'to 10.180.0.1:80',
        ]);
    });

    it('works for any protocol', () => {
      const { rules } = arriving({ protocol: 'udp' }, '10.180.0.1:53');
      expectOutcome(send(rules, { protocol: 'udp' }), 'Rule 2: udp', ['to 10.180.0.1:53']);
      const { rules: others } = arriving({ protocol: 'sctp' });
      expectOutcome(send(others, { protocol: 'sctp' }), 'Rule 2: sctp', ['to 10.180.0.1:80']);
    });

    it('masquerades a packet that comes from the endpoint itself', () => {
      for (const [wishes, why] of [
        [{}, 'Rule 2: the packet is from 10.180.0.1'],
        [sticky, 'Rule 2: the packet is from 10.180.0.1, with affinity'],
      ] as const) {
        const sent = send(arriving(wishes).rules, {}, '10.180.0.1');
        expectOutcome(sent, why, ['to 10.180.0.1:80, masqueraded']);
      }
      for (const address of ['10.180.0.1:9', '10.180.0.100:8080', '10.180.100.100:50051']) {
        const [ip = ''] = address.split(':');
        const sent = send(arriving({}, address).rules, {}, ip);
        expectOutcome(sent, `Rule 2: the packet is from ${ip}`, [`to ${address}, masqueraded`]);
      }
    });

    it("remembers the client under the chain's name when affinity is on", () => {
      const listsOf = ({ rules }: ReturnType<typeof arriving>) =>
        tracePaths(rules).flatMap(({ remembered }) => remembered);
      expect(
        listsOf(arriving()),
        'Rule 3: without affinity, the client must not be on any list',
      ).toEqual([]);
      for (const policy of ['Cluster', 'Local'] as const) {
        const made = arriving({ ...sticky, externalPolicy: policy, internalPolicy: policy });
        expect(listsOf(made), `Rule 3: both policies are ${policy}`).toEqual([made.chain]);
      }
    });

    it('remembers the client for UDP and for a terminating endpoint too', () => {
      for (const [protocol, states, why] of [
        ['udp', 'rs', 'udp'],
        ['tcp', 'st', 'the endpoint is terminating but still serving'],
      ] as const) {
        const { rules, chain } = arriving({ ...sticky, protocol }, '10.180.0.1:80', states);
        const lists = tracePaths(rules, { protocol }).flatMap(({ remembered }) => remembered);
        expect(lists, `Rule 3: ${why}. The lists that the client is on`).toEqual([chain]);
      }
    });
  });

  describe('Load balancing', () => {
    const addresses = (count: number) =>
      Array.from({ length: count }, (_, i) => `10.180.0.${i + 1}:80`);
    /** Rule 5 is not about shares: if chance decides, it only matters that each can come. */
    const anyOfThree = addresses(3).map((address) => `to ${address}`);

    /** The chain under test, with simple chains for the endpoints that it leads to, and the names of those. */
    const balanced = (count: number, affinitySeconds?: number, chain = chains.svc) =>
      balancedOver(addresses(count), affinitySeconds, chain);

    const balancedOver = (
      addresses: readonly string[],
      affinitySeconds?: number,
      chain = chains.svc,
      { protocol = port.protocol, states = 'rs' } = {},
    ) => {
      const info = { ...port, protocol, ...(affinitySeconds && { affinitySeconds }) };
      const endpoints = addresses.map((address) => endpoint(states, address));
      const named = addresses.map((address) => chainName('SEP', info, address));
      const given = [
        `chain: ${chain}`,
        formatPortInfo(info),
        `endpoints: ${formatEndpoints(endpoints)}`,
      ];
      const rules = generateRules('balancingRules(chain, port, endpoints)', given, () =>
        balancingRules(chain, info, endpoints),
      );
      const ends = addresses.map(
        (address, i) => `-A ${named[i]} -p ${protocol} -j DNAT --to-destination ${address}`,
      );
      const nat = [`-A KUBE-SERVICES -j ${chain}`, ...rules, ...ends];
      return { rules: restoreRules({ nat, filter: [] }), named, protocol };
    };

    /** Where a packet of 10.182.0.9 can end when `client` was sent to one endpoint so many seconds ago. */
    const endsAfter = (
      { rules, named, protocol }: ReturnType<typeof balanced>,
      which: number,
      seconds: number,
      client = senders.pod,
    ) => {
      const recent = { [named[which] ?? '']: { [client]: seconds } };
      return possibleOutcomes(rules, { protocol, host: { ...host, recent } });
    };

    it('sends everything to a single endpoint', () => {
      expectOutcome(send(balanced(1).rules), 'Rule 4: one endpoint', ['to 10.180.0.1:80']);
    });

    it('gives each endpoint an equal share', () => {
      expectShares(send(balanced(3).rules), 'Rule 4: three endpoints', addresses(3), '33.3%');
      expectShares(send(balanced(12).rules), 'Rule 4: twelve endpoints', addresses(12), '8.3%');
      const twoPorts = ['10.180.0.1:8080', '10.180.0.1:8081'];
      expectShares(
        send(balancedOver(twoPorts).rules),
        'Rule 4: two ports at one address',
        twoPorts,
        '50%',
      );
      const ends = possibleOutcomes(balanced(50).rules);
      expect(ends.length, 'Rule 4: the number of endpoints, out of fifty, that get packets').toBe(
        50,
      );
    });

    it('spreads new clients evenly with affinity, and in the SVL chain', () => {
      expectShares(send(balanced(4, 60).rules), 'Rule 4: with affinity', addresses(4), '25%');
      expectShares(
        send(balanced(4, undefined, chains.svl).rules),
        'Rule 4: SVL',
        addresses(4),
        '25%',
      );
      expectOutcome(send(balanced(1, 60).rules), 'Rule 4: one endpoint, with affinity', [
        'to 10.180.0.1:80',
      ]);
    });

    it('sends a returning client to the same endpoint when affinity is on', () => {
      for (const chain of [chains.svc, chains.svl]) {
        const made = balanced(3, 60, chain);
        for (const [which, end] of anyOfThree.entries())
          expect(
            endsAfter(made, which, 59).join(' or '),
            'Rule 5: affinity lasts 60 seconds, and the client was at this endpoint 59 seconds ago. The iptables rules with --rcheck must come first',
          ).toBe(end);
      }
      const received = endsAfter(balanced(3, 86_400), 1, 86_399);
      expect(received, 'Rule 5: affinity lasts a whole day, and one second is left').toEqual([
        anyOfThree[1],
      ]);
    });

    it('applies affinity to UDP, to terminating endpoints, and to the last of many', () => {
      for (const [count, wishes, why] of [
        [3, { protocol: 'udp' }, 'udp'],
        [3, { states: 'st' }, 'all endpoints are terminating but still serving'],
        [12, {}, 'twelve endpoints'],
      ] as const) {
        const made = balancedOver(addresses(count), 60, chains.svc, wishes);
        const message = `Rule 5: ${why}. The client was at the last endpoint a second ago`;
        expect(endsAfter(made, count - 1, 1), message).toEqual([`to 10.180.0.${count}:80`]);
      }
    });

    it('sends a client to any endpoint once its affinity expires', () => {
      const received = endsAfter(balanced(3, 60), 2, 61);
      expect(received, 'Rule 5: affinity lasts 60 seconds, and 61 have passed').toEqual(anyOfThree);
    });

    it('tracks affinity separately for each client', () => {
      const received = endsAfter(balanced(3, 60), 1, 1, '10.180.0.8');
      expect(received, 'Rule 5: only 10.180.0.8 has connected before').toEqual(anyOfThree);
    });

    it('balances each connection independently when affinity is off', () => {
      expect(endsAfter(balanced(3), 2, 1), 'Rule 5: no affinitySeconds').toEqual(anyOfThree);
    });
  });
}
