import type { Container, ServicePort } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { callEach } from '../call-each.ts';
import { pod, web, webLabels } from '../objects.ts';
import { endpointPorts, sliceLabels } from '../reference.ts';

describe('endpointPorts', () => {
  const ports = (list: ServicePort[], containers: Container[] = [], init: Container[] = []) =>
    endpointPorts(web({ ports: list }), pod('a', { spec: { containers, initContainers: init } }));
  const http = (containerPort: number, protocol?: string) => ({
    name: 'http',
    containerPort,
    ...(protocol && { protocol }),
  });

  it('uses a numeric targetPort, or the Service port if there is none', () => {
    const received = ports([
      { name: 'x', port: 80, targetPort: 8080 },
      { name: 'y', port: 81, protocol: 'UDP' },
    ]);
    expect(received).toEqual([
      { name: 'x', port: 8080, protocol: 'TCP' },
      { name: 'y', port: 81, protocol: 'UDP' },
    ]);
  });

  it('copies appProtocol if set, and defaults the name to an empty string', () => {
    const received = ports([{ port: 80, appProtocol: 'h2' }, { port: 81 }]);
    expect(received).toEqual([
      { name: '', port: 80, protocol: 'TCP', appProtocol: 'h2' },
      { name: '', port: 81, protocol: 'TCP' },
    ]);
    expect('appProtocol' in received[1]!, 'appProtocol is omitted').toBe(false);
  });

  it('resolves a string targetPort to a named container port', () => {
    const containers = [
      { name: 'c' },
      { name: 'd', ports: [{ containerPort: 1 }, { name: 'x', containerPort: 2 }, http(8080)] },
    ];
    expect(ports([{ port: 80, targetPort: 'http' }], containers)).toEqual([
      { name: '', port: 8080, protocol: 'TCP' },
    ]);
  });

  it('matches a named port only with the same protocol, which defaults to TCP', () => {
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

  it('searches containers, then sidecars, but not regular init containers', () => {
    const regularInit = { name: 'once', ports: [http(1)] };
    const sidecar = { name: 'stays', restartPolicy: 'Always', ports: [http(2)] };
    const target: ServicePort[] = [{ port: 80, targetPort: 'http' }];
    const received = [
      ports(target, [{ name: 'c', ports: [http(3)] }], [regularInit, sidecar]),
      ports(target, [{ name: 'c' }], [regularInit, sidecar]),
      ports(target, [], [regularInit]),
    ].map(([first]) => first?.port);
    expect(received, 'a container, a sidecar, a regular init container').toEqual([3, 2, undefined]);
  });

  it('skips a named port that the Pod lacks and keeps the others', () => {
    const received = ports([
      { name: 'x', port: 80, targetPort: 'http' },
      { name: 'y', port: 81 },
    ]);
    expect(received).toEqual([{ name: 'y', port: 81, protocol: 'TCP' }]);
  });

  it('returns no ports if the Service has none or the Pod has no spec', () => {
    const { metadata } = pod('a');
    const received = callEach(endpointPorts, [
      [web({ ports: [] }), pod('a')],
      [{ metadata: web().metadata }, pod('a')],
      [web(), { metadata }],
    ]);
    expect(received, 'no ports, no spec, a Pod without spec').toEqual([[], [], []]);
  });
});

describe('sliceLabels', () => {
  const headless = { 'service.kubernetes.io/headless': '' };

  it("copies the Service's labels and adds service-name and managed-by", () => {
    expect(sliceLabels(web({}, { labels: { team: 'a' } }))).toEqual({
      ...webLabels,
      team: 'a',
    });
  });

  it('adds the headless label if the Service has no cluster IP', () => {
    const received = callEach(
      sliceLabels,
      ['10.0.0.1', 'None', ''].map((clusterIP) => [web({ clusterIP })]),
    );
    const withoutSpec = sliceLabels({ metadata: web().metadata });
    expect([...received, withoutSpec], "an IP, 'None', '', no spec").toEqual([
      webLabels,
      ...Array.from({ length: 3 }, () => ({ ...webLabels, ...headless })),
    ]);
  });

  it("doesn't let the Service's labels override reserved ones", () => {
    const labels = {
      'kubernetes.io/service-name': 'x',
      'endpointslice.kubernetes.io/managed-by': 'x',
      'service.kubernetes.io/headless': 'x',
    };
    const received = callEach(sliceLabels, [
      [web({}, { labels })],
      [web({ clusterIP: 'None' }, { labels })],
    ]);
    expect(received, 'the three reserved labels').toEqual([
      webLabels,
      { ...webLabels, ...headless },
    ]);
  });
});
