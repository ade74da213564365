import type { PodCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { podReady } from '#exercise/kubelet/pod-phase-and-conditions';
import { callAll, copyBack } from '#suite';
import { podOf, type Scene } from '../pods.ts';

const isReady = { type: 'Ready', status: 'True' };
const lb: PodCondition = { type: 'lb', status: 'True' };
const dns: PodCondition = { type: 'dns', status: 'True' };

/** A Pod whose containers are ready, with two gates and these conditions. */
function makeGatedPod(...conditions: PodCondition[]) {
  return podOf({ main: { app: 'ready' }, gates: ['lb', 'dns'], conditions });
}

export function testReady(): void {
  describe('Ready', () => {
    it('is ready when all its containers are (rules 11, 12)', () => {
      expect(podReady(podOf({ main: { app: 'ready' } }), 'Running')).toEqual(isReady);
    });

    it("copies the reason and message when containers aren't ready (rule 11)", () => {
      const scene: Scene = { main: { app: 'runs', log: 'ready' }, gates: ['lb'] };
      expect(podReady(podOf(scene), 'Running')).toEqual({
        type: 'Ready',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [app]',
      });
    });

    it('is never ready in a terminal phase, whatever its containers report (rule 11)', () => {
      const pod = podOf({ phase: 'Running', main: { app: 'ready' } });
      const over = { type: 'Ready', status: 'False' };
      const [failed, succeeded] = callAll(
        ['Failed', 'Succeeded'].map((phase) => ({ on: podReady, args: [pod, phase] })),
      );
      expect(failed, 'The phase is Failed').toEqual({ ...over, reason: 'PodFailed' });
      expect(succeeded, 'The phase is Succeeded').toEqual({ ...over, reason: 'PodCompleted' });
    });

    it('requires a True condition for every readiness gate (rule 12)', () => {
      expect(podReady(makeGatedPod(lb, dns), 'Running'), 'Both are True').toEqual(isReady);
      const closed = { type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady' };
      for (const status of ['False', 'Unknown']) {
        const found = podReady(makeGatedPod({ ...dns, status }, lb), 'Running');
        expect(found, `dns is ${status}`).toMatchObject(closed);
      }
      expect(podReady(makeGatedPod(lb), 'Running'), 'There is no dns').toMatchObject(closed);
      const dns2 = podReady(makeGatedPod(lb, { ...dns, type: 'dns2' }), 'Running');
      expect(dns2, 'There is a dns2, but no dns').toMatchObject(closed);
      const fresh = podReady(podOf({ main: { app: 'ready' }, gates: ['lb'] }), 'Running');
      expect(fresh, 'The Pod has no conditions').toMatchObject(closed);
    });

    it('depends only on the containers and the readiness gates (rules 11, 12)', () => {
      const main = { app: 'ready' } as const;
      const conditions = [lb, { type: 'example.com/backup', status: 'False' }];
      const pods = [
        podOf({ main, gates: ['lb'], conditions }),
        podOf({ main, isBeingDeleted: true }),
      ];
      const [other, deleted] = callAll(
        pods.map((pod) => ({ on: podReady, args: [pod, 'Running'] })),
      );
      expect(other, 'A condition is False, but no gate names it').toEqual(isReady);
      expect(deleted, 'The Pod has a deletionTimestamp, and app is still ready').toEqual(isReady);
    });

    it('handles any gate name (rule 12)', () => {
      const pod = podOf({ main: { app: 'ready' }, gates: ['constructor'], conditions: [lb] });
      expect(podReady(pod, 'Running'), 'There is no condition named constructor').toMatchObject({
        status: 'False',
        reason: 'ReadinessGatesNotReady',
      });
    });

    it('names every missing gate in the message (rule 12)', () => {
      const { message } = podReady(makeGatedPod(lb), 'Running');
      expect(message, 'The message when the dns condition is missing').toContain('dns');
      const none = podReady(makeGatedPod(), 'Running');
      expect(none.message, 'The message when there are no conditions').toMatch(/lb.*dns|dns.*lb/s);
    });

    it("doesn't modify the Pod", () => {
      const pod = makeGatedPod(lb);
      expect(copyBack(podReady, pod, 'Running').args[0], 'The Pod after the call').toEqual(pod);
    });
  });
}
