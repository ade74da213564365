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
    it('a Pod is ready when its containers are (rules 11, 12)', () => {
      expect(podReady(podOf({ main: { app: 'ready' } }), 'Running')).toEqual(isReady);
    });

    it('a Pod is as unready as its containers, with their reason and message (rule 11)', () => {
      const scene: Scene = { main: { app: 'runs', log: 'ready' }, gates: ['lb'] };
      expect(podReady(podOf(scene), 'Running')).toEqual({
        type: 'Ready',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [app]',
      });
    });

    it('a Pod that is over is not ready, whatever its containers say (rule 11)', () => {
      const pod = podOf({ phase: 'Running', main: { app: 'ready' } });
      const over = { type: 'Ready', status: 'False' };
      const [failed, succeeded] = callAll(
        ['Failed', 'Succeeded'].map((phase) => ({ on: podReady, args: [pod, phase] })),
      );
      expect(failed, 'The phase is Failed').toEqual({ ...over, reason: 'PodFailed' });
      expect(succeeded, 'The phase is Succeeded').toEqual({ ...over, reason: 'PodCompleted' });
    });

    it('each readiness gate needs its condition, with the status True (rule 12)', () => {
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

    it('only its containers and its gates decide whether a Pod is ready (rules 11, 12)', () => {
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

    it('a gate can have any name (rule 12)', () => {
      const pod = podOf({ main: { app: 'ready' }, gates: ['constructor'], conditions: [lb] });
      expect(podReady(pod, 'Running'), 'There is no condition constructor').toMatchObject({
        status: 'False',
        reason: 'ReadinessGatesNotReady',
      });
    });

    it('the message names each gate that is missing (rule 12)', () => {
      const { message } = podReady(makeGatedPod(lb), 'Running');
      expect(message, 'The message without a condition dns').toContain('dns');
      const none = podReady(makeGatedPod(), 'Running');
      expect(none.message, 'The message without conditions').toMatch(/lb.*dns|dns.*lb/s);
    });

    it('the Pod is not changed', () => {
      const pod = makeGatedPod(lb);
      expect(copyBack(podReady, pod, 'Running').args[0], 'The Pod afterwards').toEqual(pod);
    });
  });
}
