import { expect } from 'vitest';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { attachCalls, batch } from '#suite';
import { podOf, type Scene, told } from './pods.ts';

const policies = ['Always', 'OnFailure', 'Never'] as const;

export type Case = readonly [scene: Scene, phase: string];

/** Asks for many phases in one crossing and compares them one by one. */
export function expectPhases(cases: readonly Case[], ended = false): void {
  const found = batch(
    podPhase,
    cases.map(([scene]) => [podOf(scene), ended]),
  );
  for (const [i, [scene, phase]] of cases.entries()) {
    const one = found[i]!;
    const call = `podPhase(pod, ${ended})`;
    attachCalls(() => ['error' in one ? `${call}\n  ${told(scene)}` : call]);
    if ('error' in one) throw one.error;
    expect(one.value, `${told(scene)}${ended ? '; ended is true' : ''}`).toBe(phase);
  }
}

/** The same phase is expected of these containers under each policy. */
export function underAll(main: Scene['main'], phase: string): Case[] {
  return policies.map((policy) => [{ policy, main: main! }, phase]);
}
