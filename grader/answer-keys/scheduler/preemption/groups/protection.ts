import { keyOf, type Pod, type PodDisruptionBudget } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { findProtected } from '#exercise/scheduler/preemption';
import { namespaces, oneOf } from '#lifelike';
import { attachCalls, batch, copyBack, runBeside } from '#suite';
import { budget, inNamespace, labeledPod, nameOf } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

/**
 * Tests which Pods are protected from preemption by disruption budgets. Going through the Pods in
 * order, each uses up one disruption from every budget that covers it, and is protected if one has
 * none left. `budget('web', 1)` allows one disruption among `web1`, `web2` and so on.
 */
export function testProtection(): void {
  const webs = [labeledPod('web1'), labeledPod('web2'), labeledPod('web3')];

  it('protects every Pod once the allowed disruptions are used up (rules 4 to 6)', () => {
    expect(namesOf(findProtected(webs, [budget('web', 1)]))).toEqual(['web2', 'web3']);
    expect(namesOf(findProtected(webs, [budget('web', 0)]))).toEqual(['web1', 'web2', 'web3']);
    expect(namesOf(findProtected(webs, [budget('web', 3)]))).toEqual([]);
  });

  it("allows no disruptions if the budget's status isn't set yet (rule 4)", () => {
    expect(namesOf(findProtected([labeledPod('web1')], [budget('web')]))).toEqual(['web1']);
  });

  it('reads the allowance only from disruptionsAllowed (rule 4)', () => {
    const { metadata, spec, status } = budget('web', 1);
    const disruptedPods = { web0: '2026-01-01T10:00:00Z' };
    const busy = {
      metadata: { ...metadata, generation: 2 },
      spec: { ...spec, maxUnavailable: 3 },
      status: { ...status!, observedGeneration: 1, disruptedPods },
    };
    expect(namesOf(findProtected(webs, [busy]))).toEqual(['web2', 'web3']);
    const fresh = { metadata: busy.metadata, spec: busy.spec };
    expect(namesOf(findProtected([labeledPod('web1')], [fresh])), 'No status').toEqual(['web1']);
  });

  it('starts each call with the full budget (rule 4)', () => {
    const pinned = pinInSandbox(budget('web', 1));
    attachCalls(() => [
      'findProtected([web1], [budget]), twice. The budget allows one disruption.',
    ]);
    const protectedNames = () => namesOf(findProtected([labeledPod('web1')], [pinned]));
    expect(
      [protectedNames(), protectedNames()],
      'The test makes two calls. These are the protected Pods from each',
    ).toEqual([[], []]);
  });

  it('counts every kind of Pod against a budget that covers it (rules 5 and 6)', () => {
    const cases = podVariants(inNamespace('default', labeledPod('web1'))).map(
      ([description, web]) => ({
        message: `A Pod ${description}`,
        args: [[web], [inNamespace(web.metadata!.namespace!, budget('web', 0))]] as Parameters<
          typeof findProtected
        >,
        expected: [web],
      }),
    );
    expectEach(findProtected, cases);
  });

  it('counts a Pod only against budgets that cover it (rule 5)', () => {
    const pods = [labeledPod('web1'), labeledPod('db1'), labeledPod('web2'), labeledPod('db2')];
    expect(namesOf(findProtected(pods, [budget('web', 1)]))).toEqual(['web2']);
    expect(findProtected([labeledPod('db1')], [budget('web', 0)])).toEqual([]);
  });

  it('tracks each budget separately (rule 5)', () => {
    const pods = [labeledPod('web1'), labeledPod('db1'), labeledPod('web2'), labeledPod('db2')];
    const budgets = [budget('web', 2), budget('db', 1)];
    expect(namesOf(findProtected(pods, budgets))).toEqual(['db2']);
  });

  it('counts a Pod against every budget that covers it, including the last (rules 5 and 6)', () => {
    const all: PodDisruptionBudget = {
      ...budget('all', 1),
      spec: { selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } },
    };
    const pods = [labeledPod('web1'), labeledPod('db1')];
    expect(namesOf(findProtected(pods, [budget('web', 0), all]))).toEqual(['web1', 'db1']);
    expect(namesOf(findProtected(pods, [all, budget('web', 0)]))).toEqual(['web1', 'db1']);
  });

  it('distinguishes budgets with the same name in different namespaces (rules 4 and 5)', () => {
    const pods = [inNamespace('dev', labeledPod('web1')), inNamespace('prod', labeledPod('web2'))];
    const protectedNames = (dev: number, prod: number) =>
      namesOf(
        findProtected(pods, [
          inNamespace('dev', budget('web', dev)),
          inNamespace('prod', budget('web', prod)),
        ]),
      );
    expect(protectedNames(1, 1), 'Each budget allows one disruption').toEqual([]);
    expect(protectedNames(0, 2), 'The budget in dev allows none').toEqual(['web1']);
  });

  it('distinguishes Pods with the same name in different namespaces (rule 6)', () => {
    const pods = ['dev', 'prod'].map((namespace) => inNamespace(namespace, labeledPod('web1')));
    const actual = findProtected(pods, [inNamespace('prod', budget('web', 0))]);
    expect(
      actual.map(({ metadata }) => metadata?.namespace),
      'The namespaces of the protected Pods',
    ).toEqual(['prod']);
  });

  it('applies the smaller of two budgets that cover the same Pods (rules 5 and 6)', () => {
    const second = (allowed: number) => ({
      ...budget('web', allowed),
      metadata: { name: 'web-too' },
    });
    for (const [one, other] of [
      [1, 2],
      [2, 1],
      [1, 1],
    ] as const)
      expect(
        namesOf(findProtected(webs, [budget('web', one), second(other)])),
        `The budgets allow ${one} and ${other}`,
      ).toEqual(['web2', 'web3']);
  });

  it('processes and returns the Pods in order, whatever their priorities and names (rule 5)', () => {
    const pods = [
      labeledPod('web3', 10),
      labeledPod('web2', 20),
      labeledPod('db1', 30),
      labeledPod('web1', 40),
    ];
    const actual = findProtected(pods, [budget('db', 0), budget('web', 1)]);
    expect(namesOf(actual)).toEqual(['web2', 'db1', 'web1']);
  });

  it('protects no Pods if there are no budgets (rule 6)', () => {
    expect(findProtected(webs, [])).toEqual([]);
    expect(findProtected([], [budget('web', 0)])).toEqual([]);
  });

  it("doesn't modify the Pods or the budgets", () => {
    const before = [webs, [budget('web', 1), budget('db', 0)]];
    expect(copyBack(findProtected, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });

  it('handles random Pods and budgets', () => {
    const property = fc.property(anyCases, (cases) => {
      const outcomes = batch(
        findProtected,
        cases.map(({ pods, budgets }) => [pods, budgets]),
      );
      for (const [i, { pods, budgets }] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const expected = pods.filter((_, index) => isProtected(pods, index, budgets));
        expect(outcome.value, 'The protected Pods').toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Creates the budget inside the learner's sandbox, so that every call receives the same object.
 * Plain data is copied for each call, but an instance with a method isn't.
 */
function pinInSandbox(original: PodDisruptionBudget): PodDisruptionBudget {
  const makeInstance = (fields: PodDisruptionBudget) =>
    Object.assign(
      new (class {
        stay() {}
      })(),
      fields,
    );
  return runBeside(findProtected, makeInstance, original);
}

function namesOf(pods: readonly Pod[]): string[] {
  return pods.map(nameOf);
}

const apps = ['web', 'web2', 'db'];
const anyPod = fc
  .record({ namespace: oneOf(namespaces), app: oneOf(apps), number: fc.nat(12) })
  .map(({ namespace, app, number }): Pod => {
    const metadata = { namespace, name: `${app}-${number}`, labels: { app } };
    return { metadata };
  });
const anyBudget = fc
  .record({
    namespace: oneOf(namespaces),
    app: oneOf(apps),
    end: oneOf(['', '-too']),
    allowed: fc.nat(3),
  })
  .map(({ namespace, app, end, allowed }): PodDisruptionBudget => {
    const covering = budget(app, allowed);
    return { ...covering, metadata: { namespace, name: app + end } };
  });
/** Generates many Pods in a few namespaces, so that budgets get used up. */
const anyCases = casesOf(
  fc.record({
    pods: fc.uniqueArray(anyPod, { maxLength: 12, selector: keyOf }),
    budgets: fc.uniqueArray(anyBudget, { maxLength: 4, selector: keyOf }),
  }),
  100,
);

/** Returns true if the Pods before this one have already used up a budget that covers it. */
function isProtected(
  pods: readonly Pod[],
  index: number,
  budgets: readonly PodDisruptionBudget[],
): boolean {
  return budgets.some(({ metadata, spec, status }) => {
    const isCovered = ({ metadata: podMetadata }: Pod) =>
      podMetadata?.namespace === metadata?.namespace &&
      podMetadata?.labels?.app === spec?.selector?.matchLabels?.app;
    const before = pods.slice(0, index).filter(isCovered).length;
    return isCovered(pods[index]!) && before >= (status?.disruptionsAllowed ?? 0);
  });
}
