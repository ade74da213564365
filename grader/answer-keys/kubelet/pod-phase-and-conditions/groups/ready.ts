import type { PodCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { podReady } from '#exercise/kubelet/pod-phase-and-conditions';
import { callAll, copyBack } from '#suite';
import { createPod, type Scenario } from '../pods.ts';

const readyCondition = { type: 'Ready', status: 'True' };
const lb: PodCondition = { type: 'lb', status: 'True' };
const dns: PodCondition = { type: 'dns', status: 'True' };

/**
 * Creates a Pod with ready containers, two readiness gates (`lb` and `dns`) and the given
 * conditions.
 */
function createGatedPod(...conditions: PodCondition[]) {
  return createPod({ main: { app: 'ready' }, gates: ['lb', 'dns'], conditions });
}

export function testReady(): void {
  describe('Ready', () => {
    it('is ready when all its containers are (rules 11, 12)', () => {
      expect(
        podReady(createPod({ main: { app: 'ready' } }), 'Running'),
        'Rule 12: The only container is ready, and there are no readiness gates.',
      ).toEqual(readyCondition);
    });

    it("copies the reason and message when containers aren't ready (rule 11)", () => {
      const scenario: Scenario = { main: { app: 'runs', log: 'ready' }, gates: ['lb'] };
      expect(
        podReady(createPod(scenario), 'Running'),
        "Container app isn't ready. That takes precedence over the missing gate lb.",
      ).toEqual({
        type: 'Ready',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [app]',
      });
    });

    it('is never ready in a terminal phase, whatever its containers report (rule 11)', () => {
      const pod = createPod({ phase: 'Running', main: { app: 'ready' } });
      const notReady = { type: 'Ready', status: 'False' };
      const [failed, succeeded] = callAll(
        ['Failed', 'Succeeded'].map((phase) => ({ on: podReady, args: [pod, phase] })),
      );
      expect(
        failed,
        "The phase argument is Failed, though the Pod's status says Running and ready. Compared: the result of podReady(pod, 'Failed')",
      ).toEqual({ ...notReady, reason: 'PodFailed' });
      expect(
        succeeded,
        "The phase argument is Succeeded, though the Pod's status says Running and ready. Compared: the result of podReady(pod, 'Succeeded')",
      ).toEqual({ ...notReady, reason: 'PodCompleted' });
    });

    it('requires a True condition for every readiness gate (rule 12)', () => {
      expect(
        podReady(createGatedPod(lb, dns), 'Running'),
        'Both gates, lb and dns, have a True condition.',
      ).toEqual(readyCondition);
      const gatesNotReady = { type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady' };
      for (const status of ['False', 'Unknown']) {
        const actual = podReady(createGatedPod({ ...dns, status }, lb), 'Running');
        expect(
          actual,
          `The gates are lb and dns, and the dns condition is ${status}.`,
        ).toMatchObject(gatesNotReady);
      }
      expect(
        podReady(createGatedPod(lb), 'Running'),
        'The gates are lb and dns, and there is no dns condition.',
      ).toMatchObject(gatesNotReady);
      const dns2 = podReady(createGatedPod(lb, { ...dns, type: 'dns2' }), 'Running');
      expect(dns2, 'The gates are lb and dns, but the conditions are lb and dns2.').toMatchObject(
        gatesNotReady,
      );
      const fresh = podReady(createPod({ main: { app: 'ready' }, gates: ['lb'] }), 'Running');
      expect(fresh, 'The Pod has the gate lb, but no conditions.').toMatchObject(gatesNotReady);
    });

    it('depends only on the containers and the readiness gates (rules 11, 12)', () => {
      const main = { app: 'ready' } as const;
      const conditions = [lb, { type: 'example.com/backup', status: 'False' }];
      const pods = [
        createPod({ main, gates: ['lb'], conditions }),
        createPod({ main, isBeingDeleted: true }),
      ];
      const [other, deleted] = callAll(
        pods.map((pod) => ({ on: podReady, args: [pod, 'Running'] })),
      );
      expect(
        other,
        'Rule 12: The condition example.com/backup is False, but no gate names it. Compared: the result of the first call',
      ).toEqual(readyCondition);
      expect(deleted, 'The Pod has a deletionTimestamp, but app is still ready.').toEqual(
        readyCondition,
      );
    });

    it('handles any gate name (rule 12)', () => {
      const pod = createPod({ main: { app: 'ready' }, gates: ['constructor'], conditions: [lb] });
      expect(
        podReady(pod, 'Running'),
        'The Pod has a gate named constructor, but no such condition.',
      ).toMatchObject({
        status: 'False',
        reason: 'ReadinessGatesNotReady',
      });
    });

    it('names every missing gate in the message (rule 12)', () => {
      const { message } = podReady(createGatedPod(lb), 'Running');
      expect(
        message,
        'The gate dns has no condition, so the message must name it. Compared: the returned message',
      ).toContain('dns');
      const none = podReady(createGatedPod(), 'Running');
      expect(
        none.message,
        'Neither lb nor dns has a condition, so the message must name both. Compared: the returned message',
      ).toMatch(/lb.*dns|dns.*lb/s);
    });

    it("doesn't modify the Pod", () => {
      const pod = createGatedPod(lb);
      expect(
        copyBack(podReady, pod, 'Running').args[0],
        'podReady must not modify its argument. Compared: the Pod after the call',
      ).toEqual(pod);
    });
  });
}
