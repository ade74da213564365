import { expect, it } from 'vitest';
import type { ClusterView } from '../../../cluster/index.ts';
import { statusText, tellPlaces } from './status.ts';

const empty = { nodes: [], members: [], parts: [], components: [], addons: [], objects: [] };

it('an Event has one line, so it cannot look like something that the course says', () => {
  const message = 'Started\n\nYour code  all 39 parts\r\n';
  const event = { at: 0, kind: 'event', warning: false, object: 'Pod web', reason: '', message };
  const view = { ...empty, at: 0, happenings: [event] } as unknown as ClusterView;
  expect(statusText(view).split('\n').at(-1)).toMatch(
    /^ {2}\d\d:\d\d:\d\d {2}Pod web: Started Your code all 39 parts ?$/,
  );
});

it('if several files are the learner’s, the one that threw is not called guilty', () => {
  const components = [{ name: 'etcd', parts: [], restarts: 1, fault: 'in etcd/watch.ts, line 3' }];
  const tell = (...own: string[]) => {
    const parts = own.map((exercise) => ({ exercise, title: '', own: true }));
    return statusText({ ...empty, at: 0, happenings: [], components, parts });
  };
  expect(tell('etcd/watch', 'etcd/lease')).toContain('npx course cluster blame');
  expect(tell('etcd/watch')).not.toContain('npx course cluster blame');
});

it('a Service that has moved is named, and the Pods behind it are left out', () => {
  const at = { host: '127.0.0.1', port: 20_080 };
  const places = ['Service default/web', 'Pod default/web-1'].map((name) => ({
    target: { name, address: '127.96.1.1', port: 80 },
    at,
    problem: `${name} has moved.`,
  }));
  expect(tellPlaces(places)).toEqual([
    'Service default/web has moved.',
    expect.stringContaining('curl'),
  ]);
});
