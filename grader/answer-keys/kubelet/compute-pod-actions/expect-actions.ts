import type { PodActions } from 'course/kit';
import { expect } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, batch, quiet } from '#suite';
import { type ExpectedActions, normalizeActions } from './actions.ts';
import { explainActions, findBrokenRules } from './broken-rules.ts';
import { buildArguments, describeScene, hasProbes, type Scene } from './pods.ts';

const policies = ['Always', 'OnFailure', 'Never'] as const;

const call = 'computePodActions(pod, status, results)';

/** Why a case is the ordinary one, in a test whose title describes a special case. */
interface Ordinary {
  readonly rule: number;
  readonly reason: string;
}

export type Case = readonly [scene: Scene, expected: ExpectedActions, ordinary?: Ordinary];

/** Returns one case per restart policy, all with the same containers and expected result. */
export function forEveryPolicy(main: Scene['main'], expected: ExpectedActions): Case[] {
  return policies.map((policy) => [{ policy, main: main! }, expected]);
}

/**
 * Calls `computePodActions` for all the cases in one round trip to the sandbox, then checks each
 * result.
 */
export function expectActions(cases: readonly Case[]): void {
  const outcomes = batch(
    computePodActions,
    cases.map(([scene]) => {
      const [pod, status, results] = buildArguments(scene);
      return [pod, status, quiet(results)];
    }),
  );
  for (const [i, [scene, expected, ordinary]] of cases.entries()) {
    const outcome = outcomes[i]!;
    if ('error' in outcome) {
      attachCalls(() => [`${call}\n  ${describeScene(scene)}`]);
      throw outcome.error;
    }
    try {
      const actions = outcome.value as PodActions;
      const rules = [
        ...new Set([
          ...(ordinary ? [ordinary.rule] : []),
          ...findBrokenRules(scene, actions, expected),
        ]),
      ];
      const label = `${rules.length > 1 ? 'Rules' : 'Rule'} ${rules.join(' and ')}`;
      const remark = ordinary ? `This is the ordinary case: ${ordinary.reason}. ` : '';
      const note =
        `${remark}${describeScene(scene)} ${explainActions(scene, actions, expected)}`.trim();
      const message = `${rules.length > 0 ? `${label}: ` : ''}${note} Compared: the result of computePodActions`;
      expect(normalizeActions(actions, expected), message).toEqual(
        normalizeActions(expected, actions),
      );
    } catch (failure) {
      const lookups = hasProbes(scene) ? describeLookups(scene) : [];
      const result = lookups.length > 0 ? '' : ` -> ${formatResult(outcome.value)}`;
      attachCalls(() => [[`${call}${result}`, ...describeRunIds(scene), ...lookups].join('\n  ')]);
      throw failure;
    }
  }
}

function describeRunIds(scene: Scene): string[] {
  const [, { containers }] = buildArguments(scene);
  const ids = containers.map(({ id, name }) => `"${id}" (${name})`);
  return ids.length > 0 ? [`run ids in status.containers: ${ids.join(', ')}`] : [];
}

/** Repeats the call, and describes each probe result that the learner's code looks up. */
function describeLookups(scene: Scene): string[] {
  const [pod, status, results] = buildArguments(scene);
  const lookups = new Set<string>();
  const loggedResults: typeof results = (type, id) => {
    const result = results(type, id);
    const isRun = status.containers.some((run) => run.id === id);
    lookups.add(
      `your code called results(${formatResult(type)}, ${formatResult(id)}) -> ${formatResult(result)}${isRun ? '' : ' (not a run id)'}`,
    );
    return result;
  };
  batch(computePodActions, [[pod, status, quiet(loggedResults)]]);
  return lookups.size > 0 ? [...lookups] : ['your code never called results'];
}

function formatResult(result: unknown): string {
  const json = String(JSON.stringify(result, null, 1));
  return json
    .replace(/"(\w+)":/g, '$1:')
    .replace(/(?<=\[)\s+|\s+(?=\])/g, '')
    .replace(/\s+/g, ' ');
}
