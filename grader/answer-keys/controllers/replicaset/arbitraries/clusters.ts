// fast-check generators for clusters of ReplicaSets and Pods. A test runs `syncAll` on each cluster
// with both the learner's controller and the reference solution, and compares the results.
// Repeating a value in a list of choices makes it more likely.
import type { OwnerReference, Pod, ReplicaSet } from 'course/kit';
import * as fc from 'fast-check';
import { casesOf } from '#cases';
import { oneOf } from '#lifelike';
import { describeInitialState, type InitialState } from '../describe.ts';
import { owner, pod, secondsAgo } from '../objects.ts';
import type { World } from '../world.ts';

/** ReplicaSet identities whose namespaces, names and uids share prefixes. */
const replicaSetIds = [
  { namespace: 'default', name: 'web', uid: 'u-web' },
  { namespace: 'dev', name: 'web', uid: 'u-web2' },
  { namespace: 'dev2', name: 'web', uid: 'u-we' },
  { namespace: 'dev', name: 'web2', uid: 'u-web-10' },
] as const;

type ReplicaSetId = (typeof replicaSetIds)[number];

/** A generated Pod in the namespace of the ReplicaSet `place`. */
interface GeneratedPod {
  readonly place: ReplicaSetId;
  /**
   * Its controller: usually `here` (the ReplicaSet `place`), otherwise any of the ReplicaSets, or
   * none.
   */
  readonly of: ReplicaSetId | 'here' | undefined;
  readonly isSelected: boolean;
  readonly phase: string;
  readonly isLeaving: boolean;
  readonly node: string;
}

const anyPod: fc.Arbitrary<GeneratedPod> = fc.record({
  place: fc.constantFrom(...replicaSetIds, replicaSetIds[0], replicaSetIds[0], replicaSetIds[0]),
  of: oneOf<GeneratedPod['of']>(['here', 'here', 'here', undefined, ...replicaSetIds]),
  isSelected: fc.constantFrom(true, true, true, true, false),
  phase: fc.constantFrom('Running', 'Running', 'Running', 'Pending', 'Pending', 'Failed'),
  isLeaving: fc.constantFrom(false, false, false, false, false, true),
  node: fc.constantFrom('n1', ''),
});

/** Generates all four ReplicaSets, at most one of them terminating, and up to 30 Pods. */
const anyInitialState: fc.Arbitrary<InitialState> = fc
  .record({
    wanted: fc.tuple(...replicaSetIds.map(() => fc.constantFrom(undefined, 0, 2, 3, 4, 5, 12))),
    leaving: fc.constantFrom(undefined, ...replicaSetIds),
    pods: fc.array(anyPod, { maxLength: 30, size: 'max' }),
    burstReplicas: fc.constantFrom(500, 5, 2),
  })
  .map(({ wanted, leaving, pods, burstReplicas }) => ({
    replicaSets: replicaSetIds.map((place, i) =>
      buildReplicaSet(place, wanted[i], place === leaving),
    ),
    pods: pods.map(buildPod),
    burstReplicas,
  }));

/** Generates several initial states, which are printed as short descriptions. */
export const anyInitialStates = casesOf(anyInitialState, 6).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(describeInitialState).join('\n') }),
);

function buildReplicaSet(
  { namespace, name, uid }: ReplicaSetId,
  replicas: number | undefined,
  isLeaving: boolean,
): ReplicaSet {
  const deletion = { deletionTimestamp: secondsAgo(1), finalizers: ['foregroundDeletion'] };
  return {
    metadata: { namespace, name, uid, ...(isLeaving && deletion) },
    spec: {
      ...(replicas !== undefined && { replicas }),
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } } },
    },
  };
}

function buildPod(
  { place, of, isSelected, phase, isLeaving, node }: GeneratedPod,
  index: number,
): Pod {
  const controllerId = of === 'here' ? place : of;
  const ownerReferences: OwnerReference[] = controllerId
    ? [owner(controllerId.uid, controllerId.name)]
    : [];
  const basePod = pod(`p${index}`, {
    phase,
    node,
    namespace: place.namespace,
    labels: { app: isSelected ? place.name : 'other' },
    ...(isLeaving && { deleted: secondsAgo(-9) }),
  });
  return { ...basePod, metadata: { ...basePod.metadata, ownerReferences } };
}

/** Something that a sync did, and the message to show if it's wrong. */
interface Observation {
  readonly message: string;
  readonly value: string | number | boolean | undefined;
}

/** Syncs each ReplicaSet twice. Deletions are only counted, since any of several equal Pods may go. */
export function syncAll(world: World): Observation[] {
  return replicaSetIds.flatMap(({ namespace, name }) => {
    const key = `${namespace}/${name}`;
    return [1, 2].flatMap((syncNumber) => {
      world.sync(key);
      const { status } = world.server.get('replicasets', namespace, name);
      const writes = world.takeWrites().sort();
      const filter = (verb: string) => writes.filter((each) => each.startsWith(verb));
      const observe = (rules: string, compared: string, value: Observation['value']) => ({
        message: `Rules ${rules}. Compared: ${compared} sync ${syncNumber} of ${key}`,
        value,
      });
      return [
        observe('2 to 4', 'the adoptions and releases in', filter('change').join(', ')),
        observe('2 to 4', 'status.replicas after', status?.replicas),
        observe('5, 6 and 8', 'the number of Pods created in', filter('create').length),
        observe('13, 6 and 8', 'the number of Pods deleted in', filter('delete').length),
        observe('9 and 14', 'expectations.satisfied after', world.expectations.satisfied(key)),
      ];
    });
  });
}
