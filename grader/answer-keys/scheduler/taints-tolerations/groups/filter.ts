import type { Status } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { filterTaints } from '#exercise/scheduler/taints-tolerations';
import { batch, callAll, copyBack } from '#suite';
import { anyCases, describeCase, nodeWith, untoleratedTaints } from '../any-taints.ts';
import { fits, node, pod, taint, taintRejection } from '../objects.ts';

/**
 * Tests which nodes are rejected because of their taints, and the reason given. `pod` takes
 * tolerations, and `node` takes taints in kubectl's `key=value:effect` form.
 */
export function testFilter(): void {
  it('rejects a node with an untolerated NoSchedule or NoExecute taint (rule 6)', () => {
    const rejected = taintRejection('dedicated: db');
    for (const effect of ['NoSchedule', 'NoExecute']) {
      const status = filterTaints(pod(), node(`dedicated=db:${effect}`));
      const rule = status?.code === rejected.code ? 7 : 6;
      expect(
        status,
        `Rule ${rule}: The node has the taint dedicated=db:${effect}, and the Pod has no tolerations`,
      ).toEqual(rejected);
    }
    for (const testPod of [{}, { spec: { containers: [] } }])
      expect(
        filterTaints(testPod, node('dedicated=db:NoSchedule')),
        'The Pod has no tolerations field',
      ).toEqual(rejected);
  });

  it('accepts a node with no taints (rule 6)', () => {
    const pods = [{}, pod(), pod({ key: 'dedicated', operator: 'Exists' })];
    const calls = [{}, { spec: {} }, node()].flatMap((testNode) =>
      pods.map((testPod) => ({ on: filterTaints, args: [testPod, testNode] })),
    );
    for (const result of callAll(calls)) expect(result).toEqual(fits);
  });

  it('puts nothing after the space if the taint has no value (rule 7)', () => {
    expectRejection(
      filterTaints(pod(), node('node.kubernetes.io/not-ready:NoSchedule')),
      'node.kubernetes.io/not-ready: ',
      'The Pod has no tolerations',
    );
    expectRejection(
      filterTaints(pod(), node('node.kubernetes.io/unschedulable:NoSchedule')),
      'node.kubernetes.io/unschedulable: ',
      'The Pod has no tolerations',
    );
  });

  it('needs only one matching toleration for a taint (rule 6)', () => {
    const testPod = pod({ key: 'other', operator: 'Exists' }, { key: 'dedicated', value: 'db' });
    expect(
      filterTaints(testPod, node('dedicated=db:NoSchedule')),
      "The second of the Pod's two tolerations matches the node's only taint",
    ).toEqual(fits);
    expectRejection(
      filterTaints(testPod, node('dedicated=web:NoSchedule')),
      'dedicated: web',
      "This is the ordinary case: neither of the Pod's two tolerations matches the taint dedicated=web",
    );
    const twice = pod({ key: 'dedicated', value: 'db' }, { key: 'dedicated', value: 'web' });
    expect(
      filterTaints(twice, node('dedicated=db:NoSchedule')),
      'The Pod has two tolerations with the same key, and the first matches the taint',
    ).toEqual(fits);
  });

  it('requires a toleration for every taint (rule 6)', () => {
    const testNode = node('dedicated=db:NoSchedule', 'gpu:NoSchedule');
    expectRejection(
      filterTaints(pod({ key: 'dedicated', value: 'db' }), testNode),
      'gpu: ',
      'The Pod tolerates the taint dedicated=db, but not the taint gpu',
    );
    const both = pod({ key: 'dedicated', value: 'db' }, { key: 'gpu', operator: 'Exists' });
    expect(
      filterTaints(both, testNode),
      "This is the ordinary case: each of the node's two taints is matched by a different toleration",
    ).toEqual(fits);
  });

  it('requires both of two taints with the same key to be tolerated (rule 6)', () => {
    const testNode = node('out:NoSchedule', 'out:NoExecute');
    const half = pod({ key: 'out', operator: 'Exists', effect: 'NoSchedule' });
    expectRejection(
      filterTaints(half, testNode),
      'out: ',
      'The Pod tolerates out:NoSchedule, but not out:NoExecute',
    );
    expect(
      filterTaints(pod({ key: 'out', operator: 'Exists' }), testNode),
      "This is the ordinary case: the Pod's toleration has no effect field, so it matches both taints",
    ).toEqual(fits);
  });

  it('matches each toleration as a whole, and lets it cover several taints (rule 6)', () => {
    const halves = pod({ key: 'a', value: '2' }, { key: 'b', value: '1' });
    expectRejection(
      filterTaints(halves, node('a=1:NoSchedule')),
      'a: 1',
      'The Pod tolerates a=2 and b=1, but the taint is a=1',
    );
    const testNode = node('a=1:NoSchedule', 'constructor:NoExecute');
    expect(
      filterTaints(pod({ operator: 'Exists' }), testNode),
      "The Pod's only toleration matches both taints",
    ).toEqual(fits);
    expectRejection(
      filterTaints(pod({ key: 'a', value: '1' }), testNode),
      'constructor: ',
      'The Pod tolerates the taint a=1, but not the one whose key is "constructor"',
    );
  });

  it('ignores taints with any other effect (rule 6)', () => {
    expect(
      filterTaints(pod(), node('old:PreferNoSchedule')),
      "The node's only taint has the effect PreferNoSchedule",
    ).toEqual(fits);
    expect(
      filterTaints(pod(), node('old:NoSleep')),
      "The node's only taint has the unknown effect NoSleep",
    ).toEqual(fits);
    expect(filterTaints(pod(), node('old:')), "The node's only taint has an empty effect").toEqual(
      fits,
    );
  });

  it("names the node's first untolerated taint in the reason (rule 7)", () => {
    const testNode = node(
      'old:PreferNoSchedule',
      'a=1:NoSchedule',
      'b=2:NoExecute',
      'c=3:NoSchedule',
    );
    expectRejection(
      filterTaints(pod(), testNode),
      'a: 1',
      'The node has a PreferNoSchedule taint, and then the untolerated taints `a`, `b` and `c`',
    );
    expectRejection(
      filterTaints(pod({ key: 'a', operator: 'Exists' }), testNode),
      'b: 2',
      'The Pod tolerates `a`, which leaves b=2:NoExecute and then c=3:NoSchedule',
    );
    const aAndB = pod({ key: 'b', operator: 'Exists' }, { key: 'a', operator: 'Exists' });
    expectRejection(
      filterTaints(aAndB, testNode),
      'c: 3',
      'The Pod tolerates `a` and `b`, but not `c`',
    );
  });

  it('ignores the time fields in taints and tolerations (rules 5 and 6)', () => {
    const key = 'node.kubernetes.io/not-ready';
    const testNode = {
      spec: { taints: [{ ...taint(`${key}:NoExecute`), timeAdded: '2025-01-01T00:00:00Z' }] },
    };
    expectRejection(
      filterTaints(pod(), testNode),
      `${key}: `,
      'The taint has a timeAdded, and the Pod has no tolerations',
    );
    const testPod = pod({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 });
    expect(
      filterTaints(testPod, testNode),
      'Rule 5: The toleration matches the taint, and has tolerationSeconds',
    ).toEqual(fits);
  });

  it('uses the new taints of a node recreated with the same name (rule 6)', () => {
    const metadata = { name: 'node-1' };
    expectRejection(
      filterTaints(pod(), { ...node('old:NoSchedule'), metadata }),
      'old: ',
      'This is the ordinary case, before the node is recreated. The Pod has no tolerations',
    );
    expect(filterTaints(pod(), { ...node(), metadata }), 'The new node-1 has no taints').toEqual(
      fits,
    );
  });

  it('uses the new tolerations of a Pod recreated with the same name (rule 6)', () => {
    const metadata = { name: 'web-0' };
    const testNode = node('old:NoSchedule');
    expect(
      filterTaints({ ...pod({ operator: 'Exists' }), metadata }, testNode),
      'This is the ordinary case, before the Pod is recreated. Its toleration has no key, so it matches every taint',
    ).toEqual(fits);
    expectRejection(
      filterTaints({ ...pod(), metadata }, testNode),
      'old: ',
      'The new web-0 has no tolerations',
    );
  });

  it('ignores spec.unschedulable (rule 9)', () => {
    expect(
      filterTaints(pod(), { spec: { unschedulable: true } }),
      'The node is cordoned, but has no taints',
    ).toEqual(fits);
    const key = 'node.kubernetes.io/unschedulable';
    const both = { spec: { unschedulable: true, taints: [taint(`${key}:NoSchedule`)] } };
    expectRejection(
      filterTaints(pod(), both),
      `${key}: `,
      "This is the ordinary case: the cordoned node also has a taint that the Pod doesn't tolerate",
    );
  });

  it("doesn't modify the Pod or the node", () => {
    const before = [
      pod({ key: 'b', operator: 'Exists' }, { key: 'a' }),
      node('c:NoSchedule', 'b:NoExecute', 'a=1:NoSchedule'),
    ];
    expect(copyBack(filterTaints, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });

  it('handles random Pods and nodes', async () => {
    const property = fc.property(anyCases, (cases) => {
      const results = batch(
        filterTaints,
        cases.map(({ tolerations, nodes }) => [pod(...tolerations), nodeWith(nodes[0]!)]),
      );
      for (const [i, { tolerations, nodes }] of cases.entries()) {
        const result = results[i]!;
        if ('error' in result) throw result.error;
        const [first] = untoleratedTaints(nodes[0]!, tolerations).filter(
          ({ effect }) => effect !== 'PreferNoSchedule',
        );
        const expected = first ? taintRejection(`${first.key}: ${first.value ?? ''}`) : fits;
        expect(
          result.value,
          `${describeCase(tolerations, nodes[0]!)}. Compared: the result of filterTaints`,
        ).toEqual(expected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Expects a rejection that names this taint. If only the reason is wrong, a failure says so. */
function expectRejection(status: Status, keyAndValue: string, note: string): void {
  const expected = taintRejection(keyAndValue);
  const start =
    status?.code === expected.code
      ? "Rule 7: Rejecting the node is right, but the reason isn't."
      : 'Rule 6:';
  expect(status, `${start} ${note}`).toEqual(expected);
}
