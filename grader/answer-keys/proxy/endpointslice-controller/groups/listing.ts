import { describe, expect, it } from 'vitest';
import { endpointOf, isListed } from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { askEach } from '../ask-each.ts';
import { type PodWish, pod, web } from '../objects.ts';

/** Listed Pods, Conditions. */
export function testListing(): void {
  describe('Listed Pods', () => {
    const areListed = (...pods: Parameters<typeof isListed>[0][]) =>
      askEach(
        isListed,
        pods.map((each) => [each]),
      );

    it('lists a Pod in any phase except Succeeded and Failed', () => {
      const phases = ['Succeeded', 'Failed', 'Running', 'Pending', 'Unknown'];
      const received = areListed(...phases.map((phase) => pod('a', { phase })));
      expect(received, `Rule 1: ${phases.join(', ')}`).toEqual([false, false, true, true, true]);
    });

    it("doesn't list a Pod that has no address", () => {
      const { status: _, ...bare } = pod('a');
      const pods = [pod('a', { ips: [] }), { ...bare, status: { podIP: '10.1.0.1' } }, bare];
      const why = 'Rule 1: podIPs is empty; podIPs is missing; status is missing';
      expect(areListed(...pods), why).toEqual([false, false, false]);
    });

    it("lists a Pod that isn't ready or is being deleted", () => {
      const pods = [pod('a', { ready: 'False' }), pod('a', { leaving: true })];
      expect(areListed(...pods), 'Rule 1: not ready; being deleted').toEqual([true, true]);
    });

    it("lists a Pod that has two addresses or uses its node's address", () => {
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

    it('marks a ready Pod as serving and ready', () => {
      const why = 'Rules 2 and 3: the Ready condition is True';
      expect(conditions({}), why).toEqual([{ ready: true, serving: true, terminating: false }]);
    });

    it('marks a Pod as serving only if its Ready condition is True', () => {
      const received = conditions({ ready: 'False' }, { ready: 'Unknown' }, { ready: undefined });
      const why = 'Rule 2: the Ready condition is False; Unknown; missing';
      expect(received, why).toEqual([none, none, none]);
    });

    it('ignores all conditions other than Ready', () => {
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
        const why = `Rule 2: ContainersReady (${first}) is listed before Ready (${ready})`;
        attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
        expect(endpointOf(one, web(), 'IPv4').conditions, why).toEqual(expected);
      }
    });

    it('never marks a terminating Pod as ready, though it may be serving', () => {
      const received = conditions({ leaving: true }, { leaving: true, ready: 'False' });
      expect(received, 'Rule 3: its Ready condition is True; False').toEqual([
        { ready: false, serving: true, terminating: true },
        { ready: false, serving: false, terminating: true },
      ]);
    });

    it('makes every Pod ready with publishNotReadyAddresses, and changes nothing else', () => {
      const service = web({ publishNotReadyAddresses: true });
      const received = askEach(endpointOf, [
        [pod('a', { ready: 'False' }), service, 'IPv4'],
        [pod('a', { leaving: true }), service, 'IPv4'],
        [pod('a', { ready: 'False' }), web({ publishNotReadyAddresses: false }), 'IPv4'],
      ]).map((endpoint) => endpoint.conditions);
      const why =
        'Rule 4: a Pod that is not ready; a terminating Pod; an unready Pod with the field set to false';
      expect(received, why).toEqual([
        { ready: true, serving: false, terminating: false },
        { ready: true, serving: true, terminating: true },
        none,
      ]);
    });

    it('treats a Service with no cluster IP like any other', () => {
      const args = [pod('a', { ready: 'False' }), web({ clusterIP: 'None' }), 'IPv4'] as const;
      attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
      const why = 'Rules 3 and 4: the Pod is not ready, and clusterIP is None';
      expect(endpointOf(...args).conditions, why).toEqual(none);
    });

    it('marks a Pod with no status as not ready', () => {
      const { metadata } = pod('a');
      const { conditions } = endpointOf({ metadata }, { metadata: web().metadata }, 'IPv4');
      expect(conditions, 'Rule 2: there is no Ready condition').toEqual(none);
    });
  });
}
