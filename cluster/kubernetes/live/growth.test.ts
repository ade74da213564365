import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { FakeMachine } from '../node/ordering/fake-machine.ts';
import { largeState } from '../testing/large-state.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

/** Milliseconds of the processor. */
async function measure(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** The least of five: what is short can meet a collection of garbage. */
async function measureLeast(work: () => Promise<void>): Promise<number> {
  let least = Number.POSITIVE_INFINITY;
  for (let run = 0; run < 5; run++) least = Math.min(least, await measure(work));
  return least;
}

it('four times as many objects cost about four times as much to open and to list, and one of them costs the same', async () => {
  const parts = await loadReferences();
  const measureAll = async (count: number) => {
    const saved = largeState(count);
    let cluster!: ReturnType<typeof simulateCluster>;
    return {
      open: await measure(async () => {
        cluster = simulateCluster(parts, FakeMachine, saved);
        await cluster.backend.pass(1);
      }),
      list: await measureLeast(async () => {
        for (let page = 0, more = ''; page === 0 || more; page++) {
          const url = `${configMaps}?limit=100&continue=${encodeURIComponent(more)}`;
          more = (await cluster.get(url)).metadata.continue ?? '';
        }
      }),
      change: await measure(async () => {
        for (let i = 0; i < 100; i++) {
          await cluster.do('POST', configMaps, { metadata: { name: `new-${i}` } });
          await cluster.do('DELETE', `${configMaps}/new-${i}`);
          await cluster.backend.pass(0.01);
        }
      }),
    };
  };
  await measureAll(500);
  const [few, many] = [await measureAll(3000), await measureAll(12_000)];
  console.log(JSON.stringify({ few, many }));
  // With a cost by the square it would be 16 times as much, and one object would cost four times as much.
  expect(many.open / few.open).toBeLessThan(9);
  expect(many.list / few.list).toBeLessThan(9);
  expect(many.change / few.change).toBeLessThan(3);
});
