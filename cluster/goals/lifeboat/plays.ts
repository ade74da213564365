import { editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/** Tolerates this taint for 15 seconds, then stops the Pod's kubelet. */
const failOver =
  (key: string): GoalAttempt =>
  async (cluster, harness) => {
    const tolerations = [{ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 15 }];
    await editPods(() => ({ tolerations }))(cluster, harness);
    await waitForPods(cluster, 'lifeboat', 1);
    const [pod] = await listReadyPods(cluster, 'lifeboat');
    await cluster.interfere({ do: 'stop-component', component: pod!.spec!.nodeName! });
    await harness.advanceSeconds(60);
  };

export const solution = failOver('node.kubernetes.io/unreachable');

/** Only a kubelet that's still running can report that its node isn't ready. */
export const nearMiss = failOver('node.kubernetes.io/not-ready');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^monitor\(\) → marks node-\d Unknown, and taints it unreachable:NoExecute$/,
];
