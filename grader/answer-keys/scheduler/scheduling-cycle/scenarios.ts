import type { SchedulerPlugin } from 'course/kit';
import * as fc from 'fast-check';
import { namesLike, namespaces, oneOf } from '#lifelike';
import type { SchedulerHarness } from './harness.ts';
import { fits, pod, rejected } from './objects.ts';

type Action =
  'pod comes' | 'pod goes' | 'node goes' | 'disk fails' | 'disk works' | 'schedule' | 'bind';

const weightedActions: [Action, number][] = [
  ['schedule', 8],
  ['bind', 6],
  ['pod comes', 6],
  ['pod goes', 2],
  ['node goes', 1],
  ['disk fails', 1],
  ['disk works', 2],
];

/**
 * There are only a few Pods, so some get deleted and recreated. Their names share a prefix, as do
 * their namespaces.
 */
const keys = [
  ...namesLike('web').slice(0, 2),
  ...namespaces.slice(1, 3).flatMap((each) => namesLike(`${each}/web`).slice(0, 2)),
];

interface Step {
  readonly what: Action;
  readonly key: string;
  /** The delay before this step, in milliseconds. */
  readonly wait: number;
}

/**
 * A sequence of steps in a two-node cluster, and the apiserver's response to each binding: an error
 * code, or 0 for success.
 */
export interface Scenario {
  readonly steps: readonly Step[];
  readonly codes: readonly number[];
}

export const anyScenario: fc.Arbitrary<Scenario> = fc.record({
  steps: fc.array(
    fc.record({
      what: fc.oneof(
        ...weightedActions.map(([what, weight]) => ({ weight, arbitrary: fc.constant(what) })),
      ),
      key: oneOf(keys),
      wait: oneOf([1, 300, 2000, 15_000]),
    }),
    { minLength: 12, maxLength: 30 },
  ),
  codes: fc.array(oneOf([0, 0, 404, 409, 429, 500, 503]), { maxLength: 6 }),
});

/**
 * A filter plugin that allows one Pod per node and returns an error if the node's disk has failed.
 * A Pod with a nodeName fits only that node.
 */
const onePodFilter: SchedulerPlugin = {
  name: 'Place',
  filter: ({ spec }, { node: { metadata }, pods }) => {
    if (metadata?.labels?.disk === 'fails') return { code: 'Error', reasons: ['no answer'] };
    if (spec?.nodeName && spec.nodeName !== metadata?.name) return rejected('Wants another node');
    return pods.length < 1 ? fits : rejected('Too many pods', 'Insufficient cpu');
  },
};

/**
 * A score plugin that always prefers one node, so that the pick is never random. The preference
 * flips with each assigned Pod.
 */
const alternatingScore: SchedulerPlugin = {
  name: 'Taste',
  weight: 2,
  score: (_pod, feasible, nodeInfos) => {
    const isOdd = nodeInfos.flatMap(({ pods }) => pods).length % 2 === 1;
    return feasible.map(({ node }) => (isOdd === (node.metadata?.name === 'n1') ? 30 : 20));
  },
};

export const plugins = [alternatingScore, onePodFilter];

/** Applies a step and returns its outcome, if it has one. */
export function applyStep(harness: SchedulerHarness, { what, key }: Step, now: number): unknown {
  if (what === 'schedule') return harness.schedule(now);
  if (what === 'bind') return harness.bind(now);
  if (what === 'pod comes') harness.changePod(pod(key), now);
  else if (what === 'pod goes') harness.deletePod(key);
  else if (what === 'node goes') harness.deleteNode('n2');
  else harness.changeNode('n2', { disk: what === 'disk fails' ? 'fails' : 'works' });
  return undefined;
}
