import { formatTime, type Pod, type PodCondition, type PodStatus } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { nextStatus } from '#exercise/kubelet/pod-phase-and-conditions';
import { attachCalls, copyBack } from '#suite';
import { podOf } from '../pods.ts';

const earlier = '2025-01-01T00:00:00Z';
const now = 1735689660000;
const nowText = formatTime(now);

const conditionsOf = ({ conditions = [] }: PodStatus) =>
  Object.fromEntries(conditions.map(({ type, ...rest }) => [type, rest]));
const typesOf = ({ conditions = [] }: PodStatus) => conditions.map(({ type }) => type).sort();
const since = (type: string, status: string): PodCondition => {
  return { type, status, lastTransitionTime: earlier };
};

/** The next conditions. If the test fails, it tells the one that it asks for, before and after. */
function askConditions(pod: Pod): ReturnType<typeof conditionsOf> {
  const [before] = pod.status?.conditions ?? [];
  const found = conditionsOf(nextStatus(pod, now, false));
  const tell = (condition: unknown) => (condition ? JSON.stringify(condition) : 'missing');
  attachCalls(() => [
    `nextStatus(pod, now, false)\n  Ready before: ${tell(before)}\n  Ready after: ${tell(found.Ready)}`,
  ]);
  return found;
}

