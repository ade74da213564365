import type { Container, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { podRequest } from '#exercise/scheduler/node-resources-fit';
import { container, gi, mi, pod, podWithInit, sidecar } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

/**
 * Tests `podRequest`, a Pod's peak request in millicores and bytes. Init containers run one at a
 * time, while a sidecar keeps running alongside everything after it, and the overhead is added to
 * the peak. `podWithInit` takes the init containers, then each regular container's requests.
 */
export function testInitContainers(): void {
  it('counts an init container only if it requests more than the containers combined (rule 9)', () => {
    expect(
      podRequest(podWithInit([container({ cpu: '3' })], { cpu: '1' }, { cpu: '1' })),
      "The init container (3000m of CPU) has no restartPolicy, so it isn't a sidecar. After it exits, the two containers request 2000m together",
    ).toEqual({
      cpu: 3000,
    });
    expect(
      podRequest(podWithInit([container({ cpu: '1' })], { cpu: '1' }, { cpu: '1' })),
      'The init container requests 1000m of CPU. After it exits, the two containers request 2000m together',
    ).toEqual({
      cpu: 2000,
    });
  });

  it('finds the peak separately for each resource (rule 9)', () => {
    const init = container({ cpu: '3', memory: '1Gi' });
    expect(
      podRequest(podWithInit([init], { cpu: '1', memory: '2Gi' })),
      'The init container requests more CPU (3000m), while the container requests more memory (2Gi)',
    ).toEqual({
      cpu: 3000,
      memory: 2 * gi,
    });
  });

  it("doesn't add init containers together (rule 9)", () => {
    const inits = [container({ cpu: '2' }), container({ cpu: '3' }), container({ cpu: '1' })];
    expect(
      podRequest(podWithInit(inits, { cpu: '1' })),
      'Three init containers request 2000m, 3000m and 1000m of CPU in turn, and then the container requests 1000m. The peak is the second of these four stages',
    ).toEqual({ cpu: 3000 });
  });

  it('compares quantities as numbers, not as strings (rule 9)', () => {
    expect(
      podRequest(podWithInit([container({ cpu: '900m' })], { cpu: '10' })),
      'The init container\'s CPU request is "900m", and the container\'s is "10", or 10000m',
    ).toEqual({
      cpu: 10_000,
    });
  });

  it('includes a resource that only an init container requests (rule 9)', () => {
    expect(
      podRequest(podWithInit([container({ 'example.com/gpu': '1' })], {})),
      'The init container requests one GPU, and the container requests nothing',
    ).toEqual({
      'example.com/gpu': 1,
    });
  });

  it('adds a sidecar to the containers (rule 10)', () => {
    expect(
      podRequest(podWithInit([sidecar({ cpu: '200m' })], { cpu: '1' })),
      'The sidecar (200m of CPU) is still running when the container (1000m) starts',
    ).toEqual({
      cpu: 1200,
    });
    expect(
      podRequest(podWithInit([sidecar({ cpu: '3' })], { cpu: '1' })),
      'The sidecar (3000m of CPU) is still running when the container (1000m) starts',
    ).toEqual({ cpu: 4000 });
  });

  it('adds earlier sidecars to an init container, but not later ones (rule 10)', () => {
    const big = container({ cpu: '2' });
    const small = sidecar({ cpu: '500m' });
    expect(
      podRequest(podWithInit([small, big], { cpu: '1' })),
      'The sidecar (500m of CPU) starts before the init container (2000m), so they run together',
    ).toEqual({
      cpu: 2500,
    });
    expect(
      podRequest(podWithInit([big, small], { cpu: '1' })),
      'The init container (2000m of CPU) exits before the sidecar (500m) and the container (1000m) start',
    ).toEqual({
      cpu: 2000,
    });
    const inits = [sidecar({ cpu: '100m' }), sidecar({ cpu: '200m' }), big, sidecar({ cpu: '1' })];
    expect(
      podRequest(podWithInit(inits, { cpu: '1' })),
      'Two sidecars start before the init container, and one after it. The stages request 100m, 300m, 2300m, 1300m and 2300m of CPU',
    ).toEqual({
      cpu: 2300,
    });
  });

  it('adds up all sidecars, with or without containers (rule 10)', () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '100m' }), sidecar({ cpu: '2' })];
    expect(
      podRequest(podWithInit(inits, { cpu: '4' })),
      'The final stage has both sidecars (1000m and 2000m of CPU) and the container (4000m)',
    ).toEqual({ cpu: 7000 });
    expect(
      podRequest(podWithInit(inits)),
      'The Pod has two sidecars (1000m and 2000m of CPU), and no regular containers',
    ).toEqual({ cpu: 3000 });
  });

  it('adds a sidecar to every later init container, whatever each requests (rules 9 and 10)', () => {
    const inits = [
      sidecar({ cpu: '1', memory: '1Gi' }),
      container({ cpu: '2' }),
      container({ cpu: '1', memory: '2Gi' }),
    ];
    expect(
      podRequest(podWithInit(inits, {})),
      'Rule 10: The sidecar (1 CPU, 1Gi) runs alongside the first init container (2 CPUs), and then the second (1 CPU, 2Gi)',
    ).toEqual({ cpu: 3000, memory: 3 * gi });
  });

  it("doesn't add a finished init container to a later sidecar (rules 9 and 10)", () => {
    const inits = [container({ cpu: '3' }), sidecar({ cpu: '1' }), container({ cpu: '1' })];
    expect(
      podRequest(podWithInit(inits, { cpu: '1' })),
      'The first init container exits before the sidecar starts. The stages request 3000m, 1000m, 2000m and 2000m of CPU',
    ).toEqual({ cpu: 3000 });
  });

  it('treats an init container as a sidecar only if its restartPolicy is Always (rule 10)', () => {
    const other = { ...container({ cpu: '2' }), restartPolicy: 'OnFailure' } as Container;
    expect(
      podRequest(podWithInit([other], { cpu: '1' })),
      'The init container (2000m of CPU) has the restartPolicy OnFailure, so it exits before the container (1000m) starts',
    ).toEqual({ cpu: 2000 });
    const regular = podWithInit([container({ cpu: '2' })], { cpu: '1' });
    expect(
      podRequest({ spec: { ...regular.spec!, restartPolicy: 'Always' } }),
      'Only the Pod has the restartPolicy Always, so the init container (2000m of CPU) exits before the container (1000m) starts',
    ).toEqual({ cpu: 2000 });
  });

  it('ignores the names and limits of init containers (rules 6 and 10)', () => {
    const resources = { requests: { cpu: '2' }, limits: { cpu: '4', memory: '1Gi' } };
    const inits = [
      { ...sidecar({ cpu: '1' }), name: 'proxy' },
      { name: 'migrate', resources },
    ];
    expect(
      podRequest(podWithInit(inits, {})),
      'The sidecar proxy requests 1000m of CPU. The init container after it requests 2000m, and also has limits',
    ).toEqual({ cpu: 3000 });
  });

  it("counts every stage, whatever the Pod's purpose or progress (rules 9 and 10)", () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '2' })];
    const variants = podVariants(podWithInit(inits, { cpu: '1', memory: '1Gi' }));
    const calls = variants.map(
      ([description, testPod]) =>
        [
          `This is a Pod ${description}. Its stages request 1000m, 3000m and 2000m of CPU, and the last one also requests 1Gi of memory`,
          testPod,
        ] as const,
    );
    expectEach(podRequest, calls, { cpu: 3000, memory: gi });
  });

  it('adds the overhead to the peak (rule 11)', () => {
    const overhead = { cpu: '250m', memory: '120Mi' };
    const withOverhead = (testPod: Pod): Pod => ({ spec: { ...testPod.spec!, overhead } });
    expect(
      podRequest(withOverhead(pod({ cpu: '1' }))),
      'The container requests 1000m of CPU, and the overhead is 250m of CPU and 120Mi of memory',
    ).toEqual({ cpu: 1250, memory: 120 * mi });
    const withInit = podWithInit([container({ cpu: '3' })], { cpu: '1' });
    expect(
      podRequest(withOverhead(withInit)),
      "The peak is the init container's 3000m of CPU, and the overhead is 250m of CPU and 120Mi of memory",
    ).toEqual({
      cpu: 3250,
      memory: 120 * mi,
    });
    expect(
      podRequest(withOverhead(pod())),
      'The Pod has no containers, and its overhead is 250m of CPU and 120Mi of memory',
    ).toEqual({
      cpu: 250,
      memory: 120 * mi,
    });
  });

  it('accepts any resource in the overhead (rule 11)', () => {
    const overhead = { 'ephemeral-storage': '1Gi', 'hugepages-2Mi': '2Mi' };
    expect(podRequest({ spec: { containers: [], overhead } })).toEqual({
      'ephemeral-storage': gi,
      'hugepages-2Mi': 2 * mi,
    });
  });

  it('adds the overhead before rounding (rules 7 and 11)', () => {
    const testPod: Pod = { spec: { ...pod({ cpu: '500u' }).spec!, overhead: { cpu: '500u' } } };
    expect(
      podRequest(testPod),
      'Rule 7: The container and the overhead each request half a millicore (500u)',
    ).toEqual({ cpu: 1 });
  });

  it('applies ifMissing to init containers, but not to the overhead (rule 11)', () => {
    const ifMissing = { cpu: '100m' };
    expect(
      podRequest(podWithInit([sidecar(), container()]), ifMissing),
      'A sidecar and a later init container both omit cpu, so each counts as the 100m in ifMissing',
    ).toEqual({ cpu: 200 });
    const testPod: Pod = { spec: { containers: [{ name: 'c' }], overhead: { memory: '1Mi' } } };
    expect(
      podRequest(testPod, ifMissing),
      'The container and the overhead both omit cpu. Only the container counts as the 100m in ifMissing',
    ).toEqual({
      cpu: 100,
      memory: mi,
    });
  });
}
