import { expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot, openSimulation } from '../../../../grader/index.ts';
import { findExercise } from '../../../find-exercise.ts';
import { simulationLayout } from './simulation-layout.ts';

const catalog = readCatalog(courseRoot);

/** What lessons ask their readers to choose. */
const asked: readonly [simulation: string, ...labels: string[]][] = [
  ['etcd/mvcc-store', 'cut watcher 2 off', 'compact at 6, the newest'],
  ['etcd/raft-log-replication', 'stop node 3', 'cut node 3 off from all others'],
  ['scheduler/node-resources-fit', 'delete Pod a on node-1', 'halve the request of Pod d'],
  ['scheduler/taints-tolerations', 'delete db-3 on b', 'double the request of web-6'],
  ['proxy/service-proxy', 'open 30 connections like this', 'stop kube-proxy', 'remove Pod a'],
  ['kubelet/compute-pod-actions', 'let app hang', 'kill the sandbox'],
  ['controllers/statefulset', 'cut the node of db-1 off', 'want one Pod fewer'],
];

it.each(asked)(
  '%s: what a lesson asks for is seen at once in a small terminal',
  async (id, ...labels) => {
    const player = await openSimulation({ home: findExercise(catalog, id), catalog });
    const moments = await player.begin(
      1,
      Array.from({ length: 5 }, () => ({ do: 'step' }) as const),
    );
    await player.close();
    const choices = moments.at(-1)!.choices.map(({ label }) => label);
    const { rows } = simulationLayout(
      { size: { columns: 80, rows: 24 }, spoken: false },
      { tallest: 15, choices: choices.length, choosing: true, told: false },
    ).choices;
    expect(choices.slice(0, rows - 2)).toEqual(expect.arrayContaining(labels));
  },
);
