import { expect, it } from 'vitest';
import type { Container, Pod, ResourceRequirements } from '../../kubernetes.ts';
import { qosClass, withDefaultRequests } from './quality-of-service.ts';

const container = (resources?: ResourceRequirements): Container => {
  return { name: 'app', ...(resources && { resources }) };
};
const podWith = (...containers: Container[]): Pod => ({ spec: { containers } });
const guaranteed = (cpu: string, memory: string): Container => {
  return container({ limits: { cpu, memory }, requests: { cpu, memory } });
};

it('defaults each missing request to its limit', () => {
  const limits = { cpu: '1', memory: '1Gi', 'example.com/gpu': '2' };
  const result = withDefaultRequests(podWith(container({ limits, requests: { cpu: '500m' } })));
  expect(result.spec?.containers[0]?.resources).toEqual({
    limits,
    requests: { cpu: '500m', memory: '1Gi', 'example.com/gpu': '2' },
  });
});

it('defaults init containers too, and leaves containers without limits unchanged', () => {
  const spec = {
    initContainers: [container({ limits: { cpu: '1' } })],
    containers: [container(), container({ requests: { cpu: '1' } })],
  };
  const result = withDefaultRequests({ metadata: { name: 'web' }, spec });
  expect(result.metadata, 'The rest of the Pod').toEqual({ name: 'web' });
  expect(result.spec?.initContainers?.[0]?.resources?.requests).toEqual({ cpu: '1' });
  expect(result.spec?.containers[0]?.resources?.requests ?? {}, 'Without limits').toEqual({});
  expect(result.spec?.containers[1]?.resources?.requests).toEqual({ cpu: '1' });
});

it('doesn’t mutate the input Pod', () => {
  const input = podWith(container({ limits: { cpu: '1' } }));
  const before = structuredClone(input);
  withDefaultRequests(input);
  expect(input).toEqual(before);
});

it('classifies a Pod without requests or limits as BestEffort', () => {
  expect(qosClass(podWith(container(), container({})))).toBe('BestEffort');
  expect(qosClass(podWith(container({ requests: { cpu: '0' }, limits: {} }))), 'cpu: 0').toBe(
    'BestEffort',
  );
});

it('considers only CPU and memory', () => {
  const gpu = { 'example.com/gpu': '1' };
  expect(qosClass(podWith(container({ requests: gpu, limits: gpu })))).toBe('BestEffort');
  const withGpu = container({
    limits: { cpu: '1', memory: '1Gi', ...gpu },
    requests: { cpu: '1', memory: '1Gi' },
  });
  expect(qosClass(podWith(withGpu)), 'The request for the gpu is missing').toBe('Guaranteed');
});

it('classifies a Pod as Guaranteed if all CPU and memory requests equal their limits', () => {
  expect(qosClass(podWith(guaranteed('1', '1Gi'), guaranteed('2', '4Gi')))).toBe('Guaranteed');
  const mixedUnits = container({
    limits: { cpu: '1', memory: '1Gi' },
    requests: { cpu: '1000m', memory: '1024Mi' },
  });
  expect(qosClass(podWith(mixedUnits)), '1000m of 1, 1024Mi of 1Gi').toBe('Guaranteed');
});

it('classifies a Pod as Burstable if a request is below its limit or has none', () => {
  const limits = { cpu: '1', memory: '1Gi' };
  const requests = { cpu: '1', memory: '512Mi' };
  expect(qosClass(podWith(container({ limits, requests })))).toBe('Burstable');
  expect(qosClass(podWith(container({ requests }))), 'No limits').toBe('Burstable');
});

it('classifies a Pod as Burstable if only one of CPU and memory has a limit', () => {
  const cpu = { cpu: '1' };
  expect(qosClass(podWith(container({ limits: cpu, requests: cpu })))).toBe('Burstable');
  const memory = { memory: '1Gi' };
  expect(qosClass(podWith(container({ limits: memory, requests: memory })))).toBe('Burstable');
});

it('classifies a Pod as Burstable if any one container has weaker guarantees', () => {
  expect(qosClass(podWith(guaranteed('1', '1Gi'), container())), 'Guaranteed and BestEffort').toBe(
    'Burstable',
  );
  const spec = { initContainers: [container()], containers: [guaranteed('1', '1Gi')] };
  expect(qosClass({ spec }), 'An init container without resources').toBe('Burstable');
  const burstable = container({ requests: { cpu: '1' } });
  expect(qosClass(podWith(burstable, burstable)), 'Both are Burstable').toBe('Burstable');
});

it('doesn’t default missing requests when computing the class', () => {
  expect(qosClass(podWith(container({ limits: { cpu: '1', memory: '1Gi' } })))).toBe('Burstable');
});