export function testNextStatus(): void {
  describe('Status updates', () => {
    it("includes the phase, the QoS class and the kubelet's four conditions (rules 13 to 16)", () => {
      const found = nextStatus(podOf({ main: { app: 'ready' } }), now, false);
      expect([found.phase, found.qosClass]).toEqual(['Running', 'BestEffort']);
      const yes = { status: 'True', lastTransitionTime: nowText };
      expect(conditionsOf(found)).toEqual({
        Initialized: yes,
        Ready: yes,
        ContainersReady: yes,
        PodScheduled: yes,
      });
      expect(found.conditions, 'One condition of each type').toHaveLength(4);
    });

    it("keeps the rest of the status and other components' conditions (rules 14, 16)", () => {
      const lb = { type: 'lb', status: 'False', reason: 'NoTarget', lastTransitionTime: earlier };
      const pod = podOf({ main: { app: 'ready' }, gates: ['lb'], conditions: [lb] });
      Object.assign(pod.status!, { podIP: '10.0.0.7', reason: 'NodeLost', message: 'n1' });
      const found = nextStatus(pod, now, false);
      const { conditions: _, ...others } = pod.status!;
      expect(found, "The Pod's existing fields").toMatchObject(others);
      const { type, ...rest } = lb;
      expect(conditionsOf(found)[type], "Another component's condition").toEqual(rest);
      expect(conditionsOf(found).Ready).toMatchObject({ reason: 'ReadinessGatesNotReady' });
    });

    it("keeps other components' conditions, whatever their names (rule 14)", () => {
      const types = ['Ready2', 'ReadyToServe', 'lb', 'Pod', 'constructor'];
      const conditions = types.map((type) => since(type, 'True'));
      const found = nextStatus(podOf({ main: { app: 'ready' }, conditions }), now, false);
      const own = ['ContainersReady', 'Initialized', 'PodScheduled', 'Ready'];
      expect(typesOf(found)).toEqual([...types, ...own].sort());
    });

    it('treats a new Pod that reuses a name as a different Pod (rules 13 to 16)', () => {
      const make = (uid: string, cpu?: string) => {
        const pod = podOf({ main: { app: 'ready' } });
        pod.metadata = { namespace: 'shop', name: 'db-0', uid };
        if (cpu) pod.spec!.containers[0]!.resources = { requests: { cpu } };
        return pod;
      };
      const old = nextStatus(make('1'), now - 60_000, false);
      nextStatus({ ...make('1'), status: { ...old, phase: 'Failed' } }, now, false);
      const found = nextStatus(make('2', '1'), now, false);
      expect(found.phase, 'The old Pod has failed').toBe('Running');
      expect(found.qosClass, 'The old Pod was BestEffort').toBe('Burstable');
      expect(conditionsOf(found).Ready?.lastTransitionTime, 'The Pod is new').toBe(nowText);
    });

    it('never changes the QoS class (rule 16)', () => {
      const pod = podOf({ main: { app: 'ready' } });
      pod.status!.qosClass = 'Guaranteed';
      const found = nextStatus(pod, now, false);
      expect(found.qosClass, 'It was Guaranteed when the Pod was created').toBe('Guaranteed');
    });

    it('updates lastTransitionTime only when the status changes (rule 15)', () => {
      const conditions = [since('Ready', 'False'), since('ContainersReady', 'True')];
      const found = nextStatus(podOf({ main: { app: 'ready' }, conditions }), now, false);
      expect(conditionsOf(found), 'Before: Ready False, ContainersReady True').toMatchObject({
        Ready: { status: 'True', lastTransitionTime: nowText },
        ContainersReady: { status: 'True', lastTransitionTime: earlier },
      });
    });

    it("doesn't treat a new reason as a transition (rule 15)", () => {
      const before = { ...since('Ready', 'False'), reason: 'ContainersNotReady', message: 'x' };
      const pod = podOf({ policy: 'Never', main: { app: 'ended 1' }, conditions: [before] });
      expect(conditionsOf(nextStatus(pod, now, false)).Ready).toEqual({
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
      const { Ready } = askConditions(podOf({ main: { app: 'runs', log: 'ready' }, conditions }));
      expect(Ready, "log has become ready, but app hasn't").toEqual(unready('app'));
    });

    it('treats the first status, and a change from Unknown, as a transition (rule 15)', () => {
      for (const [app, status] of [
        ['ready', 'True'],
        ['runs', 'False'],
      ] as const)
        for (const conditions of [[], [since('Ready', 'Unknown')]]) {
          const { Ready } = askConditions(podOf({ main: { app }, conditions }));
          expect(Ready, 'It is now 00:01').toMatchObject({ status, lastTransitionTime: nowText });
        }
    });

    it('keeps a Succeeded or Failed phase (rules 13, 14)', () => {
      for (const [phase, reason] of [
        ['Succeeded', 'PodCompleted'],
        ['Failed', 'PodFailed'],
      ] as const) {
        // As it is after an eviction: somebody has written the phase alone.
        const conditions = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map((type) =>
          since(type, 'True'),
        );
        const pod = podOf({ phase, main: { app: 'runs' }, conditions });
        const found = nextStatus(pod, now, false);
        expect(found.phase, `It was ${phase}, and a container is running`).toBe(phase);
        expect(conditionsOf(found).Ready?.reason, `The reason on Ready (${phase})`).toBe(reason);
      }
      for (const phase of ['Pending', 'Running']) {
        const found = nextStatus(podOf({ phase, main: { app: 'waits' } }), now, false);
        expect(found.phase, `It was ${phase}, and a container is waiting`).toBe('Pending');
      }
    });

    it('takes ended into account (rules 6, 13)', () => {
      const pod = podOf({ main: { app: 'ended 0' } });
      expect(nextStatus(pod, now, false).phase, 'ended: false').toBe('Running');
      expect(nextStatus(pod, now, true).phase, 'ended: true').toBe('Succeeded');
    });

    it("doesn't modify the Pod (rule 16)", () => {
      const given = podOf({ main: { app: 'ready' }, conditions: [since('Ready', 'False')] });
      const after = copyBack(nextStatus, given, now, false).args[0];
      expect(after, 'The Pod after the call').toEqual(given);
    });

    it('computes the conditions from the new phase (rule 14)', () => {
      const pod = podOf({ policy: 'Never', phase: 'Running', main: { app: 'ended 0' } });
      const found = nextStatus(pod, now, false);
      expect(found.phase, 'It was Running, and app has exited with 0').toBe('Succeeded');
      expect(conditionsOf(found).Ready?.reason, 'The reason on Ready').toBe('PodCompleted');
    });

    it('returns the same status when called again (rules 13 to 16)', () => {
      const pod = podOf({ policy: 'OnFailure', main: { app: 'ended 1', log: 'runs' } });
      const first = nextStatus(pod, now, false);
      const again = nextStatus({ ...pod, status: first }, now + 60_000, false);
      expect(typesOf(again), 'The condition types, a minute later').toEqual(typesOf(first));
      for (const [type, condition] of Object.entries(conditionsOf(first)))
        expect(conditionsOf(again)[type], `${type}, a minute later`).toEqual(condition);
      const rest = (status: PodStatus) => ({ ...status, conditions: [] });
      expect(rest(again), 'Everything except the conditions, a minute later').toEqual(rest(first));
    });
  });
}
