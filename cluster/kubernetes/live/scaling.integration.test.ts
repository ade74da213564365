import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';
import { largeState } from '../testing/large-state.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

/** Returns the CPU time of `work` in milliseconds. */
async function measureCpuMs(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Returns the fastest of five runs, because garbage collection can skew a short measurement. */
async function measureFastest(work: () => Promise<void>): Promise<number> {
  let fastest = Number.POSITIVE_INFINITY;
  for (let run = 0; run < 5; run++) fastest = Math.min(fastest, await measureCpuMs(work));
  return fastest;
}

it('startup and listing scale linearly with the number of objects, and a single write takes constant time', async () => {
  const parts = await loadReferences();
  const measureAll = async (count: number) => {
    const saved = largeState(count);
    let cluster!: ReturnType<typeof simulateCluster>;
    return {
      open: await measureCpuMs(async () => {
        cluster = simulateCluster(parts, FakeMachine, saved);
        await cluster.backend.advance(1);
      }),
      list: await measureFastest(async () => {
        for (let page = 0, continueToken = ''; page === 0 || continueToken; page++) {
          const url = `${configMaps}?limit=100&continue=${encodeURIComponent(continueToken)}`;
          continueToken = (await cluster.get(url)).metadata.continue ?? '';
        }
      }),
      change: await measureCpuMs(async () => {
        for (let i = 0; i < 100; i++) {
          await cluster.request('POST', configMaps, { metadata: { name: `new-${i}` } });
          await cluster.request('DELETE', `${configMaps}/new-${i}`);
          await cluster.backend.advance(0.01);
        }
      }),
    };
  };
  await measureAll(500);
  const few = await measureAll(3000);
  const many = await measureAll(12_000);
  console.log(JSON.stringify({ few, many }));
  // Quadratic growth would give a ratio of 16, and 4 for a single write.
  expect(many.open / few.open).toBeLessThan(9);
  expect(many.list / few.list).toBeLessThan(9);
  expect(many.change / few.change).toBeLessThan(3);
});
