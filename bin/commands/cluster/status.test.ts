import { expect, it } from 'vitest';
import type { ClusterView } from '../../../cluster/index.ts';
import { describeAddressProblems, formatClusterStatus } from './status.ts';

const empty = { nodes: [], members: [], parts: [], components: [], addons: [], objects: [] };

it("prints an Event on one line, so that it can't pass for the course's own output", () => {
  const message = 'Started\n\nYour code  all 39 parts\r\n';
  const event = { at: 0, kind: 'event', warning: false, object: 'Pod web', reason: '', message };
  const view = { ...empty, at: 0, happenings: [event] } as unknown as ClusterView;
  expect(formatClusterStatus(view).split('\n').at(-1)).toMatch(
    /^ {2}\d\d:\d\d:\d\d {2}Pod web: Started Your code all 39 parts ?$/,
  );
});

it("suggests cluster blame for an error only if several parts are the learner's", () => {
  const components = [{ name: 'etcd', parts: [], restarts: 1, fault: 'in etcd/watch.ts, line 3' }];
  const getStatusWith = (...own: string[]) => {
    const parts = own.map((exercise) => ({ exercise, title: '', own: true }));
    return formatClusterStatus({ ...empty, at: 0, happenings: [], components, parts });
  };
  expect(getStatusWith('etcd/watch', 'etcd/lease')).toContain('npx course cluster blame');
  expect(getStatusWith('etcd/watch')).not.toContain('npx course cluster blame');
});

it('reports a remapped Service but not the Pods behind it', () => {
  const at = { host: '127.0.0.1', port: 20_080 };
  const mappings = ['Service default/web', 'Pod default/web-1'].map((name) => ({
    target: { name, address: '127.96.1.1', port: 80 },
    at,
    problem: `${name} has moved.`,
  }));
  expect(describeAddressProblems(mappings)).toEqual([
    'Service default/web has moved.',
    expect.stringContaining('curl'),
  ]);
});
