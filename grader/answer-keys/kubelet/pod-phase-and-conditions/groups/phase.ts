import { describe, expect, it } from 'vitest';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { expectPhases, forAllPolicies } from '../expect-phases.ts';
import { createPod, terminatedWith } from '../pods.ts';

export function testPhase(): void {
  describe('Phase', () => {
    it("is Pending while any container hasn't started (rule 2)", () => {
      expectPhases([
        ...forAllPolicies({ app: 'waits' }, 'Pending'),
        ...forAllPolicies({ app: 'runs', log: 'waits' }, 'Pending'),
        ...forAllPolicies({ app: 'ended 0', log: 'waits' }, 'Pending'),
      ]);
    });

    it('is Running if one container is running, however the others exited (rule 3)', () => {
      expectPhases([
        ...forAllPolicies({ app: 'runs' }, 'Running'),
        ...forAllPolicies({ app: 'runs', log: 'ended 1' }, 'Running'),
        ...forAllPolicies({ app: 'ended 0', log: 'runs' }, 'Running'),
      ]);
    });

    it('treats a container with no known state as not started (rules 1, 2)', () => {
      expectPhases([
        ...forAllPolicies({ app: null }, 'Pending'),
        ...forAllPolicies({ app: 'says nothing' }, 'Pending'),
        ...forAllPolicies({ app: 'runs', log: null }, 'Pending'),
        ...forAllPolicies({ app: 'runs', log: 'says nothing' }, 'Pending'),
        ...forAllPolicies({ app: 'ended 0', log: null }, 'Pending'),
      ]);
      const pod = { spec: { containers: [{ name: 'app' }] } };
      expect(podPhase(pod, false), "The Pod has no status, so app hasn't started.").toBe('Pending');
    });

    it('treats a container that is waiting after a crash as started (rules 1, 3)', () => {
      expectPhases([
        ...forAllPolicies({ app: 'runs', log: 'waits after 1' }, 'Running'),
        ...forAllPolicies({ app: 'waits after 0', log: 'runs' }, 'Running'),
      ]);
    });

    it('uses lastState only for a waiting container (rules 1, 2)', () => {
      expectPhases(forAllPolicies({ app: 'runs', log: 'says nothing after 1' }, 'Pending'));
    });

    it('decides whether a container has started from its state and last termination alone (rules 1 to 3)', () => {
      const pulling = { state: { waiting: { reason: 'ImagePullBackOff' } } };
      expectPhases([
        [{ main: { app: 'runs' }, app: { started: false } }, 'Running'],
        [
          { main: { app: 'runs' }, app: { restartCount: 1, lastState: terminatedWith(1) } },
          'Running',
        ],
        [{ main: { app: 'waits', log: 'runs' }, app: pulling }, 'Pending'],
        [{ main: { app: 'waits after 1', log: 'runs' }, app: pulling }, 'Running'],
      ]);
    });

    it('finds statuses by name, in any order', () => {
      const pod = createPod({ main: { app: 'runs', log: 'ended 0' } });
      const statuses = pod.status!.containerStatuses!;
      statuses.reverse();
      statuses.unshift({ ...statuses[0]!, name: 'gone', state: { waiting: {} } });
      expect(
        podPhase(pod, false),
        "Rule 3: Container `app` is running, and `log` has exited. The status named `gone` doesn't count, because the spec has no such container.",
      ).toBe('Running');
    });

    it("ignores the Pod's previous phase", () => {
      expectPhases([
        [{ phase: 'Running', main: { app: 'waits' } }, 'Pending'],
        [{ phase: 'Pending', main: { app: 'runs' } }, 'Running'],
        [{ phase: 'Failed', main: { app: 'runs' } }, 'Running'],
      ]);
    });
  });
}
