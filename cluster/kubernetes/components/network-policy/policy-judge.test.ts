import type { Lister, Stored } from 'course/kit';
import { expect, it, vi } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { PolicyJudge } from './policy-judge.ts';

const part = (await loadReferences())['proxy/network-policy'];
const named = (name: string, labels = {}) => ({
  name,
  namespace: 'default',
  resourceVersion: '1',
  labels,
});

function listerOf(...objects: object[]): Lister<never> {
  const all = objects as Stored[];
  const get = (_: string, name: string) => all.find(({ metadata }) => metadata.name === name);
  return { list: () => all, get } as unknown as Lister<never>;
}

/** The Service `web` has two Pods, and a policy isolates those with the label `shut`. */
function makeJudge(...labels: object[]) {
  const pods = labels.map((each, index) => ({
    metadata: named(`web-${index}`, each),
    status: { phase: 'Running', podIP: `10.244.1.${index}` },
  }));
  const decide = vi.fn(part.decide);
  const judge = new PolicyJudge(
    { ...part, decide },
    {
      namespaces: listerOf(),
      pods: listerOf(...pods),
      policies: listerOf({
        metadata: named('shut'),
        spec: { podSelector: { matchLabels: { shut: '' } } },
      }),
      services: listerOf({
        metadata: named('web'),
        spec: { clusterIP: '10.96.1.1', ports: [{ port: 80, protocol: 'TCP' }] },
      }),
      endpointSlices: listerOf({
        metadata: named('web-a', { 'kubernetes.io/service-name': 'web' }),
        ports: [{ port: 8080 }],
        endpoints: pods.map(({ status }) => ({ addresses: [status.podIP] })),
      }),
    },
  );
  const to = [{ ip: '10.96.1.1', port: 80, protocol: 'TCP' as const }];
  const forecast = () => judge.listDenied({ from: [{ ip: '10.0.0.1' }], to, isForecast: true });
  return { pods, decide, forecast };
}

it('a Service is denied only if it has endpoints, and each of them is denied', () => {
  expect(makeJudge({ shut: '' }, { shut: '' }).forecast()).toEqual([[0]]);
  expect(makeJudge({ shut: '' }, {}).forecast()).toEqual([[]]);
  expect(makeJudge().forecast()).toEqual([[]]);
});

it('a forecast asks the file again only about a Pod that has changed', () => {
  const { pods, decide, forecast } = makeJudge({ shut: '' }, { shut: '' });
  forecast();
  pods[1]!.metadata = { ...named('web-1'), resourceVersion: '2' };
  expect(forecast()).toEqual([[]]);
  expect(decide).toHaveBeenCalledTimes(3);
});
