import type { Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { podRequest } from '#exercise/scheduler/node-resources-fit';
import { attachCalls, copyBack, runBeside } from '#suite';
import { container, gi, mi, pod, podWithInit, sidecar } from '../objects.ts';

/**
 * Creates the Pod inside the learner's sandbox, so that every call receives the same object. Plain
 * data is copied for each call, but an instance with a method isn't.
 */
function pinInSandbox(testPod: Pod): Pod {
  return runBeside(
    podRequest,
    (fields: Pod) =>
      Object.assign(
        new (class {
          stay() {}
        })(),
        fields,
      ),
    testPod,
  );
}

/** Tests the requests of a Pod without init containers. */
export function testRequests(): void {
  it("adds up the containers' requests for each resource (rule 6)", () => {
    expect(
      podRequest(pod({ cpu: '300m', memory: '1Gi' }, { cpu: '400m', memory: '1Gi' })),
      'The two containers request 300m and 400m of CPU, and 1Gi of memory each',
    ).toEqual({ cpu: 700, memory: 2 * gi });
    const testPod = pod({ cpu: '250m', memory: '64Mi' }, { cpu: '1' }, { memory: '1Gi' });
    expect(
      podRequest(testPod),
      'Of the three containers, two request CPU (250m and 1000m) and two request memory (64Mi and 1Gi)',
    ).toEqual({
      cpu: 1250,
      memory: gi + 64 * mi,
    });
  });

  it('counts every container in a Pod that has many (rule 6)', () => {
    const twelve = Array.from({ length: 12 }, () => ({ cpu: '1' }));
    expect(podRequest(pod(...twelve)), 'Each of the 12 containers requests 1000m of CPU').toEqual({
      cpu: 12_000,
    });
  });

  it('returns no amounts for a Pod with no requests (rule 6)', () => {
    for (const testPod of [{}, pod(), pod({}), { spec: { containers: [{ name: 'c' }] } }])
      expect(podRequest(testPod)).toEqual({});
  });

  it('ignores limits (rule 6)', () => {
    const limits = { cpu: '2', memory: '1Gi', 'example.com/gpu': '1' };
    const resources = { requests: { cpu: '1' }, limits };
    expect(
      podRequest({ spec: { containers: [{ name: 'c', resources }] } }),
      'The container requests only 1000m of CPU. Its other amounts are limits',
    ).toEqual({ cpu: 1000 });
  });

  it('returns cpu in millicores and everything else in whole units (rule 7)', () => {
    const requests = {
      cpu: '1500m',
      memory: '1Gi',
      'ephemeral-storage': '1G',
      'example.com/gpu': '2',
    };
    expect(podRequest(pod(requests))).toEqual({
      cpu: 1500,
      memory: gi,
      'ephemeral-storage': 1e9,
      'example.com/gpu': 2,
    });
  });

  it('rounds up only once, after adding everything (rule 7)', () => {
    expect(
      podRequest(pod({ cpu: '100u' })),
      'The container requests a tenth of a millicore (100u), which rounds up to 1',
    ).toEqual({ cpu: 1 });
    expect(
      podRequest(pod({ cpu: '500u' }, { cpu: '500u' })),
      'Each of the two containers requests half a millicore (500u), which makes exactly 1',
    ).toEqual({
      cpu: 1,
    });
    expect(
      podRequest(pod({ memory: '1500m' }, { memory: '1500m' })),
      'Each of the two containers requests 1.5 bytes (1500m), which makes exactly 3',
    ).toEqual({ memory: 3 });
  });

  it('applies ifMissing to each container that omits the resource (rule 8)', () => {
    const ifMissing = { cpu: '100m', memory: '200Mi' };
    for (const empty of [pod(), {}])
      expect(
        podRequest(empty, ifMissing),
        "Rules 8 and 11: The Pod has no containers, and ifMissing doesn't apply to the Pod as a whole or to its overhead",
      ).toEqual({});
    const testPod = pod({ cpu: '1' }, { memory: '1Gi' }, {});
    expect(
      podRequest(testPod, ifMissing),
      'Two of the three containers omit each resource, so cpu is 1000m + 2 · 100m, and memory is 1Gi + 2 · 200Mi',
    ).toEqual({ cpu: 1200, memory: gi + 400 * mi });
    expect(
      podRequest({ spec: { containers: [{ name: 'c' }] } }, ifMissing),
      'The container has no resources field, so it counts as requesting the amounts in ifMissing',
    ).toEqual({ cpu: 100, memory: 200 * mi });
    const { cpu = 0 } = podRequest(pod({ cpu: '0' }), { cpu: '100m' });
    expect(
      cpu,
      "Rules 8 and 6: This is the ordinary case: the container requests 0 CPUs, so it doesn't omit cpu. Compared: the field cpu of the result",
    ).toBe(0);
  });

  it('handles the same Pod both with and without ifMissing (rule 8)', () => {
    const web = { ...pod({ memory: '1' }), metadata: { name: 'web', uid: 'u1' } };
    attachCalls(() => [
      `const web = ${JSON.stringify(web)}`,
      'podRequest(web)',
      "podRequest(web, { cpu: '100m' })",
    ]);
    const pinned = pinInSandbox(web);
    const note = 'The container omits cpu, and only the second call has ifMissing';
    expect(podRequest(pinned).cpu ?? 0, `${note}. Compared: cpu in the first result`).toBe(0);
    expect(
      podRequest(pinned, { cpu: '100m' }).cpu,
      `${note}. Compared: cpu in the second result`,
    ).toBe(100);
  });

  it("doesn't modify the Pod or ifMissing", () => {
    const testPod = podWithInit([sidecar(), container({ memory: '2' })], { cpu: '1' }, {});
    const before = [{ spec: { ...testPod.spec!, overhead: { cpu: '1m' } } }, { cpu: '100m' }];
    expect(copyBack(podRequest, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });
}
