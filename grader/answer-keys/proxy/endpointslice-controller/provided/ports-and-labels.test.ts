import type { Container, ServicePort } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { askEach } from '../ask-each.ts';
import { pod, web, webLabels } from '../objects.ts';
import { endpointPorts, sliceLabels } from '../reference.ts';

describe('Ports', () => {
  const ports = (list: ServicePort[], containers: Container[] = [], init: Container[] = []) =>
    endpointPorts(web({ ports: list }), pod('a', { spec: { containers, initContainers: init } }));
  const http = (containerPort: number, protocol?: string) => ({
    name: 'http',
    containerPort,
    ...(protocol && { protocol }),
  });

  it('a number is the port, no target is the own port', () => {
    const received = ports([
      { name: 'x', port: 80, targetPort: 8080 },
      { name: 'y', port: 81, protocol: 'UDP' },
    ]);
    expect(received).toEqual([
      { name: 'x', port: 8080, protocol: 'TCP' },
      { name: 'y', port: 81, protocol: 'UDP' },
    ]);
  });

  it('appProtocol goes along, if there is one, and an absent name is empty', () => {
    const received = ports([{ port: 80, appProtocol: 'h2' }, { port: 81 }]);
    expect(received).toEqual([
      { name: '', port: 80, protocol: 'TCP', appProtocol: 'h2' },
      { name: '', port: 81, protocol: 'TCP' },
    ]);
    expect('appProtocol' in received[1]!, 'if there is one').toBe(false);
  });

  it('a text is the name of a port of a container', () => {
    const containers = [
      { name: 'c' },
      { name: 'd', ports: [{ containerPort: 1 }, { name: 'x', containerPort: 2 }, http(8080)] },
    ];
    expect(ports([{ port: 80, targetPort: 'http' }], containers)).toEqual([
      { name: '', port: 8080, protocol: 'TCP' },
    ]);
  });

  it('only with the same protocol, and absent is TCP', () => {
    const containers = [{ name: 'c', ports: [http(53, 'UDP'), http(54), http(55, 'TCP')] }];
    const received = ports(
      [
        { port: 80, targetPort: 'http' },
        { port: 81, targetPort: 'http', protocol: 'UDP' },
        { port: 82, targetPort: 'http', protocol: 'TCP' },
      ],
      containers,
    );
    expect(
      received.map(({ port }) => port),
      'TCP, UDP, TCP',
    ).toEqual([54, 53, 54]);
  });

  it('containers come first, then those init containers that stay', () => {
    const once = { name: 'once', ports: [http(1)] };
    const stays = { name: 'stays', restartPolicy: 'Always', ports: [http(2)] };
    const target: ServicePort[] = [{ port: 80, targetPort: 'http' }];
    const received = [
      ports(target, [{ name: 'c', ports: [http(3)] }], [once, stays]),
      ports(target, [{ name: 'c' }], [once, stays]),
      ports(target, [], [once]),
    ].map(([first]) => first?.port);
    expect(received, 'a container, a sidecar, an init container that ends').toEqual([
      3,
      2,
      undefined,
    ]);
  });

  it('a Pod without such a port has the others', () => {
    const received = ports([
      { name: 'x', port: 80, targetPort: 'http' },
      { name: 'y', port: 81 },
    ]);
    expect(received).toEqual([{ name: 'y', port: 81, protocol: 'TCP' }]);
  });

  it('without ports, or without a Pod that tells any, there are none', () => {
    const { metadata } = pod('a');
    const received = askEach(endpointPorts, [
      [web({ ports: [] }), pod('a')],
      [{ metadata: web().metadata }, pod('a')],
      [web(), { metadata }],
    ]);
    expect(received, 'no ports, no spec, a Pod without spec').toEqual([[], [], []]);
  });
});

describe('Labels', () => {
  const headless = { 'service.kubernetes.io/headless': '' };

  it('those of the Service, and whose the slice is', () => {
    expect(sliceLabels(web({}, { labels: { team: 'a' } }))).toEqual({
      ...webLabels,
      team: 'a',
    });
  });

  it('without a cluster IP the Service is headless', () => {
    const received = askEach(
      sliceLabels,
      ['10.0.0.1', 'None', ''].map((clusterIP) => [web({ clusterIP })]),
    );
    const bare = sliceLabels({ metadata: web().metadata });
    expect([...received, bare], "an IP, 'None', '', no spec").toEqual([
      webLabels,
      ...Array.from({ length: 3 }, () => ({ ...webLabels, ...headless })),
    ]);
  });

  it("a Service's own labels cannot say otherwise", () => {
    const labels = {
      'kubernetes.io/service-name': 'x',
      'endpointslice.kubernetes.io/managed-by': 'x',
      'service.kubernetes.io/headless': 'x',
    };
    const received = askEach(sliceLabels, [
      [web({}, { labels })],
      [web({ clusterIP: 'None' }, { labels })],
    ]);
    expect(received, 'the three keys').toEqual([webLabels, { ...webLabels, ...headless }]);
  });
});
