import { describe, expect, it } from 'vitest';
import { node, pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';
import { type Beginning, World } from '../world.ts';

const world = (beginning: Beginning = {}) =>
  new World(EndpointSliceController, { services: [web()], ...beginning });

describe('Looking', () => {
  it('lists the Pods that the Service selects, in its namespace', () => {
    const pods = [
      pod('a', { labels: { app: 'web', x: 'y' } }),
      pod('b', { labels: { app: 'db' } }),
      pod('c', { namespace: 'other' }),
    ];
    expect(world({ pods }).sync()).toEqual(['create a slice with a']);
  });

  it('leaves out those that have ended or have no address of the family', () => {
    const pods = [pod('a', { phase: 'Failed' }), pod('b', { ips: ['fd00::1'] }), pod('c')];
    expect(world({ pods }).sync()).toEqual(['create a slice with c']);
  });

  it('a Pod that is not ready, or leaves, is listed and not ready', () => {
    const pods = [pod('a'), pod('b', { ready: 'False' }), pod('c', { leaving: true })];
    expect(world({ pods }).sync()).toEqual(['create a slice with a, b (not ready), c (not ready)']);
  });

  it('different ports, different slices', () => {
    const w = world({ pods: [pod('a'), pod('b', { port: 9090 })] });
    w.sync();
    expect(w.shown()).toEqual(['8080 a', '9090 b']);
  });

  it('tells the zone of the node', () => {
    const nodes = [node('n1', { 'topology.kubernetes.io/zone': 'z1' })];
    const w = world({ pods: [pod('a')], nodes });
    w.sync();
    expect(w.endpoints().map(({ zone }) => zone)).toEqual(['z1']);
  });

  it('a headless Service has slices like any other', () => {
    const services = [web({ clusterIP: 'None' })];
    expect(world({ services, pods: [pod('a')] }).sync()).toEqual(['create a slice with a']);
  });

  it('a Service without selector is left alone, and so are its slices', () => {
    const { selector: _, ...spec } = web().spec ?? {};
    const bare = { metadata: web().metadata, spec };
    const { metadata } = web();
    const services = [bare, web({ selector: {} }), web({ type: 'ExternalName' }), { metadata }];
    for (const service of services) {
      const w = world({ services: [service], pods: [pod('a')], slices: [slice('s', 'b')] });
      expect(w.sync()).toEqual([]);
    }
  });

  it('a Service that is gone is forgotten, and nothing else', () => {
    const w = world({ services: [], slices: [slice('s', 'a')] });
    w.expected.splice(0);
    expect(w.sync()).toEqual([]);
    expect(w.expected).toEqual(['forgets default/web after 0 writes']);
  });

  it('only its own slices are touched', () => {
    const by = (key: string, value: string) => ({ labels: { ...webLabels, [key]: value } });
    const slices = [
      slice('a', 'x', by('kubernetes.io/service-name', 'db')),
      slice('b', 'x', by('endpointslice.kubernetes.io/managed-by', 'me')),
      slice('c', 'x', { leaving: true }),
    ];
    expect(world({ slices, pods: [pod('p')] }).sync()).toEqual(['create a slice with p']);
  });

  it('plans each family by itself', () => {
    const services = [web({ ipFamilies: ['IPv4', 'IPv6'] })];
    const pods = [pod('a', { ips: ['10.1.0.1', 'fd00::1'] }), pod('b')];
    const slices = [slice('s', 'ab'), slice('t', 'b', { family: 'IPv6' })];
    const w = world({ services, pods, slices });
    w.sync();
    const shown = w
      .slices()
      .map(({ addressType, endpoints }) => [
        addressType,
        ...endpoints.flatMap(({ addresses }) => addresses),
      ]);
    expect(shown.sort()).toEqual([
      ['IPv4', '10.1.0.1', '10.1.0.1'],
      ['IPv6', 'fd00::1'],
    ]);
  });

  it('without families the cluster IP tells, or it is both', () => {
    const ips = ['10.0.0.1', 'fd00::1', 'None', ''];
    const received = ips.map((clusterIP) => {
      const w = world({ services: [web({ ipFamilies: [], clusterIP })] });
      w.sync();
      return w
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

  it('slices of a family that it does not have are deleted', () => {
    const slices = [slice('s', 'a'), slice('t', 'a', { family: 'IPv6' })];
    expect(world({ pods: [pod('a')], slices }).sync()).toEqual(['delete t']);
  });

  it('the number that a slice may have is that of the controller', () => {
    const w = world({ pods: [...'abc'].map((name) => pod(name)), max: 2 });
    w.sync();
    expect(
      w
        .slices()
        .map((each) => each.endpoints.length)
        .sort(),
    ).toEqual([1, 2]);
  });

  it('a Pod whose node nobody knows is left out, and sync throws after its writes', () => {
    const pods = [pod('a'), pod('b', { spec: { nodeName: 'n9' } })];
    expect(world({ pods }).sync()).toEqual(['create a slice with a', 'throws 404']);
    const bare = world({ pods: [pod('a', { spec: { nodeName: '' } })] });
    expect(bare.sync(), 'no node').toEqual([
      'create a slice with no Pods and no ports',
      'throws 404',
    ]);
  });

  it('with publishNotReadyAddresses it is listed', () => {
    const services = [web({ publishNotReadyAddresses: true })];
    const w = world({ services, pods: [pod('a', { spec: { nodeName: 'n9' } })] });
    expect(w.sync()).toEqual(['create a slice with a']);
    expect(w.endpoints().map(({ nodeName }) => nodeName)).toEqual(['n9']);
  });
});
