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
    expect(podRequest(podWithInit([container({ cpu: '3' })], { cpu: '1' }, { cpu: '1' }))).toEqual({
      cpu: 3000,
    });
    expect(podRequest(podWithInit([container({ cpu: '1' })], { cpu: '1' }, { cpu: '1' }))).toEqual({
      cpu: 2000,
    });
  });

  it('finds the peak separately for each resource (rule 9)', () => {
    const init = container({ cpu: '3', memory: '1Gi' });
    expect(podRequest(podWithInit([init], { cpu: '1', memory: '2Gi' }))).toEqual({
      cpu: 3000,
      memory: 2 * gi,
    });
  });

  it("doesn't add init containers together (rule 9)", () => {
    const inits = [container({ cpu: '2' }), container({ cpu: '3' }), container({ cpu: '1' })];
    expect(podRequest(podWithInit(inits, { cpu: '1' }))).toEqual({ cpu: 3000 });
  });

  it('compares quantities as numbers, not as strings (rule 9)', () => {
    expect(podRequest(podWithInit([container({ cpu: '900m' })], { cpu: '10' }))).toEqual({
      cpu: 10_000,
    });
  });

  it('includes a resource that only an init container requests (rule 9)', () => {
    expect(podRequest(podWithInit([container({ 'example.com/gpu': '1' })], {}))).toEqual({
      'example.com/gpu': 1,
    });
  });

  it('adds a sidecar to the containers (rule 10)', () => {
    expect(podRequest(podWithInit([sidecar({ cpu: '200m' })], { cpu: '1' }))).toEqual({
      cpu: 1200,
    });
    expect(
      podRequest(podWithInit([sidecar({ cpu: '3' })], { cpu: '1' })),
      'The sidecar requests more than the container, and both run at once',
    ).toEqual({ cpu: 4000 });
  });

  it('adds earlier sidecars to an init container, but not later ones (rule 10)', () => {
    const big = container({ cpu: '2' });
    const small = sidecar({ cpu: '500m' });
    expect(podRequest(podWithInit([small, big], { cpu: '1' })), 'The sidecar comes first').toEqual({
      cpu: 2500,
    });
    expect(podRequest(podWithInit([big, small], { cpu: '1' })), 'The sidecar comes last').toEqual({
      cpu: 2000,
    });
    const inits = [sidecar({ cpu: '100m' }), sidecar({ cpu: '200m' }), big, sidecar({ cpu: '1' })];
    expect(
      podRequest(podWithInit(inits, { cpu: '1' })),
      'Two sidecars come first, and one comes last',
    ).toEqual({
      cpu: 2300,
    });
  });

  it('adds up all sidecars, with or without containers (rule 10)', () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '100m' }), sidecar({ cpu: '2' })];
    expect(podRequest(podWithInit(inits, { cpu: '4' }))).toEqual({ cpu: 7000 });
    expect(podRequest(podWithInit(inits)), 'A Pod with no containers').toEqual({ cpu: 3000 });
  });

  it('adds a sidecar to every later init container, whatever each requests (rules 9 and 10)', () => {
    const inits = [
      sidecar({ cpu: '1', memory: '1Gi' }),
      container({ cpu: '2' }),
      container({ cpu: '1', memory: '2Gi' }),
    ];
    expect(podRequest(podWithInit(inits, {}))).toEqual({ cpu: 3000, memory: 3 * gi });
  });

  it("doesn't add a finished init container to a later sidecar (rules 9 and 10)", () => {
    const inits = [container({ cpu: '3' }), sidecar({ cpu: '1' }), container({ cpu: '1' })];
    expect(podRequest(podWithInit(inits, { cpu: '1' }))).toEqual({ cpu: 3000 });
  });

  it('treats an init container as a sidecar only if its restartPolicy is Always (rule 10)', () => {
    const other = { ...container({ cpu: '2' }), restartPolicy: 'OnFailure' } as Container;
    expect(podRequest(podWithInit([other], { cpu: '1' }))).toEqual({ cpu: 2000 });
    const regular = podWithInit([container({ cpu: '2' })], { cpu: '1' });
    expect(
      podRequest({ spec: { ...regular.spec!, restartPolicy: 'Always' } }),
      "The Pod's own restartPolicy doesn't matter",
    ).toEqual({ cpu: 2000 });
  });

  it('ignores the names and limits of init containers (rules 6 and 10)', () => {
    const resources = { requests: { cpu: '2' }, limits: { cpu: '4', memory: '1Gi' } };
    const inits = [
      { ...sidecar({ cpu: '1' }), name: 'proxy' },
      { name: 'migrate', resources },
    ];
    expect(podRequest(podWithInit(inits, {}))).toEqual({ cpu: 3000 });
  });

  it("counts every stage, whatever the Pod's purpose or progress (rules 9 and 10)", () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '2' })];
    const variants = podVariants(podWithInit(inits, { cpu: '1', memory: '1Gi' }));
    const calls = variants.map(
      ([description, testPod]) => [`A Pod ${description}`, testPod] as const,
    );
    expectEach(podRequest, calls, { cpu: 3000, memory: gi });
  });

  it('adds the overhead to the peak (rule 11)', () => {
    const overhead = { cpu: '250m', memory: '120Mi' };
    const withOverhead = (testPod: Pod): Pod => ({ spec: { ...testPod.spec!, overhead } });
    expect(podRequest(withOverhead(pod({ cpu: '1' })))).toEqual({ cpu: 1250, memory: 120 * mi });
    const withInit = podWithInit([container({ cpu: '3' })], { cpu: '1' });
    expect(podRequest(withOverhead(withInit)), 'The init container is the peak').toEqual({
      cpu: 3250,
      memory: 120 * mi,
    });
    expect(podRequest(withOverhead(pod())), 'A Pod with no containers').toEqual({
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
    expect(podRequest(testPod)).toEqual({ cpu: 1 });
  });

  it('applies ifMissing to init containers, but not to the overhead (rule 11)', () => {
    const ifMissing = { cpu: '100m' };
    expect(
      podRequest(podWithInit([sidecar(), container()]), ifMissing),
      'A sidecar and an init container',
    ).toEqual({ cpu: 200 });
    const testPod: Pod = { spec: { containers: [{ name: 'c' }], overhead: { memory: '1Mi' } } };
    expect(podRequest(testPod, ifMissing), 'A container plus overhead').toEqual({
      cpu: 100,
      memory: mi,
    });
  });
}
