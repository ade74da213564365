import { describe, expect, it } from 'vitest';
import { endpointOf, isListed } from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { askEach } from '../ask-each.ts';
import { type PodWish, pod, web } from '../objects.ts';

/** Which Pods, Conditions. */
export function testListing(): void {
  describe('Listed Pods', () => {
    const areListed = (...pods: Parameters<typeof isListed>[0][]) =>
      askEach(
        isListed,
        pods.map((each) => [each]),
      );

    it('a Pod that has ended is not listed, all others are', () => {
      const phases = ['Succeeded', 'Failed', 'Running', 'Pending', 'Unknown'];
      const received = areListed(...phases.map((phase) => pod('a', { phase })));
      expect(received, `Rule 1: ${phases.join(', ')}`).toEqual([false, false, true, true, true]);
    });

    it('a Pod without an address is not listed', () => {
      const { status: _, ...bare } = pod('a');
      const pods = [pod('a', { ips: [] }), { ...bare, status: { podIP: '10.1.0.1' } }, bare];
      const why = 'Rule 1: podIPs is empty; podIPs is absent; the status is absent';
      expect(areListed(...pods), why).toEqual([false, false, false]);
    });

    it('a Pod that is not ready, or is being deleted, is listed', () => {
      const pods = [pod('a', { ready: 'False' }), pod('a', { leaving: true })];
      expect(areListed(...pods), 'Rule 1: not ready; being deleted').toEqual([true, true]);
    });

    it('a Pod with two addresses, or with that of its node, is listed', () => {
      const pods = [
        pod('a', { ips: ['10.1.0.1', 'fd00::1'] }),
        pod('a', { spec: { hostNetwork: true } }),
      ];
      expect(areListed(...pods), 'Rule 1: IPv4 and IPv6; hostNetwork').toEqual([true, true]);
    });
  });

  describe('Conditions', () => {
    const conditions = (...wishes: PodWish[]) => {
      const questions = wishes.map((wish) => [pod('a', wish), web(), 'IPv4']);
      return askEach(endpointOf, questions).map((endpoint) => endpoint.conditions);
    };
    const none = { ready: false, serving: false, terminating: false };

    it('a ready Pod serves and is ready', () => {
      const why = 'Rules 2 and 3: the condition Ready is True';
      expect(conditions({}), why).toEqual([{ ready: true, serving: true, terminating: false }]);
    });

    it('a Pod serves only if its condition Ready is True', () => {
      const received = conditions({ ready: 'False' }, { ready: 'Unknown' }, { ready: undefined });
      const why = 'Rule 2: the condition Ready is False; Unknown; absent';
      expect(received, why).toEqual([none, none, none]);
    });

    it('no other condition counts', () => {
      for (const [first, ready, expected] of [
        ['True', 'False', none],
        ['False', 'True', { ready: true, serving: true, terminating: false }],
      ] as const) {
        const one = pod('a');
        one.status!.conditions = [
          { type: 'ContainersReady', status: first },
          { type: 'Ready', status: ready },
          { type: 'PodScheduled', status: first },
        ];
        const why = `Rule 2: first ContainersReady is ${first}, then Ready is ${ready}`;
        attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
        expect(endpointOf(one, web(), 'IPv4').conditions, why).toEqual(expected);
      }
    });

    it('a Pod that is being deleted can serve, but is not ready', () => {
      const received = conditions({ leaving: true }, { leaving: true, ready: 'False' });
      expect(received, 'Rule 3: its condition Ready is True; False').toEqual([
        { ready: false, serving: true, terminating: true },
        { ready: false, serving: false, terminating: true },
      ]);
    });

    it('with publishNotReadyAddresses all are ready, and the rest stays true', () => {
      const service = web({ publishNotReadyAddresses: true });
      const received = askEach(endpointOf, [
        [pod('a', { ready: 'False' }), service, 'IPv4'],
        [pod('a', { leaving: true }), service, 'IPv4'],
        [pod('a', { ready: 'False' }), web({ publishNotReadyAddresses: false }), 'IPv4'],
      ]).map((endpoint) => endpoint.conditions);
      const why = 'Rule 4: a Pod that is not ready; one being deleted; not ready, the field false';
      expect(received, why).toEqual([
        { ready: true, serving: false, terminating: false },
        { ready: true, serving: true, terminating: true },
        none,
      ]);
    });

    it('a Service without a cluster IP has the same rules', () => {
      const args = [pod('a', { ready: 'False' }), web({ clusterIP: 'None' }), 'IPv4'] as const;
      attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
      const why = 'Rules 3 and 4: the Pod is not ready, and clusterIP is None';
      expect(endpointOf(...args).conditions, why).toEqual(none);
    });

    it('a Pod without a status is not ready', () => {
      const { metadata } = pod('a');
      const { conditions } = endpointOf({ metadata }, { metadata: web().metadata }, 'IPv4');
      expect(conditions, 'Rule 2: there is no condition Ready').toEqual(none);
    });
  });
}
