import { formatTime, type Pod, type PodCondition, type PodStatus } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { nextStatus } from '#exercise/kubelet/pod-phase-and-conditions';
import { attachCalls, copyBack } from '#suite';
import { createPod } from '../pods.ts';

const earlier = '2025-01-01T00:00:00Z';
const now = 1735689660000;
const nowTimestamp = formatTime(now);

const compared = {
  phase: 'Compared: the returned phase',
  qosClass: 'Compared: the returned qosClass',
  conditions: 'Compared: the returned conditions, by type',
  types: 'Compared: the types of the returned conditions, sorted',
  ready: 'Compared: the returned Ready condition',
  reason: 'Compared: the reason of the returned Ready condition',
};

const conditionsByType = ({ conditions = [] }: PodStatus) =>
  Object.fromEntries(conditions.map(({ type, ...rest }) => [type, rest]));
const conditionTypes = ({ conditions = [] }: PodStatus) =>
  conditions.map(({ type }) => type).sort();
const earlierCondition = (type: string, status: string): PodCondition => {
  return { type, status, lastTransitionTime: earlier };
};

/**
 * Returns the conditions that `nextStatus` computes. If the test fails, its message shows the Ready
 * condition before and after.
 */
function getNextConditions(pod: Pod): ReturnType<typeof conditionsByType> {
  const [before] = pod.status?.conditions ?? [];
  const after = conditionsByType(nextStatus(pod, now, false));
  const format = (condition: unknown) => (condition ? JSON.stringify(condition) : 'missing');
  attachCalls(() => [
    `nextStatus(pod, now, false)\n  Ready before: ${format(before)}\n  Ready after: ${format(after.Ready)}`,
  ]);
  return after;
}

/**
 * Tests `nextStatus(pod, now, ended)`, which computes the Pod status that the kubelet reports.
 * `ended` means that no container will restart. In `createPod`, `main` maps container names to
 * states: `runs` is running but not ready, `waits` is waiting, and `ended 1` exited with code 1.
 */
