import type { NodeInfo, Pod, PodAffinityTerm, TopologySpreadConstraint } from 'course/kit';
import fc from 'fast-check';
import { expect } from 'vitest';
import { casesOf } from '#cases';
import type { filterPodAffinity, Snapshot } from '#exercise/scheduler/pod-affinity-and-spread';
import { namesLike } from '#lifelike';
import { batch } from '#suite';
import { type Answer, nameAnswer } from './ask.ts';
import { node, type PodParts, pod, selector } from './objects.ts';
import { tellScene } from './scene.ts';

const namespaces = ['shop', 'shop2', 'sho'];
const oftenThere = fc.constantFrom('zone', 'zone', 'zone', 'host', 'host', 'rack');
const key = fc.constantFrom('zone', 'zone', 'host', 'rack');
const which = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.constantFrom('app=a', 'app=b', 'app', '!app', 'app=a|b', 'tier').map(selector),
  },
  { weight: 1, arbitrary: fc.constantFrom({}, { matchLabels: { app: 'a' } }) },
);
const few = <T>(arbitrary: fc.Arbitrary<T>) =>
  fc.oneof(
    { weight: 2, arbitrary: fc.constant<T[]>([]) },
    { weight: 3, arbitrary: fc.array(arbitrary, { minLength: 1, maxLength: 3 }) },
  );

const reach = fc.record(
  {
    namespaces: fc.subarray(namespaces, { minLength: 1 }),
    namespaceSelector: fc.constantFrom({}, selector('team=red'), selector('!team')),
  },
  { requiredKeys: [] },
);
const term: fc.Arbitrary<PodAffinityTerm> = fc
  .tuple(
    fc.record({ labelSelector: which, topologyKey: key }),
    fc.oneof({ weight: 1, arbitrary: fc.constant({}) }, { weight: 1, arbitrary: reach }),
  )
  .map(([base, more]) => ({ ...base, ...more }));

const constraint: fc.Arbitrary<TopologySpreadConstraint> = fc
  .record(
    {
      maxSkew: fc.constantFrom(1, 1, 2, 9),
      topologyKey: oftenThere,
      labelSelector: which,
      whenUnsatisfiable: fc.constantFrom('DoNotSchedule', 'DoNotSchedule', 'ScheduleAnyway'),
      minDomains: fc.integer({ min: 1, max: 4 }),
    },
    { requiredKeys: ['maxSkew', 'topologyKey', 'whenUnsatisfiable'] },
  )
  // The apiserver takes minDomains only with DoNotSchedule.
  .map(({ minDomains, ...rest }) =>
    minDomains && rest.whenUnsatisfiable === 'DoNotSchedule' ? { ...rest, minDomains } : rest,
  );

/** The apiserver refuses a second one with the same key of the same kind. */
const constraints = fc.uniqueArray(constraint, {
  minLength: 1,
  maxLength: 3,
  selector: ({ topologyKey, whenUnsatisfiable }) => topologyKey + whenUnsatisfiable,
});

const podLabels = fc.constantFrom('app=a', 'app=b', 'app=a,tier=x', '');
const namespace = fc.constantFrom('shop', 'shop', ...namespaces);

const existing: fc.Arbitrary<Pod> = fc
  .tuple(
    podLabels,
    fc.record({
      namespace,
      antiAffinity: few(term),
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

/** Mostly a few Pods, now and then eleven of a kind. */
const podsOfNode = fc.oneof(
  { weight: 9, arbitrary: fc.array(existing, { maxLength: 4 }) },
  { weight: 1, arbitrary: podLabels.map((text) => Array.from({ length: 11 }, () => pod(text))) },
);

const nodeInfos: fc.Arbitrary<NodeInfo[]> = fc
  .array(fc.tuple(nodeLabels, podsOfNode), { minLength: 1, maxLength: 4 })
  .map((list) =>
    list.map(([text, pods], i) =>
      node(namesLike('node')[i]!, [`host=${i}`, text].filter(Boolean).join(','), ...pods),
    ),
  );

/** A small cluster: three namespaces, up to four nodes, some without a zone. */
const snapshot: fc.Arbitrary<Snapshot> = nodeInfos.map((infos) => ({
  nodeInfos: infos,
  namespaceLabels: { shop: { team: 'red' }, shop2: {} },
}));

const incoming = (parts: fc.Arbitrary<PodParts>): fc.Arbitrary<Pod> =>
  fc.tuple(podLabels, parts).map(([text, own]) => pod(text, own));

/** A Pod that wants to be together with some and apart from others. */
export const choosyPod = incoming(
  fc.record({ namespace, affinity: few(term), antiAffinity: few(term) }),
);

/** A Pod that is to be spread. */
export const spreadPod = incoming(fc.record({ namespace, spread: constraints }));

interface Case {
  readonly who: Pod;
  readonly snapshot: Snapshot;
}

/** Each Pod has a name that no other one in its namespace has. The new one is called as one in another namespace. */
function withNames({ who, snapshot: { nodeInfos: infos, namespaceLabels } }: Case): Case {
  const next = new Map([[who.metadata!.namespace, 1]]);
  const named = (each: Pod): Pod => {
    const i = next.get(each.metadata!.namespace) ?? 0;
    next.set(each.metadata!.namespace, i + 1);
    return { ...each, metadata: { name: `pod-${i}`, ...each.metadata } };
  };
  return {
    who: { ...who, metadata: { name: 'pod-0', ...who.metadata } },
    snapshot: {
      nodeInfos: infos.map(({ node: own, pods }) => ({ node: own, pods: pods.map(named) })),
      namespaceLabels,
    },
  };
}

/** Many Pods of one kind, each with a cluster of its own. */
export function anyCases(who: fc.Arbitrary<Pod>): fc.Arbitrary<Case[]> {
  return casesOf(fc.record({ who, snapshot }).map(withNames), 60).map((cases) =>
    Object.assign(cases, {
      [fc.toStringMethod]: () =>
        cases.map((each) => tellScene(each.who, each.snapshot.nodeInfos)).join('\n'),
    }),
  );
}

/** Asks a filter about each case and each of its nodes, in one crossing, and compares its answers. */
export function expectAnswers(
  filter: typeof filterPodAffinity,
  cases: readonly Case[],
  answerOf: (who: Pod, info: NodeInfo, snapshot: Snapshot) => Answer,
): void {
  const calls = cases.flatMap(({ who, snapshot: seen }) =>
    seen.nodeInfos.map((info) => ({ who, info, seen })),
  );
  const answers = batch(
    filter,
    calls.map(({ who, info, seen }) => [who, info.node, seen]),
  );
  for (const [i, { who, info, seen }] of calls.entries()) {
    const answer = answers[i]!;
    if ('error' in answer) throw answer.error;
    expect(nameAnswer(answer.value), `On ${info.node.metadata!.name}`).toEqual(
      answerOf(who, info, seen),
    );
  }
}
