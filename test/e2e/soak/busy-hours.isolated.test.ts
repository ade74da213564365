// @module-tag nightly
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { simulateCluster } from '../../../cluster/client/simulate-cluster.ts';
import { FakeMachine } from '../../../cluster/kubernetes/node/runtime/fake-machine.ts';
import { RandomWorkload, type WorkloadTarget } from './random-workload.ts';

/** Simulated hours. */
const hours = Number(process.env.SOAK_HOURS ?? 1);

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function measureHeapMb(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

/** Adapts a simulated cluster. Containers are identified by node and id. */
function createTarget(api: ReturnType<typeof simulateCluster<FakeMachine>>): WorkloadTarget {
  const { machines } = api.backend;
  const nodes = Object.keys(machines);
  return {
    api,
    nodes,
    get containers() {
      return nodes.flatMap((node) => machines[node]!.running.map((id) => `${node} ${id}`));
    },
    kill(container) {
      const [node = '', id = ''] = container.split(' ');
      return api.backend.exchange([], [], { [node]: [machines[node]!.crash(id)] });
    },
  };
}

it(
  'converges to the desired state after hours of creating, scaling, rolling out, killing and draining',
  async () => {
    const cluster = simulateCluster(await loadReferences(), FakeMachine);
    const workload = new RandomWorkload(createTarget(cluster), 1);
    const heaps: number[] = [];
    for (let hour = 0; hour < hours; hour++) {
      const started = process.cpuUsage();
      for (let minute = 0; minute < 48; minute++) {
        await workload.step();
        await cluster.backend.advance(60);
      }
      await workload.uncordonAll();
      await cluster.backend.advance(12 * 60);
      expect(cluster.backend.failures).toEqual([]);
      expect(await workload.findDifferences()).toEqual([]);
      for (const machine of Object.values(cluster.backend.machines)) machine.commands.length = 0;
      heaps.push(Math.round(measureHeapMb()));
      const { user, system } = process.cpuUsage(started);
      console.log(
        `hour ${hour + 1}: ${heaps.at(-1)} MB, ${((user + system) / 1e6).toFixed(1)} s of CPU, ${workload.summary}`,
      );
    }
  },
  300_000 + hours * 60_000,
);
