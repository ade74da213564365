import { describe, expect, it } from 'vitest';
import { endpointOf, isListed } from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { callEach } from '../call-each.ts';
import { type PodOptions, pod, web } from '../objects.ts';

/** Tests which Pods are listed in a slice, and with which conditions. */
export function testListedPods(): void {
  describe('Listed Pods', () => {
    const areListed = (...pods: Parameters<typeof isListed>[0][]) =>
      callEach(
        isListed,
        pods.map((each) => [each]),
      );

    it('lists a Pod in any phase except Succeeded and Failed', () => {
      const phases = ['Succeeded', 'Failed', 'Running', 'Pending', 'Unknown'];
      const received = areListed(...phases.map((phase) => pod('a', { phase })));
      expect(received, `Rule 1: ${phases.join(', ')}`).toEqual([false, false, true, true, true]);
    });

    it("doesn't list a Pod that has no address", () => {
      const { status: _, ...withoutStatus } = pod('a');
      const pods = [
        pod('a', { ips: [] }),
        { ...withoutStatus, status: { podIP: '10.1.0.1' } },
        withoutStatus,
      ];
      const message = 'Rule 1: podIPs is empty; podIPs is missing; status is missing';
      expect(areListed(...pods), message).toEqual([false, false, false]);
    });

    it("lists a Pod that isn't ready or is being deleted", () => {
      const pods = [pod('a', { ready: 'False' }), pod('a', { terminating: true })];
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
    const conditions = (...podOptions: PodOptions[]) => {
      const argLists = podOptions.map((options) => [pod('a', options), web(), 'IPv4']);
      return callEach(endpointOf, argLists).map((endpoint) => endpoint.conditions);
    };
    const allFalse = { ready: false, serving: false, terminating: false };

    it('marks a ready Pod as serving and ready', () => {
      const message = 'Rules 2 and 3: the Ready condition is True';
      expect(conditions({}), message).toEqual([{ ready: true, serving: true, terminating: false }]);
    });

    it('marks a Pod as serving only if its Ready condition is True', () => {
      const received = conditions({ ready: 'False' }, { ready: 'Unknown' }, { ready: undefined });
      const message = 'Rule 2: the Ready condition is False; Unknown; missing';
      expect(received, message).toEqual([allFalse, allFalse, allFalse]);
    });

    it('ignores all conditions other than Ready', () => {
      for (const [first, ready, expected] of [
        ['True', 'False', allFalse],
        ['False', 'True', { ready: true, serving: true, terminating: false }],
      ] as const) {
        const testPod = pod('a');
        testPod.status!.conditions = [
          { type: 'ContainersReady', status: first },
          { type: 'Ready', status: ready },
          { type: 'PodScheduled', status: first },
        ];
        const message = `Rule 2: ContainersReady (${first}) is listed before Ready (${ready})`;
        attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
        expect(endpointOf(testPod, web(), 'IPv4').conditions, message).toEqual(expected);
      }
    });

    it('never marks a terminating Pod as ready, though it may be serving', () => {
      const received = conditions({ terminating: true }, { terminating: true, ready: 'False' });
      expect(received, 'Rule 3: its Ready condition is True; False').toEqual([
        { ready: false, serving: true, terminating: true },
        { ready: false, serving: false, terminating: true },
      ]);
    });

    it('makes every Pod ready with publishNotReadyAddresses, and changes nothing else', () => {
      const service = web({ publishNotReadyAddresses: true });
      const received = callEach(endpointOf, [
        [pod('a', { ready: 'False' }), service, 'IPv4'],
        [pod('a', { terminating: true }), service, 'IPv4'],
        [pod('a', { ready: 'False' }), web({ publishNotReadyAddresses: false }), 'IPv4'],
      ]).map((endpoint) => endpoint.conditions);
      const message =
        'Rule 4: a Pod that is not ready; a terminating Pod; an unready Pod with the field set to false';
      expect(received, message).toEqual([
        { ready: true, serving: false, terminating: false },
        { ready: true, serving: true, terminating: true },
        allFalse,
      ]);
    });

    it('treats a Service with no cluster IP like any other', () => {
      const args = [pod('a', { ready: 'False' }), web({ clusterIP: 'None' }), 'IPv4'] as const;
      attachCalls(() => ["endpointOf(pod, service, 'IPv4'), which calls conditionsOf"]);
      const message = 'Rules 3 and 4: the Pod is not ready, and clusterIP is None';
      expect(endpointOf(...args).conditions, message).toEqual(allFalse);
    });

    it('marks a Pod with no status as not ready', () => {
      const { metadata } = pod('a');
      const { conditions } = endpointOf({ metadata }, { metadata: web().metadata }, 'IPv4');
      expect(conditions, 'Rule 2: there is no Ready condition').toEqual(allFalse);
    });
  });
}
