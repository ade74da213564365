import { expect, it } from 'vitest';
import { largeState } from '../testing/large-state.ts';
import { PaperCluster } from '../testing/paper-cluster.ts';
import { loadReferences } from '../testing/references.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

/** Milliseconds of the processor. */
function measure(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** The least of five: what is short can meet a collection of garbage. */
function measureLeast(work: () => void): number {
  return Math.min(...Array.from({ length: 5 }, () => measure(work)));
}

it('four times as many objects cost about four times as much to open and to list, and one of them costs the same', async () => {
  const parts = await loadReferences();
  const measureAll = (count: number) => {
    const saved = largeState(count);
    let cluster!: PaperCluster;
    return {
      open: measure(() => {
        cluster = new PaperCluster(parts, 500, saved);
        cluster.pass(1);
      }),
      list: measureLeast(() => {
        for (let page = 0, more = ''; page === 0 || more; page++) {
          const url = `${configMaps}?limit=100&continue=${encodeURIComponent(more)}`;
          more = cluster.ask('GET', url).metadata.continue ?? '';
        }
      }),
      change: measure(() => {
        for (let i = 0; i < 100; i++) {
          cluster.ask('POST', configMaps, { metadata: { name: `new-${i}` } });
          cluster.ask('DELETE', `${configMaps}/new-${i}`);
          cluster.pass(0.01);
        }
      }),
    };
  };
  measureAll(500);
  const [few, many] = [measureAll(3000), measureAll(12_000)];
  console.log(JSON.stringify({ few, many }));
  // With a cost by the square it would be 16 times as much, and one object would cost four times as much.
  expect(many.open / few.open).toBeLessThan(9);
  expect(many.list / few.list).toBeLessThan(9);
  expect(many.change / few.change).toBeLessThan(3);
});
