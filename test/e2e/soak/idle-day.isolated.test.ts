// @module-tag nightly
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function measureHeapMb(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

it("an idle cluster's heap doesn't grow between the first hour and the end of the day", async () => {
  const test = new TestCluster(await loadReferences());
  test.deploy('web', 3);
  const advanceHours = (hours: number) => {
    for (let hour = 0; hour < hours; hour++) {
      expect(test.advance(3600, 5000)).toEqual([]);
      test.cluster.takeWrites();
    }
  };
  advanceHours(1);
  const before = measureHeapMb();
  advanceHours(23);
  expect(test.pods).toHaveLength(3);
  expect(test.you.list('events').items).toEqual([]);
  const growthMb = measureHeapMb() - before;
  console.log(`${before.toFixed(1)} MB after an hour, ${growthMb.toFixed(1)} MB more after a day`);
  expect(growthMb).toBeLessThan(5);
});
