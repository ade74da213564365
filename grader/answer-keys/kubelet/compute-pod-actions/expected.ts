import type { PodActions } from 'course/kit';
import { expect } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, batch, quiet } from '#suite';
import { comparable, type Expected } from './actions.ts';
import { argumentsOf, isProbed, type Scene, told } from './pods.ts';

const policies = ['Always', 'OnFailure', 'Never'] as const;

const call = 'computePodActions(pod, status, results)';

export type Case = readonly [scene: Scene, expected: Expected];

/** The same is expected of these containers under each policy. */
export function underAll(main: Scene['main'], expected: Expected): Case[] {
  return policies.map((policy) => [{ policy, main: main! }, expected]);
}

/** Asks about many scenes in one crossing and compares the answers one by one. */
export function expectActions(cases: readonly Case[]): void {
  const found = batch(
    computePodActions,
    cases.map(([scene]) => {
      const [pod, status, results] = argumentsOf(scene);
      return [pod, status, quiet(results)];
    }),
  );
  for (const [i, [scene, expected]] of cases.entries()) {
    const one = found[i]!;
    if ('error' in one) {
      attachCalls(() => [[call, ...told(scene).split('\n')].join('\n  ')]);
      throw one.error;
    }
    try {
      const actions = one.value as PodActions;
      const rule = findBrokenRule(scene, actions, expected);
      const remark = rule ? `Rule ${rule}: ${told(scene)}` : told(scene);
      expect(comparable(actions, expected), remark).toEqual(comparable(expected, actions));
    } catch (failure) {
      if (isProbed(scene)) computePodActions(...argumentsOf(scene));
      else attachCalls(() => [call]);
      throw failure;
    }
  }
}

const ruleOfReason: Readonly<Record<string, number>> = {
  SpecChanged: 6,
  LivenessProbe: 7,
  StartupProbe: 7,
};

/** The rule that a wrong answer breaks, where the answer shows it. The cases of one test can be about several rules. */
function findBrokenRule(
  { init = {} }: Scene,
  actions: Expected,
  expected: Expected,
): number | undefined {
  if (expected.killPod && actions.killPod) {
    if (!expected.createSandbox !== !actions.createSandbox) return 10;
    if (expected.createSandbox) return actions.attempt === (expected.attempt ?? 0) ? 9 : 8;
  }
  if (Object.keys(init).length > 0 || expected.killPod || actions.killPod) return undefined;
  return expected.kill?.length ? undefined : ruleOfReason[actions.kill?.[0]?.reason ?? ''];
}
