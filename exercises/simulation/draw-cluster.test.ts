import type { Node, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import type { ClusterPicture, PodPicture } from './cluster-picture.ts';
import { describeCluster } from './describe-cluster.ts';
import { type DrawOptions, drawCluster } from './draw-cluster.ts';
import { narrateCluster } from './narrate-cluster.ts';
import { markCall } from './show-cluster.ts';

function draw(picture: ClusterPicture, options: Partial<DrawOptions> = {}): string[] {
  const lines = drawCluster(picture, { columns: 76, rows: 15, ...options });
  return lines.map((line) => line.map(({ text }) => text).join(''));
}

function pods(count: number, overrides: Partial<PodPicture> = {}): PodPicture[] {
  return Array.from({ length: count }, (_, at) => ({
    name: `web-7d4b9c-${at}`,
    state: 'running',
    ...overrides,
  }));
}

const busy: ClusterPicture = {
  parts: [
    {
      name: 'etcd',
      items: [{ text: 'a' }, { text: 'b', state: 'new' }, { text: 'c', state: 'missing' }],
    },
    { name: 'scheduler', mine: true },
  ],
  nodes: [
    {
      name: 'node-1',
      isReady: true,
      load: { used: 5, capacity: 4, unit: 'CPUs' },
      pods: [
        { name: 'db', state: 'running' },
        { name: 'web', state: 'starting', mine: true },
      ],
    },
    { name: 'node-2', isReady: false, load: { used: 1, capacity: 4, unit: 'CPUs' }, pods: [] },
  ],
  waiting: [{ name: 'big', state: 'waiting', note: '8 CPUs' }],
  call: { from: 'scheduler', to: 'web', label: 'bind web' },
};

it('draws components, nodes, unscheduled Pods, the call and a legend of the symbols in use', () => {
  expect(draw(busy, { callProgress: 0.5 })).toMatchInlineSnapshot(`
    [
      "    etcd         a  +b  ✗ c (missing)",
      "●── [scheduler]  “bind web”",
      "╰─▶ node-1       ██████████▶▶ 5/4 CPUs  ■ db  [◐ web]    overloaded",
      "    node-2       ██░░░░░░░░ 1/4 CPUs                     not ready",
      "    waiting      ○ big (8 CPUs)",
      "",
      "    ■ Pod running   ◐ starting   ○ waiting   + new   [ ] your code",
    ]
  `);
});

it('describes the same picture in sentences', () => {
  expect(narrateCluster(busy)).toMatchInlineSnapshot(`
    [
      "etcd: has a, b (new) and c (missing).",
      "scheduler is your code.",
      "node-1 (5 of 4 CPUs, overloaded) has 2 Pods: db is running and web is starting (by your code).",
      "node-2 (not ready, 1 of 4 CPUs) has no Pods.",
      "1 Pod has no node: big is waiting (8 CPUs).",
      "From scheduler to web: bind web.",
    ]
  `);
});

it('falls back from full Pod names to short names, symbols and a count as space runs out', () => {
  const rows = [2, 5, 20, 200].map(
    (count) =>
      draw({ parts: [], nodes: [{ name: 'n', isReady: true, pods: pods(count) }], waiting: [] })[0],
  );
  expect(rows).toMatchInlineSnapshot(`
    [
      " n        ■ web-7d4b9c-0  ■ web-7d4b9c-1",
      " n        ■ web-0  ■ web-1  ■ web-2  ■ web-3  ■ web-4",
      " n        ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■ ■",
      " n        ■ ×200",
    ]
  `);
});

it('shows an uneven distribution of requests as bars', () => {
  const nodes = [28, 2, 0].map((requests, at) => ({
    name: `node-${at}`,
    isReady: true,
    pods: pods(1, { requests }),
  }));
  const call = { from: 'you', to: 'node-0', label: 'GET /' };
  expect(draw({ parts: [], nodes, waiting: [], call })).toMatchInlineSnapshot(`
    [
      "╭─▶ node-0   ■ web-7d4b9c-0 ━━━━━━━━━━━━━━━━ 28",
      "│   node-1   ■ web-7d4b9c-0 ━━ 2",
      "│   node-2   ■ web-7d4b9c-0 0",
      "│",
      "╰── you → node-0  “GET /”",
      "    ■ Pod running   ━ requests",
    ]
  `);
});

it('keeps a missing item visible when others are truncated', () => {
  const items = [
    { text: 'lost', state: 'missing' as const },
    ...pods(30).map(({ name }) => ({ text: name })),
  ];
  expect(draw({ parts: [{ name: 'cache', items }], nodes: [], waiting: [] })[0]).toMatch(
    /✗ lost \(missing\) .*web-7d4b9c-29 {2}… 28 more$/,
  );
});

it('keeps rows in place when there are no unscheduled Pods and no call', () => {
  const { call: _, ...quiet } = { ...busy, waiting: [] };
  const layoutOf = (lines: string[]) => [lines.length, lines[3]!.indexOf('node-2')];
  expect(layoutOf(draw(quiet))).toEqual(layoutOf(draw(busy)));
});

it('highlights a call and its target Pod, unless the call comes from the apiserver', () => {
  const call = { from: 'scheduler', to: 'big', label: 'wait' };
  expect(draw(markCall({ ...busy, call })).join()).toMatch(/\[“wait”\].*\[○ big\]/);
  const fromApiserver = { ...busy, call: { ...call, from: 'apiserver' } };
  expect(markCall(fromApiserver)).toEqual(fromApiserver);
});

it('never exceeds the given size', () => {
  for (const columns of [1, 12, 30, 58]) {
    for (const rows of [0, 1, 2, 3, 4, 5, 6]) {
      const lines = draw(busy, { columns, rows, callProgress: 1 });
      expect(lines.length).toBeLessThanOrEqual(rows);
      expect(lines.filter((line) => line.length > columns)).toEqual([]);
    }
  }
});

it('builds a picture from API objects, counting sidecars and overhead in CPU requests', () => {
  const ready = [{ type: 'Ready', status: 'True' }];
  const node: Node = {
    metadata: { name: 'n' },
    status: { conditions: ready, allocatable: { cpu: '2' } },
  };
  const container = { name: 'c', resources: { requests: { cpu: '500m' } } };
  const pod = (name: string, spec: object, status: object = {}): Pod => ({
    metadata: { name },
    spec: { containers: [container], ...spec },
    status,
  });
  const sidecar = {
    initContainers: [{ ...container, restartPolicy: 'Always' }],
    overhead: { cpu: '1' },
  };
  const crashed = { restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } };
  const all = [
    pod('a', { nodeName: 'n', ...sidecar }, { conditions: ready }),
    pod('b', { nodeName: 'n' }, { containerStatuses: [crashed] }),
    pod('c', { nodeName: 'n' }, { phase: 'Succeeded' }),
    pod('d', {}),
  ];
  const isMine = ({ metadata }: Pod) => metadata?.name === 'd';
  expect(
    narrateCluster(describeCluster([node], all, { showsCpu: true, isMine })),
  ).toMatchInlineSnapshot(`
    [
      "n (2.5 of 2 CPUs, overloaded) has 3 Pods: a is running (2 CPUs), b is failing (0.5 CPUs, 3 restarts) and c is stopping (0.5 CPUs).",
      "1 Pod has no node: d is waiting (0.5 CPUs, by your code).",
    ]
  `);
});