export function testNextStatus(): void {
  describe('Status updates', () => {
    it("includes the phase, the QoS class and the kubelet's four conditions (rules 13 to 16)", () => {
      const actual = nextStatus(createPod({ main: { app: 'ready' } }), now, false);
      expect(actual.phase, `Rule 13: The only container is running. ${compared.phase}`).toBe(
        'Running',
      );
      expect(
        actual.qosClass,
        `Rule 16: The Pod has no qosClass yet, and requests no resources. ${compared.qosClass}`,
      ).toBe('BestEffort');
      const trueSinceNow = { status: 'True', lastTransitionTime: nowTimestamp };
      expect(
        conditionsByType(actual),
        `Rules 14 and 15: The Pod is ready and had no conditions. It is now ${nowTimestamp}. ${compared.conditions}`,
      ).toEqual({
        Initialized: trueSinceNow,
        Ready: trueSinceNow,
        ContainersReady: trueSinceNow,
        PodScheduled: trueSinceNow,
      });
      expect(
        actual.conditions,
        'Rule 14: Each type appears once. Compared: the number of returned conditions',
      ).toHaveLength(4);
    });

    it("keeps the rest of the status and other components' conditions (rules 14, 16)", () => {
      const lb = { type: 'lb', status: 'False', reason: 'NoTarget', lastTransitionTime: earlier };
      const pod = createPod({ main: { app: 'ready' }, gates: ['lb'], conditions: [lb] });
      Object.assign(pod.status!, { podIP: '10.0.0.7', reason: 'NodeLost', message: 'n1' });
      const actual = nextStatus(pod, now, false);
      const { conditions: _, ...others } = pod.status!;
      expect(
        actual,
        'Rule 16. Compared: the fields of pod.status in the returned status',
      ).toMatchObject(others);
      const { type, ...rest } = lb;
      expect(
        conditionsByType(actual)[type],
        "Rule 14: The Pod had the condition lb, which isn't the kubelet's. Compared: the returned lb condition",
      ).toEqual(rest);
      expect(
        conditionsByType(actual).Ready,
        `Rules 14 and 12: Keeping lb is right, but the kubelet's own conditions go beside it. The gate lb is False, so Ready is too. ${compared.ready}`,
      ).toMatchObject({ reason: 'ReadinessGatesNotReady' });
    });

    it("keeps other components' conditions, whatever their names (rule 14)", () => {
      const types = ['Ready2', 'ReadyToServe', 'lb', 'Pod', 'constructor'];
      const conditions = types.map((type) => earlierCondition(type, 'True'));
      const actual = nextStatus(createPod({ main: { app: 'ready' }, conditions }), now, false);
      const kubeletTypes = ['ContainersReady', 'Initialized', 'PodScheduled', 'Ready'];
      expect(
        conditionTypes(actual),
        `The Pod had the conditions ${types.join(', ')}. None is the kubelet's. ${compared.types}`,
      ).toEqual([...types, ...kubeletTypes].sort());
    });

    it('never changes the QoS class (rule 16)', () => {
      const pod = createPod({ main: { app: 'ready' } });
      pod.status!.qosClass = 'Guaranteed';
      const actual = nextStatus(pod, now, false);
      expect(
        actual.qosClass,
        `The Pod's status already has the qosClass Guaranteed. ${compared.qosClass}`,
      ).toBe('Guaranteed');
    });

    it('computes the conditions from the new phase (rule 14)', () => {
      const pod = createPod({ policy: 'Never', phase: 'Running', main: { app: 'ended 0' } });
      const actual = nextStatus(pod, now, false);
      expect(
        actual.phase,
        `Rule 13: The policy is Never, and app has exited with 0. ${compared.phase}`,
      ).toBe('Succeeded');
      expect(
        conditionsByType(actual).Ready?.reason,
        `The phase changes from Running to Succeeded, and ownConditions needs the new one. ${compared.reason}`,
      ).toBe('PodCompleted');
    });

    it('updates lastTransitionTime only when the status changes (rule 15)', () => {
      const conditions = [
        earlierCondition('Ready', 'False'),
        earlierCondition('ContainersReady', 'True'),
      ];
      const actual = nextStatus(createPod({ main: { app: 'ready' }, conditions }), now, false);
      expect(
        conditionsByType(actual),
        `Since 00:00, Ready was False and ContainersReady was True. Now, at 00:01, both are True. ${compared.conditions}`,
      ).toMatchObject({
        Ready: { status: 'True', lastTransitionTime: nowTimestamp },
        ContainersReady: { status: 'True', lastTransitionTime: earlier },
      });
    });

    it("doesn't treat a new reason as a transition (rule 15)", () => {
      const before = {
        ...earlierCondition('Ready', 'False'),
        reason: 'ContainersNotReady',
        message: 'x',
      };
      const pod = createPod({ policy: 'Never', main: { app: 'ended 1' }, conditions: [before] });
      expect(
        conditionsByType(nextStatus(pod, now, false)).Ready,
        `Rules 15 and 14: Ready has been False since 00:00. Now, at 00:01, only its reason and message change. ${compared.ready}`,
      ).toEqual({
        status: 'False',
        reason: 'PodFailed',
        lastTransitionTime: earlier,
      });
    });

    it("doesn't treat a new message as a transition (rules 14, 15)", () => {
      const unready = (names: string) => ({
        status: 'False',
        reason: 'ContainersNotReady',
        message: `containers with unready status: [${names}]`,
        lastTransitionTime: earlier,
      });
      const conditions = [{ type: 'Ready', ...unready('app log') }];
      const { Ready } = getNextConditions(
        createPod({ main: { app: 'runs', log: 'ready' }, conditions }),
      );
      expect(
        Ready,
        `Ready has been False since 00:00. Now, at 00:01, log is ready, but app still isn't. ${compared.ready}`,
      ).toEqual(unready('app'));
    });

    it('treats the first status, and a change from Unknown, as a transition (rule 15)', () => {
      for (const [app, status] of [
        ['ready', 'True'],
        ['runs', 'False'],
      ] as const)
        for (const conditions of [[], [earlierCondition('Ready', 'Unknown')]]) {
          const { Ready } = getNextConditions(createPod({ main: { app }, conditions }));
          expect(
            Ready,
            `Ready was ${conditions[0]?.status ?? 'missing'}. Now, at 00:01, it is ${status}. ${compared.ready}`,
          ).toMatchObject({
            status,
            lastTransitionTime: nowTimestamp,
          });
        }
    });

    it('keeps a Succeeded or Failed phase (rules 13, 14)', () => {
      for (const [phase, reason] of [
        ['Succeeded', 'PodCompleted'],
        ['Failed', 'PodFailed'],
      ] as const) {
        // This is the state after an eviction, where only the phase was updated.
        const conditions = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map((type) =>
          earlierCondition(type, 'True'),
        );
        const pod = createPod({ phase, main: { app: 'runs' }, conditions });
        const actual = nextStatus(pod, now, false);
        expect(
          actual.phase,
          `Rule 13: The Pod's phase is already ${phase}, though app is running. ${compared.phase}`,
        ).toBe(phase);
        expect(
          conditionsByType(actual).Ready?.reason,
          `Rule 14: The phase stays ${phase}, and the conditions follow from it. ${compared.reason}`,
        ).toBe(reason);
      }
      for (const phase of ['Pending', 'Running']) {
        const actual = nextStatus(createPod({ phase, main: { app: 'waits' } }), now, false);
        expect(
          actual.phase,
          `Rule 13: The Pod was ${phase}, which isn't terminal, and app hasn't started. ${compared.phase}`,
        ).toBe('Pending');
      }
    });

    it('takes ended into account (rules 6, 13)', () => {
      const pod = createPod({ main: { app: 'ended 0' } });
      expect(
        nextStatus(pod, now, false).phase,
        `Rule 13: The policy is Always, app has exited with 0, and ended is false. ${compared.phase}`,
      ).toBe('Running');
      expect(
        nextStatus(pod, now, true).phase,
        `Rule 13: The policy is Always, app has exited with 0, and ended is true. ${compared.phase}`,
      ).toBe('Succeeded');
    });

    it("doesn't modify the Pod (rule 16)", () => {
      const input = createPod({
        main: { app: 'ready' },
        conditions: [earlierCondition('Ready', 'False')],
      });
      const after = copyBack(nextStatus, input, now, false).args[0];
      expect(after, 'Compared: the pod argument after the call').toEqual(input);
    });

    it('treats a new Pod that reuses a name as a different Pod (rules 13 to 16)', () => {
      const createDbPod = (uid: string, cpu?: string) => {
        const pod = createPod({ main: { app: 'ready' } });
        pod.metadata = { namespace: 'shop', name: 'db-0', uid };
        if (cpu) pod.spec!.containers[0]!.resources = { requests: { cpu } };
        return pod;
      };
      const old = nextStatus(createDbPod('1'), now - 60_000, false);
      nextStatus({ ...createDbPod('1'), status: { ...old, phase: 'Failed' } }, now, false);
      const actual = nextStatus(createDbPod('2', '1'), now, false);
      expect(
        actual.phase,
        `Rule 13: An earlier Pod with this name failed, but this one is running. ${compared.phase}`,
      ).toBe('Running');
      expect(
        actual.qosClass,
        `Rule 16: This Pod requests CPU and has no qosClass yet. An earlier one with its name was BestEffort. ${compared.qosClass}`,
      ).toBe('Burstable');
      expect(
        conditionsByType(actual).Ready?.lastTransitionTime,
        'Rule 15: This Pod had no conditions, unlike an earlier one with its name. Compared: the lastTransitionTime of Ready',
      ).toBe(nowTimestamp);
    });

    it('returns the same status when called again (rules 13 to 16)', () => {
      const pod = createPod({ policy: 'OnFailure', main: { app: 'ended 1', log: 'runs' } });
      const first = nextStatus(pod, now, false);
      const again = nextStatus({ ...pod, status: first }, now + 60_000, false);
      const note = "The second call gets the first call's status, a minute later.";
      expect(
        conditionTypes(again),
        `Rule 14: ${note} Each of the four types must still appear once. ${compared.types}`,
      ).toEqual(conditionTypes(first));
      for (const [type, condition] of Object.entries(conditionsByType(first)))
        expect(
          conditionsByType(again)[type],
          `Rule 15: ${note} Compared: the returned ${type} condition`,
        ).toEqual(condition);
      const rest = (status: PodStatus) => ({ ...status, conditions: [] });
      expect(
        rest(again),
        `Rules 13 and 16: ${note} Compared: the returned status, without its conditions`,
      ).toEqual(rest(first));
    });
  });
}
