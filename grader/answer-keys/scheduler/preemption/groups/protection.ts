import { keyOf, type Pod, type PodDisruptionBudget } from 'course/kit';
import * as fc from 'fast-check';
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
    expectProtected(
      findProtected(webs, [budget('web', 1)]),
      ['web2', 'web3'],
      'Rules 6 and 5: The budget covers web1, web2 and web3, and allows one disruption. web1 takes it from 1 to 0, which leaves nothing for the others',
    );
    expectProtected(
      findProtected(webs, [budget('web', 0)]),
      ['web1', 'web2', 'web3'],
      'Rules 6 and 4: The budget covers web1, web2 and web3, and allows no disruptions',
    );
    expectProtected(
      findProtected(webs, [budget('web', 3)]),
      [],
      'Rules 6 and 4: The budget covers web1, web2 and web3, and allows three disruptions',
    );
  });

  it("allows no disruptions if the budget's status isn't set yet (rule 4)", () => {
    expectProtected(
      findProtected([labeledPod('web1')], [budget('web')]),
      ['web1'],
      'The budget covers web1, and has no status',
    );
  });

  it('reads the allowance only from disruptionsAllowed (rule 4)', () => {
    const { metadata, spec, status } = budget('web', 1);
    const disruptedPods = { web0: '2026-01-01T10:00:00Z' };
    const busy = {
      metadata: { ...metadata, generation: 2 },
      spec: { ...spec, maxUnavailable: 3 },
      status: { ...status!, observedGeneration: 1, disruptedPods },
    };
    expectProtected(
      findProtected(webs, [busy]),
      ['web2', 'web3'],
      'The budget covers web1, web2 and web3, and its disruptionsAllowed is 1',
    );
    const fresh = { metadata: busy.metadata, spec: busy.spec };
    expectProtected(
      findProtected([labeledPod('web1')], [fresh]),
      ['web1'],
      'The budget covers web1. It has a maxUnavailable, but no status',
    );
  });

  it('starts each call with the full budget (rule 4)', () => {
    const pinned = pinInSandbox(budget('web', 1));
    for (const call of ['first', 'second']) {
      attachCalls(() => [`findProtected([web1], [budget]), for the ${call} time`]);
      expectProtected(
        findProtected([labeledPod('web1')], [pinned]),
        [],
        'The budget allows one disruption, and both calls receive the same budget object',
      );
    }
  });

  it('counts every kind of Pod against a budget that covers it (rules 5 and 6)', () => {
    const cases = podVariants(inNamespace('default', labeledPod('web1'))).map(
      ([description, web]) => ({
        message: `Rule 5: This is a Pod ${description}, and its budget allows no disruptions`,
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
    expectProtected(
      findProtected(pods, [budget('web', 1)]),
      ['web2'],
      'The Pods are web1, db1, web2 and db2. The budget covers only the web Pods, and allows one disruption',
    );
    expect(
      findProtected([labeledPod('db1')], [budget('web', 0)]),
      "The only budget doesn't cover db1",
    ).toEqual([]);
  });

  it('tracks each budget separately (rule 5)', () => {
    const pods = [labeledPod('web1'), labeledPod('db1'), labeledPod('web2'), labeledPod('db2')];
    const budgets = [budget('web', 2), budget('db', 1)];
    expectProtected(
      findProtected(pods, budgets),
      ['db2'],
      'The budget for web1 and web2 allows two disruptions, and the one for db1 and db2 allows one',
    );
  });

  it('counts a Pod against every budget that covers it, including the last (rules 5 and 6)', () => {
    const all: PodDisruptionBudget = {
      ...budget('all', 1),
      spec: { selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } },
    };
    const pods = [labeledPod('web1'), labeledPod('db1')];
    expectProtected(
      findProtected(pods, [budget('web', 0), all]),
      ['web1', 'db1'],
      'The first budget covers only web1, and allows no disruptions. The second covers web1 and db1, and allows one, which web1 uses up',
    );
    expectProtected(
      findProtected(pods, [all, budget('web', 0)]),
      ['web1', 'db1'],
      'The first budget covers web1 and db1, and allows one disruption, which web1 uses up. The second covers only web1, and allows none',
    );
  });

  it('distinguishes budgets with the same name in different namespaces (rules 4 and 5)', () => {
    const pods = [inNamespace('dev', labeledPod('web1')), inNamespace('prod', labeledPod('web2'))];
    const budgets = (dev: number, prod: number) => [
      inNamespace('dev', budget('web', dev)),
      inNamespace('prod', budget('web', prod)),
    ];
    expectProtected(
      findProtected(pods, budgets(1, 1)),
      [],
      'Rule 4: The namespaces dev and prod each have one Pod, and a budget named web that allows one disruption',
    );
    expectProtected(
      findProtected(pods, budgets(0, 2)),
      ['web1'],
      'The budget dev/web allows no disruptions for web1, while prod/web allows two for web2',
    );
  });

  it('distinguishes Pods with the same name in different namespaces (rule 6)', () => {
    const pods = ['dev', 'prod'].map((namespace) => inNamespace(namespace, labeledPod('web1')));
    const actual = findProtected(pods, [inNamespace('prod', budget('web', 0))]);
    expect(
      actual.map(({ metadata }) => metadata?.namespace),
      'Both dev and prod have a web1, but only prod has a budget. Compared: the namespaces of the protected Pods',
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
      expectProtected(
        findProtected(webs, [budget('web', one), second(other)]),
        ['web2', 'web3'],
        `Two budgets cover web1, web2 and web3. Their disruptionsAllowed are ${one} and ${other}`,
      );
  });

  it('processes and returns the Pods in order, whatever their priorities and names (rule 5)', () => {
    const pods = [
      labeledPod('web3', 10),
      labeledPod('web2', 20),
      labeledPod('db1', 30),
      labeledPod('web1', 40),
    ];
    const actual = findProtected(pods, [budget('db', 0), budget('web', 1)]);
    expectProtected(
      actual,
      ['web2', 'db1', 'web1'],
      'The Pods are web3, web2, db1 and web1, in that order. The web budget allows one disruption, and the db budget none',
    );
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

  it('handles random Pods and budgets', async () => {
    const property = fc.property(anyCases, (cases) => {
      const outcomes = batch(
        findProtected,
        cases.map(({ pods, budgets }) => [pods, budgets]),
      );
      for (const [i, { pods, budgets }] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const expected = pods.filter((_, index) => isProtected(pods, index, budgets));
        expect(outcome.value, 'Compared: the result of findProtected').toEqual(expected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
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

function expectProtected(pods: readonly Pod[], names: string[], note: string): void {
  expect(pods.map(nameOf), `${note}. Compared: the names of the protected Pods`).toEqual(names);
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
