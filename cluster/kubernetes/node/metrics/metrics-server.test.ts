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

const megabytes = (number: number) => number * 2 ** 20;

it('a container uses what it has used since its start, and later since some seconds ago', () => {
  const server = startServer(podOf('default', 'web', 'a'));
  const hear = (seconds: number, cpuSeconds: number) => {
    const containers = { a: { cpuSeconds, memoryBytes: megabytes(5) } };
    server.hear({ node: 'node-1', at: after(seconds), containers });
    const [pod] = server.pods('').items;
    return [pod!.window, pod!.containers[0]!.usage];
  };
  expect(hear(10, 5)).toEqual(['10s', { cpu: '500000000n', memory: '5120Ki' }]);
  expect(hear(20, 5)).toEqual(['20s', { cpu: '250000000n', memory: '5120Ki' }]);
  expect(hear(40, 25)).toEqual(['20s', { cpu: '1000000000n', memory: '5120Ki' }]);
});

it('Pods are listed by namespace, once all of their containers are measured', () => {
  const server = startServer(podOf('default', 'web', 'a', 'b'), podOf('shop', 'db', 'c'));
  const usage = { cpuSeconds: 1, memoryBytes: megabytes(1) };
  const names = (namespace: string) =>
    server.pods(namespace).items.map(({ metadata }) => metadata.name);
  server.hear({ node: 'node-1', at: after(10), containers: { a: usage, c: usage } });
  expect(names('')).toEqual(['db']);
  server.hear({ node: 'node-1', at: after(20), containers: { a: usage, b: usage, c: usage } });
  expect([names(''), names('default')]).toEqual([['web', 'db'], ['web']]);
});

it('a node uses what its containers use; one that has not reported is unknown', () => {
  const server = startServer(podOf('default', 'web', 'a', 'b'));
  const usage = { cpuSeconds: 1, memoryBytes: megabytes(1) };
  server.hear({ node: 'node-1', at: after(10), containers: { a: usage, b: usage } });
  expect(server.nodes()).toMatchObject({
    kind: 'NodeMetricsList',
    items: [{ metadata: { name: 'node-1' }, usage: { cpu: '200000000n', memory: '2048Ki' } }],
  });
  server.hear({ node: 'node-1', at: after(20), containers: {} });
  expect(server.nodes().items[0]!.usage).toEqual({ cpu: '0n', memory: '0Ki' });
});
