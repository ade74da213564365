import { describe, expect, it } from 'vitest';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { expectPhases, underAll } from '../expected.ts';
import { ended, podOf } from '../pods.ts';

export function testPhase(): void {
  describe('Phase', () => {
    it('while a container has not started, the Pod is Pending (rule 2)', () => {
      expectPhases([
        ...underAll({ app: 'waits' }, 'Pending'),
        ...underAll({ app: 'runs', log: 'waits' }, 'Pending'),
        ...underAll({ app: 'ended 0', log: 'waits' }, 'Pending'),
      ]);
    });

    it('one that runs is enough for Running, whatever became of the others (rule 3)', () => {
      expectPhases([
        ...underAll({ app: 'runs' }, 'Running'),
        ...underAll({ app: 'runs', log: 'ended 1' }, 'Running'),
        ...underAll({ app: 'ended 0', log: 'runs' }, 'Running'),
      ]);
    });

    it('a container of which nothing is known has not started (rules 1, 2)', () => {
      expectPhases([
        ...underAll({ app: null }, 'Pending'),
        ...underAll({ app: 'says nothing' }, 'Pending'),
        ...underAll({ app: 'runs', log: null }, 'Pending'),
        ...underAll({ app: 'runs', log: 'says nothing' }, 'Pending'),
        ...underAll({ app: 'ended 0', log: null }, 'Pending'),
      ]);
      const pod = { spec: { containers: [{ name: 'app' }] } };
      expect(podPhase(pod, false), 'A Pod without a status').toBe('Pending');
    });

    it('one that waits after a crash has started before (rules 1, 3)', () => {
      expectPhases([
        ...underAll({ app: 'runs', log: 'waits after 1' }, 'Running'),
        ...underAll({ app: 'waits after 0', log: 'runs' }, 'Running'),
      ]);
    });

    it('the last end counts only for a container that waits (rules 1, 2)', () => {
      expectPhases(underAll({ app: 'runs', log: 'says nothing after 1' }, 'Pending'));
    });

    it('only the state and the last end say whether a container has started (rules 1 to 3)', () => {
      const pulling = { state: { waiting: { reason: 'ImagePullBackOff' } } };
      expectPhases([
        [{ main: { app: 'runs' }, app: { started: false } }, 'Running'],
        [{ main: { app: 'runs' }, app: { restartCount: 1, lastState: ended(1) } }, 'Running'],
        [{ main: { app: 'waits', log: 'runs' }, app: pulling }, 'Pending'],
        [{ main: { app: 'waits after 1', log: 'runs' }, app: pulling }, 'Running'],
      ]);
    });

    it('statuses are found by name, in any order', () => {
      const pod = podOf({ main: { app: 'runs', log: 'ended 0' } });
      const statuses = pod.status!.containerStatuses!;
      statuses.reverse();
      statuses.unshift({ ...statuses[0]!, name: 'gone', state: { waiting: {} } });
      expect(podPhase(pod, false), 'With the status of a container that is not in the spec').toBe(
        'Running',
      );
    });

    it('the phase that the Pod had does not matter', () => {
      expectPhases([
        [{ phase: 'Running', main: { app: 'waits' } }, 'Pending'],
        [{ phase: 'Pending', main: { app: 'runs' } }, 'Running'],
        [{ phase: 'Failed', main: { app: 'runs' } }, 'Running'],
      ]);
    });
  });
}
