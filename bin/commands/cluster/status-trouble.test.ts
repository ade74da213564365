import { expect, it } from 'vitest';
import type { ClusterView } from '../../../cluster/index.ts';
import { statusText } from './status.ts';

it('the status says why there are no nodes, and what to do when the disk is full', () => {
  const lists = { nodes: [], members: [], parts: [], components: [], addons: [], objects: [] };
  const tell = (trouble: string) =>
    statusText({ at: 0, happenings: [], ...lists, trouble } as ClusterView).split('\n');
  expect(tell('no leader').slice(0, 2)).toEqual([
    'Nodes      unavailable: no leader',
    'etcd       0 of 0 members running, no leader',
  ]);
  expect(tell('ENOSPC: no space left on device')[1]).toContain('Free up some space');
});

it('the status says how many Pods run, and how many find no node', () => {
  const lists = { nodes: [], members: [], parts: [], components: [], addons: [] };
  const pod = { resource: 'pods', isWell: true, node: 'node-1' };
  const objects = [pod, pod, { ...pod, isWell: false }, { resource: 'pods', isWell: false }];
  const view = { at: 0, happenings: [], ...lists, objects } as unknown as ClusterView;
  expect(statusText(view)).toContain('Pods       2 running, 1 not running, 1 waiting for a node\n');
});
