import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { PaperCluster } from '../../cluster/kubernetes/testing/paper-cluster.ts';
import { loadReferences } from '../../cluster/kubernetes/testing/references.ts';
import { WorkScript } from '../../cluster/kubernetes/testing/work-script.ts';

/** `STAMINA_HOURS=48` takes some minutes. */
const hours = Number(process.env.STAMINA_HOURS ?? 1);

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function measureHeap(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

it(
  'after hours of creating, scaling, rolling out, killing and draining, everything is as it was asked for',
  async () => {
    const cluster = new PaperCluster(await loadReferences(), 2000);
    const script = new WorkScript(cluster, 1);
    const heaps: number[] = [];
    for (let hour = 0; hour < hours; hour++) {
      const started = process.cpuUsage();
      for (let minute = 0; minute < 48; minute++) {
        await script.work();
        cluster.pass(60);
      }
      await script.rest();
      cluster.pass(12 * 60);
      expect(cluster.faults).toEqual([]);
      expect(await script.findDifferences()).toEqual([]);
      for (const machine of Object.values(cluster.machines)) machine.orders.length = 0;
      heaps.push(Math.round(measureHeap()));
      const { user, system } = process.cpuUsage(started);
      console.log(
        `hour ${hour + 1}: ${heaps.at(-1)} MB, ${((user + system) / 1e6).toFixed(1)} s of CPU, ${script.told}`,
      );
    }
  },
  60_000 + hours * 60_000,
);
