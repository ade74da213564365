import { formatTime, type Pod, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { MetricsServer } from './metrics-server.ts';

const start = 1_735_689_600_000;
const after = (seconds: number) => start + seconds * 1000;
const stored = { uid: 'u', resourceVersion: '1', creationTimestamp: formatTime(start) };

function podOf(namespace: string, name: string, ...ids: string[]): Stored<Pod> {
  const state = { running: { startedAt: formatTime(start) } };
  const common = { image: '', imageID: '', ready: true, restartCount: 0, state };
  return {
    metadata: { ...stored, namespace, name },
    spec: { nodeName: 'node-1', containers: [] },
    status: {
      containerStatuses: ids.map((id) => ({ ...common, name: `c-${id}`, containerID: id })),
    },
  };
}

function startServer(...pods: Stored<Pod>[]): MetricsServer {
  const nodes = ['node-1', 'node-2'].map((name) => ({ metadata: { ...stored, name } }));
  return new MetricsServer({ nodes: () => nodes, pods: () => pods });
}

const megabytes = (count: number) => count * 2 ** 20;

it("averages CPU since the container's start at first, and later over a recent window", () => {
  const server = startServer(podOf('default', 'web', 'a'));
  const report = (seconds: number, cpuSeconds: number) => {
    const containers = { a: { cpuSeconds, memoryBytes: megabytes(5) } };
    server.record({ node: 'node-1', at: after(seconds), containers });
    const [pod] = server.pods('').items;
    return [pod!.window, pod!.containers[0]!.usage];
  };
  expect(report(5, 5)).toEqual(['5s', { cpu: '1000000000n', memory: '5120Ki' }]);
  expect(report(10, 5)).toEqual(['10s', { cpu: '500000000n', memory: '5120Ki' }]);
  expect(report(30, 25)).toEqual(['20s', { cpu: '1000000000n', memory: '5120Ki' }]);
});

it('lists Pods by namespace once all their containers have been measured', () => {
  const server = startServer(podOf('default', 'web', 'a', 'b'), podOf('shop', 'db', 'c'));
  const usage = { cpuSeconds: 1, memoryBytes: megabytes(1) };
  const names = (namespace: string) =>
    server.pods(namespace).items.map(({ metadata }) => metadata.name);
  server.record({ node: 'node-1', at: after(10), containers: { a: usage, c: usage } });
  expect(names('')).toEqual(['db']);
  server.record({ node: 'node-1', at: after(20), containers: { a: usage, b: usage, c: usage } });
  expect([names(''), names('default')]).toEqual([['web', 'db'], ['web']]);
});

it("sums a node's containers, and omits a node that hasn't reported", () => {
  const server = startServer(podOf('default', 'web', 'a', 'b'));
  const usage = { cpuSeconds: 1, memoryBytes: megabytes(1) };
  server.record({ node: 'node-1', at: after(10), containers: { a: usage, b: usage } });
  expect(server.nodes()).toMatchObject({
    kind: 'NodeMetricsList',
    items: [{ metadata: { name: 'node-1' }, usage: { cpu: '200000000n', memory: '2048Ki' } }],
  });
  server.record({ node: 'node-1', at: after(20), containers: {} });
  expect(server.nodes().items[0]!.usage).toEqual({ cpu: '0n', memory: '0Ki' });
});
