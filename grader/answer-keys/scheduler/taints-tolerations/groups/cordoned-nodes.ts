import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { filterUnschedulable } from '#exercise/scheduler/taints-tolerations';
import { copyBack } from '#suite';
import { fits, node, pod, rejection, taint } from '../objects.ts';

/** Tests which Pods may be scheduled on a node after `kubectl cordon`. */
export function testCordonedNodes(): void {
  const cordoned: Node = { spec: { unschedulable: true } };
  const rejected = rejection('node(s) were unschedulable');
  const key = 'node.kubernetes.io/unschedulable';

  it('rejects a cordoned node and accepts an ordinary one (rule 8)', () => {
    expect(
      filterUnschedulable(pod(), cordoned),
      'The node is cordoned, and the Pod has no tolerations',
    ).toEqual(rejected);
    expect(
      filterUnschedulable({}, cordoned),
      'The node is cordoned, and the Pod has no spec',
    ).toEqual(rejected);
    const ordinary: Node[] = [{}, { spec: {} }, { spec: { unschedulable: false } }];
    for (const testNode of ordinary)
      expect(
        filterUnschedulable(pod(), testNode),
        `The node isn't cordoned, because its spec.unschedulable is ${testNode.spec?.unschedulable ?? 'missing'}`,
      ).toEqual(fits);
  });

  it('accepts a Pod that tolerates the unschedulable taint (rule 8)', () => {
    for (const [toleration, reason] of [
      [
        { key, operator: 'Exists', effect: 'NoSchedule' },
        'has the same key and effect, with Exists',
      ],
      [{ key, effect: 'NoSchedule' }, 'has the same key and effect, and neither has a value'],
      [{ operator: 'Exists' }, 'has no key or effect, so it matches every taint (rule 1)'],
    ] as const)
      expect(
        filterUnschedulable(pod(toleration), cordoned),
        `The node is cordoned, but the Pod tolerates unschedulableTaint. Its toleration ${reason}`,
      ).toEqual(fits);
  });

  it('rejects a Pod that tolerates only some other taint (rule 8)', () => {
    for (const [toleration, field] of [
      [{ key, operator: 'Exists', effect: 'NoExecute' }, 'effect'],
      [{ key, value: 'true', effect: 'NoSchedule' }, 'value'],
      [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists' }, 'key'],
    ] as const)
      expect(
        filterUnschedulable(pod(toleration), cordoned),
        `The node is cordoned, and the Pod's toleration doesn't match unschedulableTaint, because the ${field} differs`,
      ).toEqual(rejected);
  });

  it('requires the toleration even for a DaemonSet Pod in kube-system (rule 8)', () => {
    const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'logs', uid: 'u1' };
    const metadata = {
      namespace: 'kube-system',
      ownerReferences: [{ ...owner, controller: true }],
    };
    expect(
      filterUnschedulable({ ...pod(), metadata }, cordoned),
      'The Pod has no tolerations',
    ).toEqual(rejected);
  });

  it('accepts the node again after kubectl uncordon (rule 8)', () => {
    const metadata = { name: 'node-1' };
    expect(
      filterUnschedulable(pod(), { ...cordoned, metadata }),
      'This is the ordinary case: the node is still cordoned',
    ).toEqual(rejected);
    expect(
      filterUnschedulable(pod(), { spec: {}, metadata }),
      'The node is no longer cordoned',
    ).toEqual(fits);
  });

  it('uses the new tolerations of a Pod recreated with the same name (rule 8)', () => {
    const metadata = { name: 'web-0' };
    expect(
      filterUnschedulable({ ...pod({ operator: 'Exists' }), metadata }, cordoned),
      'This is the ordinary case, before the Pod is recreated. Its toleration has no key, so it matches every taint',
    ).toEqual(fits);
    expect(
      filterUnschedulable({ ...pod(), metadata }, cordoned),
      'The new web-0 has no tolerations',
    ).toEqual(rejected);
  });

  it("ignores the node's taints (rule 9)", () => {
    const testNode = node(`${key}:NoSchedule`, 'dedicated=db:NoSchedule');
    expect(filterUnschedulable(pod(), testNode), "The node has taints but isn't cordoned").toEqual(
      fits,
    );
    const both: Node = {
      spec: { unschedulable: true, taints: [taint('dedicated=db:NoSchedule')] },
    };
    expect(
      filterUnschedulable(pod(), both),
      "Rule 8: This is the ordinary case: the node is cordoned, and its taint doesn't change that",
    ).toEqual(rejected);
    expect(
      filterUnschedulable(pod({ key, operator: 'Exists' }), both),
      'The Pod tolerates the unschedulable taint, but not the other one',
    ).toEqual(fits);
  });

  it("doesn't modify the Pod or the node", () => {
    const before = [
      pod({ key: 'b' }, { key: 'a' }),
      { spec: { unschedulable: true, taints: [taint('a:NoSchedule')] } },
    ];
    expect(
      copyBack(filterUnschedulable, ...before).args,
      'Your code modified its arguments',
    ).toEqual(before);
  });
}
