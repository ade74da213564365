import type { Lister, Stored } from 'course/kit';
import { expect, it, vi } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { NetworkPolicyEvaluator } from './policy-evaluator.ts';

const part = (await loadReferences())['proxy/network-policy'];
const createMetadata = (name: string, labels = {}) => ({
  name,
  namespace: 'default',
  resourceVersion: '1',
  labels,
});

function createLister(...objects: object[]): Lister<never> {
  const all = objects as Stored[];
  const get = (_: string, name: string) => all.find(({ metadata }) => metadata.name === name);
  return { list: () => all, get } as unknown as Lister<never>;
}

/**
 * Sets up the Service `web` with one Pod per set of labels, and a policy that isolates Pods labeled
 * `shut`.
 */
function setUp(...labels: object[]) {
  const pods = labels.map((each, index) => ({
    metadata: createMetadata(`web-${index}`, each),
    status: { phase: 'Running', podIP: `10.244.1.${index}` },
  }));
  const decide = vi.fn(part.decide);
  const evaluator = new NetworkPolicyEvaluator(
    { ...part, decide },
    {
      namespaces: createLister(),
      pods: createLister(...pods),
      policies: createLister({
        metadata: createMetadata('shut'),
        spec: { podSelector: { matchLabels: { shut: '' } } },
      }),
      services: createLister({
        metadata: createMetadata('web'),
        spec: { clusterIP: '10.96.1.1', ports: [{ port: 80, protocol: 'TCP' }] },
      }),
      endpointSlices: createLister({
        metadata: createMetadata('web-a', { 'kubernetes.io/service-name': 'web' }),
        ports: [{ port: 8080 }],
        endpoints: pods.map(({ status }) => ({ addresses: [status.podIP] })),
      }),
    },
  );
  const to = [{ ip: '10.96.1.1', port: 80, protocol: 'TCP' as const }];
  const forecast = () => evaluator.listDenied({ from: [{ ip: '10.0.0.1' }], to, isForecast: true });
  return { pods, decide, forecast };
}

it('denies a Service only if it has endpoints and all of them are denied', () => {
  expect(setUp({ shut: '' }, { shut: '' }).forecast()).toEqual([[0]]);
  expect(setUp({ shut: '' }, {}).forecast()).toEqual([[]]);
  expect(setUp().forecast()).toEqual([[]]);
});

it('reevaluates only the Pods that changed since the last forecast', () => {
  const { pods, decide, forecast } = setUp({ shut: '' }, { shut: '' });
  forecast();
  pods[1]!.metadata = { ...createMetadata('web-1'), resourceVersion: '2' };
  expect(forecast()).toEqual([[]]);
  expect(decide).toHaveBeenCalledTimes(3);
});
