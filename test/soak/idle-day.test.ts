import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { loadReferences } from '../../cluster/client/load-references.ts';
import { TestCluster } from '../../cluster/kubernetes/testing/test-cluster.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function measureHeap(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

it('a cluster that idles for a day holds no more than after its first hour', async () => {
  const test = new TestCluster(await loadReferences());
  test.deploy('web', 3);
  const passHours = (hours: number) => {
    for (let hour = 0; hour < hours; hour++) {
      expect(test.advance(3600, 5000)).toEqual([]);
      test.cluster.takeWrites();
    }
  };
  passHours(1);
  const before = measureHeap();
  passHours(23);
  expect(test.pods).toHaveLength(3);
  expect(test.you.list('events').items).toEqual([]);
  const grown = measureHeap() - before;
  console.log(`${before.toFixed(1)} MB after an hour, ${grown.toFixed(1)} MB more after a day`);
  expect(grown).toBeLessThan(5);
});
