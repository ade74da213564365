// fast-check generators for Pods and small clusters, used to compare the learner's affinity and
// spread filters with a model. Selectors are strings: `app` means that the label exists, `!app`
// that it doesn't, and `app=a|b` that it has either value. Repeating a value in a list of choices
// makes it more likely.
import type { NodeInfo, Pod, PodAffinityTerm, TopologySpreadConstraint } from 'course/kit';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { casesOf } from '#cases';
import type { filterPodAffinity, Snapshot } from '#exercise/scheduler/pod-affinity-and-spread';
import { namesLike } from '#lifelike';
import { batch } from '#suite';
import { formatScenario } from './format-scenario.ts';
import type { Model } from './model.ts';
import { node, type PodOptions, pod, selector } from './objects.ts';
import { toStatusName } from './run-filter.ts';

const namespaces = ['shop', 'shop2', 'sho'];
const anySpreadKey = fc.constantFrom('zone', 'zone', 'zone', 'host', 'host', 'rack');
const anyAffinityKey = fc.constantFrom('zone', 'zone', 'host', 'rack');
const anySelector = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.constantFrom('app=a', 'app=b', 'app', '!app', 'app=a|b', 'tier').map(selector),
  },
  { weight: 1, arbitrary: fc.constantFrom({}, { matchLabels: { app: 'a' } }) },
);
const upToThree = <T>(arbitrary: fc.Arbitrary<T>) =>
  fc.oneof(
    { weight: 2, arbitrary: fc.constant<T[]>([]) },
    { weight: 3, arbitrary: fc.array(arbitrary, { minLength: 1, maxLength: 3 }) },
  );

const anyNamespaceScope = fc.record(
  {
    namespaces: fc.subarray(namespaces, { minLength: 1 }),
    namespaceSelector: fc.constantFrom({}, selector('team=red'), selector('!team')),
  },
  { requiredKeys: [] },
);
const term: fc.Arbitrary<PodAffinityTerm> = fc
  .tuple(
    fc.record({ labelSelector: anySelector, topologyKey: anyAffinityKey }),
    fc.oneof(
      { weight: 1, arbitrary: fc.constant({}) },
      { weight: 1, arbitrary: anyNamespaceScope },
    ),
  )
  .map(([base, scope]) => ({ ...base, ...scope }));

const constraint: fc.Arbitrary<TopologySpreadConstraint> = fc
  .record(
    {
      maxSkew: fc.constantFrom(1, 1, 2, 9),
      topologyKey: anySpreadKey,
      labelSelector: anySelector,
      whenUnsatisfiable: fc.constantFrom('DoNotSchedule', 'DoNotSchedule', 'ScheduleAnyway'),
      minDomains: fc.integer({ min: 1, max: 4 }),
    },
    { requiredKeys: ['maxSkew', 'topologyKey', 'whenUnsatisfiable'] },
  )
  // The apiserver accepts minDomains only with DoNotSchedule.
  .map(({ minDomains, ...rest }) =>
    minDomains && rest.whenUnsatisfiable === 'DoNotSchedule' ? { ...rest, minDomains } : rest,
  );

/** The apiserver rejects two constraints with the same topologyKey and whenUnsatisfiable. */
const constraints = fc.uniqueArray(constraint, {
  minLength: 1,
  maxLength: 3,
  selector: ({ topologyKey, whenUnsatisfiable }) => topologyKey + whenUnsatisfiable,
});

const podLabels = fc.constantFrom('app=a', 'app=b', 'app=a,tier=x', '');
const namespace = fc.constantFrom('shop', 'shop', ...namespaces);

const anyExistingPod: fc.Arbitrary<Pod> = fc
  .tuple(
    podLabels,
    fc.record({
      namespace,
      antiAffinity: upToThree(term),
      ending: fc.constantFrom(false, false, false, true),
    }),
  )
  .map(([text, { antiAffinity, ...parts }]) =>
    pod(text, {
      ...parts,
      ...(antiAffinity.length > 1 && { antiAffinity: antiAffinity.slice(1) }),
    }),
  );

