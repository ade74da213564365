import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { manualClock } from 'course/kit';
import { expect, it } from 'vitest';
import { Compactor } from './compactor.ts';
import { createReferenceEtcd } from './testing/reference-etcd.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** Returns the heap size after a garbage collection. */
function heapUsedMb(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

it('uses about as much memory after a day of ten writes per minute as after an hour', () => {
  const clock = manualClock();
  const etcd = createReferenceEtcd(clock);
  const compactor = new Compactor(etcd, clock);
  const watch = etcd.watch('node-', { rangeEnd: 'node.' });
  const runForHours = (hours: number) => {
    for (let write = 0; write < hours * 600; write++) {
      clock.advance(6000);
      etcd.put(`node-${write % 10}`, `${write} `.padEnd(500, 'x'));
      if (write % 10 > 0) continue;
      etcd.drain(watch);
      etcd.tick();
      etcd.expireLeases();
      compactor.turn();
    }
  };
  runForHours(1);
  const afterAnHour = heapUsedMb();
  runForHours(23);
  const afterADay = heapUsedMb();
  expect(etcd.range('node-', { rangeEnd: 'node.' }).count).toBe(10);
  expect(afterADay - afterAnHour).toBeLessThan(5);
});
