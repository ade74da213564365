import { describe, expect, it } from 'vitest';
import { ControllerHarness, type HarnessOptions } from '../harness.ts';
import { node, pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';

const createHarness = (options: HarnessOptions = {}) =>
  new ControllerHarness(EndpointSliceController, { services: [web()], ...options });

describe('sync: selecting Pods and slices', () => {
  it('lists the Pods that the Service selects in its namespace', () => {
    const pods = [
      pod('a', { labels: { app: 'web', x: 'y' } }),
      pod('b', { labels: { app: 'db' } }),
      pod('c', { namespace: 'other' }),
    ];
    expect(createHarness({ pods }).sync()).toEqual(['create a slice with a']);
  });

  it('omits Pods that have finished or have no address of the right family', () => {
    const pods = [pod('a', { phase: 'Failed' }), pod('b', { ips: ['fd00::1'] }), pod('c')];
    expect(createHarness({ pods }).sync()).toEqual(['create a slice with c']);
  });

  it('lists unready and terminating Pods as not ready', () => {
    const pods = [pod('a'), pod('b', { ready: 'False' }), pod('c', { terminating: true })];
    expect(createHarness({ pods }).sync()).toEqual([
      'create a slice with a, b (not ready), c (not ready)',
    ]);
  });

  it('puts Pods with different ports in different slices', () => {
    const harness = createHarness({ pods: [pod('a'), pod('b', { port: 9090 })] });
    harness.sync();
    expect(harness.summarizeSlices()).toEqual(['8080 a', '9090 b']);
  });

  it("includes the node's zone", () => {
    const nodes = [node('n1', { 'topology.kubernetes.io/zone': 'z1' })];
    const harness = createHarness({ pods: [pod('a')], nodes });
    harness.sync();
    expect(harness.endpoints().map(({ zone }) => zone)).toEqual(['z1']);
  });

  it('creates slices for a headless Service', () => {
    const services = [web({ clusterIP: 'None' })];
    expect(createHarness({ services, pods: [pod('a')] }).sync()).toEqual(['create a slice with a']);
  });

  it('ignores an ExternalName Service or one without a selector, and its slices', () => {
    const { selector: _, ...spec } = web().spec ?? {};
    const withoutSelector = { metadata: web().metadata, spec };
    const { metadata } = web();
    const services = [
      withoutSelector,
      web({ selector: {} }),
      web({ type: 'ExternalName' }),
      { metadata },
    ];
    for (const service of services) {
      const harness = createHarness({
        services: [service],
        pods: [pod('a')],
        slices: [slice('s', 'b')],
      });
      expect(harness.sync()).toEqual([]);
    }
  });

  it('forgets the expectations of a deleted Service and writes nothing', () => {
    const harness = createHarness({ services: [], slices: [slice('s', 'a')] });
    harness.expectationLog.splice(0);
    expect(harness.sync()).toEqual([]);
    expect(harness.expectationLog).toEqual(['forgets default/web after 0 writes']);
  });

  it('ignores slices that are terminating or belong to another Service or controller', () => {
    const withLabel = (key: string, value: string) => ({ labels: { ...webLabels, [key]: value } });
    const slices = [
      slice('a', 'x', withLabel('kubernetes.io/service-name', 'db')),
      slice('b', 'x', withLabel('endpointslice.kubernetes.io/managed-by', 'me')),
      slice('c', 'x', { terminating: true }),
    ];
    expect(createHarness({ slices, pods: [pod('p')] }).sync()).toEqual(['create a slice with p']);
  });

  it('plans each IP family separately', () => {
    const services = [web({ ipFamilies: ['IPv4', 'IPv6'] })];
    const pods = [pod('a', { ips: ['10.1.0.1', 'fd00::1'] }), pod('b')];
    const slices = [slice('s', 'ab'), slice('t', 'b', { family: 'IPv6' })];
    const harness = createHarness({ services, pods, slices });
    harness.sync();
    const summaries = harness
      .slices()
      .map(({ addressType, endpoints }) => [
        addressType,
        ...endpoints.flatMap(({ addresses }) => addresses),
      ]);
    expect(summaries.sort()).toEqual([
      ['IPv4', '10.1.0.1', '10.1.0.1'],
      ['IPv6', 'fd00::1'],
    ]);
  });

  it('infers missing ipFamilies from the cluster IP, or uses both families', () => {
    const ips = ['10.0.0.1', 'fd00::1', 'None', ''];
    const received = ips.map((clusterIP) => {
      const harness = createHarness({ services: [web({ ipFamilies: [], clusterIP })] });
      harness.sync();
      return harness
        .slices()
        .map(({ addressType }) => addressType)
        .sort()
        .join();
    });
    expect(received, "for an IP of each family, 'None' and ''").toEqual([
      'IPv4',
      'IPv6',
      'IPv4,IPv6',
      'IPv4,IPv6',
    ]);
  });

  it("deletes slices of a family that the Service doesn't have", () => {
    const slices = [slice('s', 'a'), slice('t', 'a', { family: 'IPv6' })];
    expect(createHarness({ pods: [pod('a')], slices }).sync()).toEqual(['delete t']);
  });

  it('respects maxEndpointsPerSlice', () => {
    const harness = createHarness({ pods: [...'abc'].map((name) => pod(name)), max: 2 });
    harness.sync();
    expect(
      harness
        .slices()
        .map((each) => each.endpoints.length)
        .sort(),
    ).toEqual([1, 2]);
  });

  it('omits a Pod on an unknown node, and throws after writing', () => {
    const pods = [pod('a'), pod('b', { spec: { nodeName: 'n9' } })];
    expect(createHarness({ pods }).sync()).toEqual(['create a slice with a', 'throws 404']);
    const unscheduled = createHarness({ pods: [pod('a', { spec: { nodeName: '' } })] });
    expect(unscheduled.sync(), 'no node').toEqual([
      'create a slice with no Pods and no ports',
      'throws 404',
    ]);
  });

  it('lists a Pod on an unknown node if publishNotReadyAddresses is set', () => {
    const services = [web({ publishNotReadyAddresses: true })];
    const harness = createHarness({ services, pods: [pod('a', { spec: { nodeName: 'n9' } })] });
    expect(harness.sync()).toEqual(['create a slice with a']);
    expect(harness.endpoints().map(({ nodeName }) => nodeName)).toEqual(['n9']);
  });
});
