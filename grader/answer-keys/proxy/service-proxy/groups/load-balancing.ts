import { describe, expect, it } from 'vitest';
import { balancingRules, chainName } from '#exercise/proxy/service-proxy';
import { expectOutcome, expectShares } from '../expect-outcomes.ts';
import { formatEndpoints, formatPortInfo, generateRules, restoreRules } from '../generate-rules.ts';
import { chains, host, port, possibleOutcomes, send, senders } from '../packets.ts';
import { endpoint } from './endpoints.ts';

/** Tests `balancingRules` by sending packets through its chain to a stub chain per endpoint. */
export function testLoadBalancing(): void {
  describe('Load balancing', () => {
    const compared = "Compared: everywhere that the client's next packet can go";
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
      const firstRandom = nat.findIndex((rule) => /--probability/.test(rule));
      const checksLate =
        firstRandom >= 0 && firstRandom < nat.findLastIndex((rule) => /--rcheck/.test(rule));
      return { rules: restoreRules({ nat, filter: [] }), endpointChains, protocol, checksLate };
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
      expectOutcome(send(setUpBalancer(1).rules), 'Rule 4: There is one endpoint', [
        'to 10.180.0.1:80',
      ]);
    });

    it('gives each endpoint an equal share', () => {
      expectShares(
        send(setUpBalancer(3).rules),
        'Rule 4: There are 3 endpoints',
        addresses(3),
        '33.3%',
      );
      expectShares(
        send(setUpBalancer(12).rules),
        'Rule 4: There are 12 endpoints',
        addresses(12),
        '8.3%',
      );
      const twoPorts = ['10.180.0.1:8080', '10.180.0.1:8081'];
      expectShares(
        send(setUpBalancerFor(twoPorts).rules),
        'Rule 4: The two endpoints are different ports of one IP address',
        twoPorts,
        '50%',
      );
      const outcomes = possibleOutcomes(setUpBalancer(50).rules);
      expect(
        outcomes.length,
        'Rule 4: There are 50 endpoints. Compared: the number of places that packets can go',
      ).toBe(50);
    });

    it('spreads new clients evenly with affinity, and in the SVL chain', () => {
      expectShares(
        send(setUpBalancer(4, 60).rules),
        'Rule 4: There are 4 endpoints. The port has affinitySeconds, but the client is new',
        addresses(4),
        '25%',
      );
      expectShares(
        send(setUpBalancer(4, undefined, chains.svl).rules),
        'Rule 4: There are 4 endpoints, and the chain argument is the SVL chain',
        addresses(4),
        '25%',
      );
      expectOutcome(
        send(setUpBalancer(1, 60).rules),
        'Rule 4: There is one endpoint. The port has affinitySeconds, but the client is new',
        ['to 10.180.0.1:80'],
      );
    });

    it('sends a returning client to the same endpoint when affinity is on', () => {
      for (const chain of [chains.svc, chains.svl]) {
        const setup = setUpBalancer(3, 60, chain);
        const detail = setup.checksLate
          ? 'In your chain, a --probability rule comes before an --rcheck rule, so it can take the packet first'
          : "It's on the list named after that endpoint's SEP chain";
        for (const [index, outcome] of anyOfThree.entries())
          expect(
            outcomesAfter(setup, index, 59).join(' or '),
            `Rule 5: Affinity lasts 60 s, and the client was sent ${outcome} 59 s ago. ${detail}. ${compared}`,
          ).toBe(outcome);
      }
      const received = outcomesAfter(setUpBalancer(3, 86_400), 1, 86_399);
      expect(
        received,
        `Rule 5: Affinity lasts 86400 s, and the client was sent ${anyOfThree[1]} 86399 s ago. ${compared}`,
      ).toEqual([anyOfThree[1]]);
    });

    it('applies affinity to UDP, to terminating endpoints, and to the last of many', () => {
      for (const [count, overrides, reason] of [
        [3, { protocol: 'udp' }, 'The port uses UDP'],
        [3, { states: 'st' }, 'All endpoints are terminating but still serving'],
        [12, {}, 'There are 12 endpoints'],
      ] as const) {
        const setup = setUpBalancerFor(addresses(count), 60, chains.svc, overrides);
        const message = `Rule 5: ${reason}. The client was sent to the last endpoint 1 s ago. ${compared}`;
        expect(outcomesAfter(setup, count - 1, 1), message).toEqual([`to 10.180.0.${count}:80`]);
      }
    });

    it('sends a client to any endpoint once its affinity expires', () => {
      const received = outcomesAfter(setUpBalancer(3, 60), 2, 61);
      expect(
        received,
        `Rule 5: Affinity lasts 60 s, and the client last connected 61 s ago. ${compared}`,
      ).toEqual(anyOfThree);
    });

    it('tracks affinity separately for each client', () => {
      const received = outcomesAfter(setUpBalancer(3, 60), 1, 1, '10.180.0.8');
      expect(
        received,
        `Rule 5: This client is new. Only another client has connected before. ${compared}`,
      ).toEqual(anyOfThree);
    });

    it('balances each connection independently when affinity is off', () => {
      expect(
        outcomesAfter(setUpBalancer(3), 2, 1),
        `Rule 5: The client connected 1 s ago, but the port has no affinitySeconds. ${compared}`,
      ).toEqual(anyOfThree);
    });
  });
}
