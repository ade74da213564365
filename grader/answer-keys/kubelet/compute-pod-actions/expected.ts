import type { PodActions } from 'course/kit';
import { expect } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, batch, quiet } from '#suite';
import { comparable, type Expected } from './actions.ts';
import { findBrokenRules } from './broken-rules.ts';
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
      const rules = findBrokenRules(scene, actions, expected);
      const label = `${rules.length > 1 ? 'Rules' : 'Rule'} ${rules.toSorted().join(' and ')}`;
      const remark = rules.length > 0 ? `${label}: ${told(scene)}` : told(scene);
      expect(comparable(actions, expected), remark).toEqual(comparable(expected, actions));
    } catch (failure) {
      if (isProbed(scene)) computePodActions(...argumentsOf(scene));
      else attachCalls(() => [call]);
      throw failure;
    }
  }
}
