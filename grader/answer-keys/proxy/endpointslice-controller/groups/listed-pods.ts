import type { Pod, Service } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { endpointOf, isListed } from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { callEach } from '../call-each.ts';
import { pod, web } from '../objects.ts';

/** Checks each Pod in one round trip. `facts` completes the sentence "The Pod ...". */
function expectListed(...cases: [pod: Pod, expected: boolean, facts: string][]): void {
  const results = callEach(
    isListed,
    cases.map(([each]) => [each]),
  );
  for (const [i, [, expected, facts]] of cases.entries()) {
    attachCalls(() => [`isListed(pod) -> ${JSON.stringify(results[i])}`]);
    expect(results[i], `Rule 1: The Pod ${facts}. Compared: the result of isListed`).toBe(expected);
  }
}

type Conditions = Record<'ready' | 'serving' | 'terminating', boolean>;

/** Checks each Pod's conditions in one round trip, and cites the rule for the one that is wrong. */
function expectConditions(...cases: [pod: Pod, expected: Conditions, service?: Service][]): void {
  const endpoints = callEach(
    endpointOf,
    cases.map(([each, , service = web()]) => [each, service, 'IPv4']),
  );
  for (const [i, [{ metadata, status }, expected, { spec } = web()]] of cases.entries()) {
    const { conditions } = endpoints[i]!;
    const publishes = spec?.publishNotReadyAddresses;
    const rule = publishes !== undefined ? 4 : conditions?.serving === expected.serving ? 3 : 2;
    const listed = status?.conditions?.map((each) => `${each.type}=${each.status}`).join(', ');
    const note = `The Pod has ${listed ?? 'no conditions'} and ${metadata?.deletionTimestamp ? 'a' : 'no'} deletionTimestamp. The Service's publishNotReadyAddresses is ${publishes ?? 'not set'}.`;
    attachCalls(() => [`conditionsOf(pod, service) -> ${JSON.stringify(conditions)}`]);
    expect(conditions, `Rule ${rule}: ${note} Compared: the result of conditionsOf`).toEqual(
      expected,
    );
  }
}

/** Tests which Pods are listed in a slice, and with which conditions. */
export function testListedPods(): void {
  describe('Listed Pods', () => {
    it('lists a Pod in any phase except Succeeded and Failed', () => {
      const phases = ['Succeeded', 'Failed', 'Running', 'Pending', 'Unknown'];
      expectListed(
        ...phases.map((phase): [Pod, boolean, string] => [
          pod('a', { phase }),
          phase !== 'Succeeded' && phase !== 'Failed',
          `has an address, and its phase is ${phase}`,
        ]),
      );
    });

    it("doesn't list a Pod that has no address", () => {
      const { status: _, ...withoutStatus } = pod('a');
      expectListed(
        [pod('a', { ips: [] }), false, 'has an empty podIPs'],
        [{ ...withoutStatus, status: { podIP: '10.1.0.1' } }, false, 'has a podIP, but no podIPs'],
        [withoutStatus, false, 'has no status'],
      );
    });

    it("lists a Pod that isn't ready or is being deleted", () => {
      expectListed(
        [pod('a', { ready: 'False' }), true, "has an address, but isn't ready"],
        [pod('a', { terminating: true }), true, 'has an address and a deletionTimestamp'],
      );
    });

    it("lists a Pod that has two addresses or uses its node's address", () => {
      expectListed(
        [pod('a', { ips: ['10.1.0.1', 'fd00::1'] }), true, 'has two addresses'],
        [pod('a', { spec: { hostNetwork: true } }), true, 'has an address and uses hostNetwork'],
      );
    });
  });

  describe('Conditions', () => {
    const allFalse = { ready: false, serving: false, terminating: false };

    it('marks a ready Pod as serving and ready', () => {
      expectConditions([pod('a'), { ready: true, serving: true, terminating: false }]);
    });

    it('marks a Pod as serving only if its Ready condition is True', () => {
      expectConditions(
        [pod('a', { ready: 'False' }), allFalse],
        [pod('a', { ready: 'Unknown' }), allFalse],
        [pod('a', { ready: undefined }), allFalse],
      );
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
        expectConditions([testPod, expected]);
      }
    });

    it('never marks a terminating Pod as ready, though it may be serving', () => {
      expectConditions(
        [pod('a', { terminating: true }), { ready: false, serving: true, terminating: true }],
        [
          pod('a', { terminating: true, ready: 'False' }),
          { ready: false, serving: false, terminating: true },
        ],
      );
    });

    it('makes every Pod ready with publishNotReadyAddresses, and changes nothing else', () => {
      const service = web({ publishNotReadyAddresses: true });
      expectConditions(
        [
          pod('a', { ready: 'False' }),
          { ready: true, serving: false, terminating: false },
          service,
        ],
        [
          pod('a', { terminating: true }),
          { ready: true, serving: true, terminating: true },
          service,
        ],
        [pod('a', { ready: 'False' }), allFalse, web({ publishNotReadyAddresses: false })],
      );
    });

    it('treats a Service with no cluster IP like any other', () => {
      expectConditions([pod('a', { ready: 'False' }), allFalse, web({ clusterIP: 'None' })]);
    });

    it('marks a Pod with no status as not ready', () => {
      const { metadata } = pod('a');
      expectConditions([{ metadata }, allFalse, { metadata: web().metadata }]);
    });
  });
}
