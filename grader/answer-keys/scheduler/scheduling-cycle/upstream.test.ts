import { seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { eventPlugin, pod } from './objects.ts';
import {
  filterNodes,
  fitErrorMessage,
  pickNode,
  SchedulingQueue,
  scoreNodes,
} from './reference.ts';
import {
  createNodes,
  messageCases,
  type Origin,
  orderCases,
  pickCases,
  type QueueStep,
  queueCases,
  scheduleCases,
} from './upstream-cases.ts';

const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

/** Returns the distinct nodes picked across all seeds, sorted. */
function possiblePicks(pick: (seed: number) => string): string[] {
  return [...new Set(seeds.map(pick))].sort();
}

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, statuses, expected } of messageCases)
    it(formatTitle(origin), () => {
      expect(fitErrorMessage(statuses)).toBe(expected);
    });

  for (const { origin, scores, possible } of pickCases)
    it(formatTitle(origin), () => {
      const list = scores.map(([nodeName, score]) => ({ nodeName, score }));
      expect(possiblePicks((seed) => pickNode(list, seededRandom(seed)))).toEqual(possible);
    });

  for (const testCase of scheduleCases)
    it(formatTitle(testCase.origin), () => {
      const nodeInfos = createNodes(testCase);
      const { feasible, refusals } = filterNodes(testCase.plugins, pod(testCase.name), nodeInfos);
      const rejectedBy = Object.fromEntries(
        refusals.map(({ nodeName, plugin }) => [nodeName, plugin]),
      );
      if (testCase.rejectedBy) expect(rejectedBy).toEqual(testCase.rejectedBy);
      if (!testCase.possible) return;
      const scores = scoreNodes(testCase.plugins, pod(testCase.name), feasible, nodeInfos);
      expect(possiblePicks((seed) => pickNode(scores, seededRandom(seed)))).toEqual(
        testCase.possible,
      );
    });

  for (const { origin, p1, p2, first } of orderCases)
    it(formatTitle(origin), () => {
      const queue = new SchedulingQueue([]);
      queue.add(pod('p1', { priority: p1[0] }), p1[1]);
      queue.add(pod('p2', { priority: p2[0] }), p2[1]);
      expect(queue.pop(10)?.pod.metadata?.name).toBe(first);
    });

  for (const { origin, steps } of queueCases)
    it(formatTitle(origin), () => {
      const queue = new SchedulingQueue([eventPlugin('fake', 'NodeAdd')]);
      for (const step of steps) applyStep(queue, step);
    });
});

function applyStep(queue: SchedulingQueue, step: QueueStep): void {
  if (step[0] === 'add') queue.add(pod(step[1], { priority: step[2] }), step[3]);
  else if (step[0] === 'requeue') queue.requeue(`default/${step[1]}`, step[2], step[3]);
  else if (step[0] === 'move') queue.move(step[1]);
  else expect(queue.pop(step[2])?.pod.metadata?.name).toBe(step[1]);
}

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
