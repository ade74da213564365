import type { Node } from 'course/kit';
import { expect, it } from 'vitest';
import { filterUnschedulable } from '#exercise/scheduler/taints-tolerations';
import { copyBack } from '#suite';
import { fits, node, pod, refuse, taint } from '../objects.ts';

/** Checks which Pods can come to a node that `kubectl cordon` has closed. */
export function checkCordonedNodes(): void {
  const cordoned: Node = { spec: { unschedulable: true } };
  const refused = refuse('node(s) were unschedulable');
  const key = 'node.kubernetes.io/unschedulable';

  it('rejects a cordoned node and accepts an ordinary one (rule 8)', () => {
    expect(filterUnschedulable(pod(), cordoned)).toEqual(refused);
    expect(filterUnschedulable({}, cordoned), 'A Pod with no spec').toEqual(refused);
    for (const on of [{}, { spec: {} }, { spec: { unschedulable: false } }])
      expect(filterUnschedulable(pod(), on)).toEqual(fits);
  });

  it('accepts a Pod that tolerates the unschedulable taint (rule 8)', () => {
    for (const toleration of [
      { key, operator: 'Exists', effect: 'NoSchedule' },
      { key, effect: 'NoSchedule' },
      { operator: 'Exists' },
    ])
      expect(filterUnschedulable(pod(toleration), cordoned)).toEqual(fits);
  });

  it('rejects a Pod that tolerates only some other taint (rule 8)', () => {
    for (const toleration of [
      { key, operator: 'Exists', effect: 'NoExecute' },
      { key, value: 'true', effect: 'NoSchedule' },
      { key: 'node.kubernetes.io/not-ready', operator: 'Exists' },
    ])
      expect(filterUnschedulable(pod(toleration), cordoned)).toEqual(refused);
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
    ).toEqual(refused);
  });

  it('accepts the node again after kubectl uncordon (rule 8)', () => {
    const metadata = { name: 'node-1' };
    expect(filterUnschedulable(pod(), { ...cordoned, metadata }), 'Cordoned').toEqual(refused);
    expect(filterUnschedulable(pod(), { spec: {}, metadata }), 'Uncordoned').toEqual(fits);
  });

  it('uses the new tolerations of a Pod recreated with the same name (rule 8)', () => {
    const pods = [pod({ operator: 'Exists' }), pod()];
    const answers = pods.map((each) =>
      filterUnschedulable({ ...each, metadata: { name: 'web-0' } }, cordoned),
    );
    expect(answers, 'Before and after').toEqual([fits, refused]);
  });

  it("ignores the node's taints (rule 9)", () => {
    const on = node(`${key}:NoSchedule`, 'dedicated=db:NoSchedule');
    expect(filterUnschedulable(pod(), on), "The node has taints but isn't cordoned").toEqual(fits);
    const both: Node = {
      spec: { unschedulable: true, taints: [taint('dedicated=db:NoSchedule')] },
    };
    expect(filterUnschedulable(pod(), both), 'The node is also cordoned').toEqual(refused);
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
