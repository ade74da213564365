// Checks the table's answers against a real runtime. test/e2e/cluster/loaded-images/behaviors.test.ts
// runs the same table as Pods.
import { beforeAll, describe, it } from 'vitest';
import { reportSkipped } from '../../support/report-skipped.ts';
import { hasPrograms } from '../../support/test-images.ts';
import { runBehavior, type StartPod } from './behavior.ts';
import { behaviors } from './behaviors.ts';
import { hasBusybox, packLayer } from './images.ts';
import { RuncPod } from './runc-pod.ts';

const isRoot = process.getuid?.() === 0;
if (!isRoot) reportSkipped('the comparison with runc needs root');

describe.skipIf(!isRoot || !hasPrograms('runc', 'script') || !hasBusybox())('with runc', () => {
  let startPod: StartPod;

  beforeAll(async () => {
    const layer = await packLayer();
    startPod = (name, spec) => new RuncPod(name, spec, layer).start();
  });

  for (const behavior of behaviors) {
    it.concurrent(behavior.title, async ({ expect }) => {
      expect(await runBehavior(startPod, behavior)).toBe(behavior.expected);
    });
  }
});