const nodeLabels = fc.constantFrom(
  'zone=1',
  'zone=1',
  'zone=2',
  'zone=2,rack=x',
  'zone=10,rack=y',
  'zone=,rack=1',
  '',
);

/** Usually a few Pods, occasionally eleven identical ones. */
const podsOfNode = fc.oneof(
  { weight: 9, arbitrary: fc.array(anyExistingPod, { maxLength: 4 }) },
  { weight: 1, arbitrary: podLabels.map((text) => Array.from({ length: 11 }, () => pod(text))) },
);

const nodeInfos: fc.Arbitrary<NodeInfo[]> = fc
  .array(fc.tuple(nodeLabels, podsOfNode), { minLength: 1, maxLength: 4 })
  .map((list) =>
    list.map(([text, pods], i) =>
      node(namesLike('node')[i]!, [`host=${i}`, text].filter(Boolean).join(','), ...pods),
    ),
  );

/** A small cluster with three namespaces and up to four nodes, some without a zone. */
const snapshot: fc.Arbitrary<Snapshot> = nodeInfos.map((infos) => ({
  nodeInfos: infos,
  namespaceLabels: { shop: { team: 'red' }, shop2: {} },
}));

const anyNewPod = (parts: fc.Arbitrary<PodOptions>): fc.Arbitrary<Pod> =>
  fc.tuple(podLabels, parts).map(([text, options]) => pod(text, options));

/** A Pod with random affinity and anti-affinity terms. */
export const anyAffinityPod = anyNewPod(
  fc.record({ namespace, affinity: upToThree(term), antiAffinity: upToThree(term) }),
);

/** A Pod with random spread constraints. */
export const anySpreadPod = anyNewPod(fc.record({ namespace, spread: constraints }));

/** The Pod to schedule (`who`) and the cluster. */
interface Case {
  readonly who: Pod;
  readonly snapshot: Snapshot;
}

/**
 * Gives each Pod a name that is unique in its namespace. The new Pod deliberately shares its name
 * with Pods in other namespaces.
 */
function withNames({ who, snapshot: { nodeInfos: infos, namespaceLabels } }: Case): Case {
  const nextIndex = new Map([[who.metadata!.namespace, 1]]);
  const withName = (each: Pod): Pod => {
    const i = nextIndex.get(each.metadata!.namespace) ?? 0;
    nextIndex.set(each.metadata!.namespace, i + 1);
    return { ...each, metadata: { name: `pod-${i}`, ...each.metadata } };
  };
  return {
    who: { ...who, metadata: { name: 'pod-0', ...who.metadata } },
    snapshot: {
      nodeInfos: infos.map(({ node: nodeObject, pods }) => ({
        node: nodeObject,
        pods: pods.map(withName),
      })),
      namespaceLabels,
    },
  };
}

/** Generates 60 cases, each with a new Pod and its own cluster. */
export function anyCases(who: fc.Arbitrary<Pod>): fc.Arbitrary<Case[]> {
  return casesOf(fc.record({ who, snapshot }).map(withNames), 60).map((cases) =>
    Object.assign(cases, {
      [fc.toStringMethod]: () =>
        cases.map((each) => formatScenario(each.who, each.snapshot)).join('\n'),
    }),
  );
}

/**
 * Runs a filter on every node of every case in one sandbox round trip, and compares the results
 * with the model.
 */
export function expectModelResults(
  filter: typeof filterPodAffinity,
  cases: readonly Case[],
  model: Model,
): void {
  const calls = cases.flatMap(({ who, snapshot: cluster }) =>
    cluster.nodeInfos.map((info) => ({ who, info, cluster })),
  );
  const outcomes = batch(
    filter,
    calls.map(({ who, info, cluster }) => [who, info.node, cluster]),
  );
  for (const [i, { who, info, cluster }] of calls.entries()) {
    const outcome = outcomes[i]!;
    if ('error' in outcome) throw outcome.error;
    const { status, reason } = model(who, info, cluster);
    expect(
      toStatusName(outcome.value),
      `${reason} Compared: the status returned for ${info.node.metadata!.name}`,
    ).toEqual(status);
  }
}
