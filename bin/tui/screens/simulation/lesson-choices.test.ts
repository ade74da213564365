import { expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot, openSimulation } from '../../../../grader/index.ts';
import { findExercise } from '../../../../presenter/exercise/find-exercise.ts';
import { simulationLayout } from './simulation-layout.ts';

const catalog = readCatalog(courseRoot);

/** The choices that lessons tell their readers to make. */
const choicesInLessons: readonly [simulation: string, ...labels: string[]][] = [
  ['etcd/raft-log-replication', 'stop node 3', 'disconnect node 3', 'challenge 3: forget votes'],
  ['scheduler/node-resources-fit', 'delete Pod a on node-1', "halve Pod d's request"],
  ['scheduler/taints-tolerations', 'delete db-3 on b', "double web-6's request"],
  ['scheduler/device-allocation', 'delete the oldest Pod'],
  [
    'proxy/service-proxy',
    'compare with IPVS',
    'open 30 connections like this',
    'stop kube-proxy',
    'remove Pod a',
  ],
  ['kubelet/compute-pod-actions', 'make app hang', 'kill the sandbox'],
  [
    'controllers/leader-election',
    'wait 20 seconds',
    'crash a',
    'partition a',
    'pause a',
    'turn fencing on',
    'shut down the leader',
  ],
  ['controllers/statefulset', 'disconnect the node of db-1', 'scale down by one Pod'],
];

it.each(choicesInLessons)(
  '%s: the choices that lessons mention are visible without scrolling in a small terminal',
  async (id, ...labels) => {
    const player = await openSimulation({ owner: findExercise(catalog, id), catalog });
    const moments = await player.begin(
      1,
      Array.from({ length: 5 }, () => ({ do: 'step' }) as const),
    );
    await player.close();
    const choices = moments.at(-1)!.choices.map(({ label }) => label);
    const { rows, perRow } = simulationLayout(
      { size: { columns: 80, rows: 24 }, screenReader: false },
      {
        tallestPicture: 15,
        choices: choices.length,
        choosing: true,
        challengeRows: 0,
        isNarrationOnly: false,
      },
    ).choices;
    expect(choices.slice(0, (rows - 2) * perRow)).toEqual(expect.arrayContaining(labels));
  },
);
