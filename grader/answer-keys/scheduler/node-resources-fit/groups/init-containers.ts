import type { Container, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { podRequest } from '#exercise/scheduler/node-resources-fit';
import { listKindsOf } from '../kinds-of-pods.ts';
import { container, gi, mi, pod, sidecar, startingPod } from '../objects.ts';
import { expectEach } from './expect-each.ts';

/** Checks what a Pod requests in its largest moment. */
export function checkInitContainers(): void {
  it('an init container counts only if it requests more than the containers together (rule 9)', () => {
    expect(podRequest(startingPod([container({ cpu: '3' })], { cpu: '1' }, { cpu: '1' }))).toEqual({
      cpu: 3000,
    });
    expect(podRequest(startingPod([container({ cpu: '1' })], { cpu: '1' }, { cpu: '1' }))).toEqual({
      cpu: 2000,
    });
  });

  it('each resource has its own largest moment (rule 9)', () => {
    const init = container({ cpu: '3', memory: '1Gi' });
    expect(podRequest(startingPod([init], { cpu: '1', memory: '2Gi' }))).toEqual({
      cpu: 3000,
      memory: 2 * gi,
    });
  });

  it('several init containers do not add up (rule 9)', () => {
    const inits = [container({ cpu: '2' }), container({ cpu: '3' }), container({ cpu: '1' })];
    expect(podRequest(startingPod(inits, { cpu: '1' }))).toEqual({ cpu: 3000 });
  });

  it('quantities are compared as numbers, not as texts (rule 9)', () => {
    expect(podRequest(startingPod([container({ cpu: '900m' })], { cpu: '10' }))).toEqual({
      cpu: 10_000,
    });
  });

  it('an init container can be the only one that requests a resource (rule 9)', () => {
    expect(podRequest(startingPod([container({ 'example.com/gpu': '1' })], {}))).toEqual({
      'example.com/gpu': 1,
    });
  });

  it('a sidecar counts together with the containers (rule 10)', () => {
    expect(podRequest(startingPod([sidecar({ cpu: '200m' })], { cpu: '1' }))).toEqual({
      cpu: 1200,
    });
    expect(
      podRequest(startingPod([sidecar({ cpu: '3' })], { cpu: '1' })),
      'The sidecar requests more than the container, and both run',
    ).toEqual({ cpu: 4000 });
  });

  it('the sidecars before an init container run beside it, and those after it do not (rule 10)', () => {
    const big = container({ cpu: '2' });
    const small = sidecar({ cpu: '500m' });
    expect(podRequest(startingPod([small, big], { cpu: '1' })), 'The sidecar is first').toEqual({
      cpu: 2500,
    });
    expect(podRequest(startingPod([big, small], { cpu: '1' })), 'The sidecar is last').toEqual({
      cpu: 2000,
    });
    const inits = [sidecar({ cpu: '100m' }), sidecar({ cpu: '200m' }), big, sidecar({ cpu: '1' })];
    expect(podRequest(startingPod(inits, { cpu: '1' })), 'Two are first, one is last').toEqual({
      cpu: 2300,
    });
  });

  it('all sidecars count together, with or without containers (rule 10)', () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '100m' }), sidecar({ cpu: '2' })];
    expect(podRequest(startingPod(inits, { cpu: '4' }))).toEqual({ cpu: 7000 });
    expect(podRequest(startingPod(inits)), 'A Pod without containers').toEqual({ cpu: 3000 });
  });

  it('a sidecar runs beside each later init container, whatever they request (rules 9 and 10)', () => {
    const inits = [
      sidecar({ cpu: '1', memory: '1Gi' }),
      container({ cpu: '2' }),
      container({ cpu: '1', memory: '2Gi' }),
    ];
    expect(podRequest(startingPod(inits, {}))).toEqual({ cpu: 3000, memory: 3 * gi });
  });

  it('an init container has ended when a later sidecar starts (rules 9 and 10)', () => {
    const inits = [container({ cpu: '3' }), sidecar({ cpu: '1' }), container({ cpu: '1' })];
    expect(podRequest(startingPod(inits, { cpu: '1' }))).toEqual({ cpu: 3000 });
  });

  it('only restartPolicy Always makes a sidecar (rule 10)', () => {
    const other = { ...container({ cpu: '2' }), restartPolicy: 'OnFailure' } as Container;
    expect(podRequest(startingPod([other], { cpu: '1' }))).toEqual({ cpu: 2000 });
    const usual = startingPod([container({ cpu: '2' })], { cpu: '1' });
    expect(
      podRequest({ spec: { ...usual.spec!, restartPolicy: 'Always' } }),
      'The restartPolicy of the Pod does not matter',
    ).toEqual({ cpu: 2000 });
  });

  it('neither names nor limits of init containers matter (rules 6 and 10)', () => {
    const resources = { requests: { cpu: '2' }, limits: { cpu: '4', memory: '1Gi' } };
    const inits = [
      { ...sidecar({ cpu: '1' }), name: 'proxy' },
      { name: 'migrate', resources },
    ];
    expect(podRequest(startingPod(inits, {}))).toEqual({ cpu: 3000 });
  });

  it('all moments count, whatever the Pod is for and however far it has come (rules 9 and 10)', () => {
    const inits = [sidecar({ cpu: '1' }), container({ cpu: '2' })];
    const kinds = listKindsOf(startingPod(inits, { cpu: '1', memory: '1Gi' }));
    const calls = kinds.map(([words, who]) => [`A Pod ${words}`, who] as const);
    expectEach(podRequest, calls, { cpu: 3000, memory: gi });
  });

  it('the overhead is added to the largest moment (rule 11)', () => {
    const overhead = { cpu: '250m', memory: '120Mi' };
    const withOverhead = (who: Pod): Pod => ({ spec: { ...who.spec!, overhead } });
    expect(podRequest(withOverhead(pod({ cpu: '1' })))).toEqual({ cpu: 1250, memory: 120 * mi });
    const starting = startingPod([container({ cpu: '3' })], { cpu: '1' });
    expect(podRequest(withOverhead(starting)), 'The init container is the largest').toEqual({
      cpu: 3250,
      memory: 120 * mi,
    });
    expect(podRequest(withOverhead(pod())), 'A Pod without containers').toEqual({
      cpu: 250,
      memory: 120 * mi,
    });
  });

  it('the overhead can name any resource (rule 11)', () => {
    const overhead = { 'ephemeral-storage': '1Gi', 'hugepages-2Mi': '2Mi' };
    expect(podRequest({ spec: { containers: [], overhead } })).toEqual({
      'ephemeral-storage': gi,
      'hugepages-2Mi': 2 * mi,
    });
  });

  it('the overhead is rounded together with the requests (rules 7 and 11)', () => {
    const who: Pod = { spec: { ...pod({ cpu: '500u' }).spec!, overhead: { cpu: '500u' } } };
    expect(podRequest(who)).toEqual({ cpu: 1 });
  });

  it('ifMissing counts for init containers, but not for the overhead (rule 11)', () => {
    const ifMissing = { cpu: '100m' };
    expect(
      podRequest(startingPod([sidecar(), container()]), ifMissing),
      'A sidecar and an init container',
    ).toEqual({ cpu: 200 });
    const who: Pod = { spec: { containers: [{ name: 'c' }], overhead: { memory: '1Mi' } } };
    expect(podRequest(who, ifMissing), 'A container and an overhead').toEqual({
      cpu: 100,
      memory: mi,
    });
  });
}
