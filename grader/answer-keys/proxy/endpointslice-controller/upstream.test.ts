import type { EndpointSlice, Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ControllerHarness } from './harness.ts';
import { node, on8080, pod, slice, web } from './objects.ts';
import {
  EndpointSliceController,
  endpointOf,
  endpointPorts,
  planSlices,
  sliceLabels,
} from './reference.ts';
import * as upstream from './upstream-cases.ts';

function formatTitle([file, test, description]: upstream.Origin): string {
  return `${file} ${test}: ${description}`;
}

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const {
    origin,
    pod: podOptions,
    publish = false,
    node: labels,
    conditions,
    ...expectedFields
  } of upstream.endpointCases)
    it(formatTitle(origin), () => {
      const service = web({ publishNotReadyAddresses: publish });
      const received = endpointOf(
        pod('a', podOptions),
        service,
        'IPv4',
        labels && node('n1', labels),
      );
      const [ready, serving, terminating] = conditions;
      expect(received).toEqual({
        addresses: ['10.1.0.1'],
        ...expectedFields,
        conditions: { ready, serving, terminating },
        nodeName: 'n1',
        targetRef: { kind: 'Pod', namespace: 'default', name: 'a', uid: 'u-a' },
      });
    });

  for (const { origin, ports, container, expected } of upstream.portCases)
    it(formatTitle(origin), () => {
      const spec = { containers: [{ name: 'c', ports: [...container] }] };
      expect(endpointPorts(web({ ports }), pod('a', { spec }))).toEqual(expected);
    });

  it('utils_test.go TestGetEndpointPorts: headless, no ports', () => {
    expect(endpointPorts(web({ ports: [], clusterIP: 'None' }), pod('a'))).toEqual([]);
  });

  for (const { origin, labels, clusterIP = '1.1.1.1', expected } of upstream.labelCases)
    it(formatTitle(origin), () => {
      const service = web({ clusterIP }, labels && { labels });
      expect(sliceLabels(service)).toEqual({ ...upstream.defaultLabels, ...expected });
    });

  for (const { origin, spec, expected } of upstream.familyCases)
    it(formatTitle(origin), () => {
      const harness = new ControllerHarness(EndpointSliceController, { services: [web(spec)] });
      harness.sync();
      const families = harness.slices().map(({ addressType }) => addressType);
      expect(families.sort()).toEqual(expected);
    });

  for (const { origin, max = 100, writes, sizes, ...scenario } of upstream.packingCases)
    it(formatTitle(origin), () => {
      const services = [web({}, { labels: serviceLabels(scenario.change) })];
      const harness = new ControllerHarness(EndpointSliceController, {
        services,
        pods: createPods(scenario),
        slices: createSlices(scenario),
        max,
      });
      const verbs = harness.sync().map((line) => line.split(' ')[0] ?? '');
      const count = (verb: string) => verbs.filter((each) => each === verb).length;
      expect([count('create'), count('update'), count('delete'), count('throws')]).toEqual([
        writes.create ?? 0,
        writes.update ?? 0,
        writes.delete ?? 0,
        0,
      ]);
      const lengths = harness.slices().map(({ endpoints }) => endpoints.length);
      expect(lengths.sort((a, b) => a - b)).toEqual(sizes);
    });
});

type Scenario = Pick<(typeof upstream.packingCases)[number], 'pods' | 'slices' | 'change'>;

function serviceLabels(change: Scenario['change']) {
  if (change === 'labels') return { foo: 'bar' };
  if (change === 'reserved labels') return { 'kubernetes.io/service-name': 'bad' };
  return {};
}

function expandRange({ from, to, every = 1 }: upstream.Range): number[] {
  return Array.from({ length: Math.ceil((to - from) / every) }, (_, i) => from + i * every);
}

/** Creates the Pods as they are after the change. */
function createPods({ pods, change }: Scenario): Pod[] {
  return pods.flatMap(expandRange).map((i) =>
    pod(`p${i}`, {
      ...(change === 'port' && { port: 9090 }),
      ...(change === 'five ports' && { port: 8080 + (i % 5) }),
      ready: change === 'every tenth not ready' && i % 10 === 0 && i < 200 ? 'False' : 'True',
    }),
  );
}

/** Creates the slices as they were before the change. */
function createSlices({ slices = [], change }: Scenario): EndpointSlice[] {
  return slices.map((range, i) => {
    const listed = expandRange(range).map((n) => endpointOf(pod(`p${n}`), web(), 'IPv4'));
    return slice(`s${i}`, listed, {
      ...(change === 'owner' && { owner: 'different' }),
      ...(change === 'family' && { family: 'IP' }),
      ports: on8080,
    });
  });
}

it.each([[on8080], [[]]])(
  'fills a placeholder slice whose ports and endpoints are null, for ports %j',
  (ports) => {
    const service = web();
    const [placeholder] = planSlices(service, 'IPv4', [], [], 100).create;
    const fromApiserver = { ...placeholder, ports: null, endpoints: null } as never;
    const endpoint = endpointOf(pod('a'), service, 'IPv4');
    const { update } = planSlices(service, 'IPv4', [{ ports, endpoint }], [fromApiserver], 100);
    expect(update).toMatchObject([{ ports, endpoints: [endpoint] }]);
  },
);
