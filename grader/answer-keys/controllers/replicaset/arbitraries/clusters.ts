import type { OwnerReference, Pod, ReplicaSet } from 'course/kit';
import fc from 'fast-check';
import { casesOf } from '#cases';
import { oneOf } from '#lifelike';
import { owner, pod, secondsAgo } from '../objects.ts';
import { type Beginning, sceneOf } from '../scene.ts';
import type { World } from '../world.ts';

/** Places whose namespaces, names and uids begin alike. */
const places = [
  { namespace: 'default', name: 'web', uid: 'u-web' },
  { namespace: 'dev', name: 'web', uid: 'u-web2' },
  { namespace: 'dev2', name: 'web', uid: 'u-we' },
  { namespace: 'dev', name: 'web2', uid: 'u-web-10' },
] as const;

type Place = (typeof places)[number];

/** A Pod in the namespace of a place. */
interface AnyPod {
  readonly place: Place;
  /** Whose it is: mostly of the ReplicaSet in its place, else of one in any place, or of nobody. */
  readonly of: Place | 'here' | undefined;
  readonly isSelected: boolean;
  readonly phase: string;
  readonly isLeaving: boolean;
  readonly node: string;
}

const anyPod: fc.Arbitrary<AnyPod> = fc.record({
  place: fc.constantFrom(...places, places[0], places[0], places[0]),
  of: oneOf<AnyPod['of']>(['here', 'here', 'here', undefined, ...places]),
  isSelected: fc.constantFrom(true, true, true, true, false),
  phase: fc.constantFrom('Running', 'Running', 'Running', 'Pending', 'Pending', 'Failed'),
  isLeaving: fc.constantFrom(false, false, false, false, false, true),
  node: fc.constantFrom('n1', ''),
});

/** A ReplicaSet in each place, one of which may be leaving, and up to 30 Pods. */
const anyBeginning: fc.Arbitrary<Beginning> = fc
  .record({
    wanted: fc.tuple(...places.map(() => fc.constantFrom(undefined, 0, 2, 3, 4, 5, 12))),
    leaving: fc.constantFrom(undefined, ...places),
    pods: fc.array(anyPod, { maxLength: 30, size: 'max' }),
    burstReplicas: fc.constantFrom(500, 5, 2),
  })
  .map(({ wanted, leaving, pods, burstReplicas }) => ({
    replicaSets: places.map((place, i) => makeSet(place, wanted[i], place === leaving)),
    pods: pods.map(makePod),
    burstReplicas,
  }));

/** Some of them, told in few words. */
export const anyBeginnings = casesOf(anyBeginning, 6).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(sceneOf).join('\n') }),
);

function makeSet(
  { namespace, name, uid }: Place,
  replicas: number | undefined,
  isLeaving: boolean,
): ReplicaSet {
  const leaving = { deletionTimestamp: secondsAgo(1), finalizers: ['foregroundDeletion'] };
  return {
    metadata: { namespace, name, uid, ...(isLeaving && leaving) },
    spec: {
      ...(replicas !== undefined && { replicas }),
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } } },
    },
  };
}

function makePod({ place, of, isSelected, phase, isLeaving, node }: AnyPod, number: number): Pod {
  const by = of === 'here' ? place : of;
  const ownerReferences: OwnerReference[] = by ? [owner(by.uid, by.name)] : [];
  const made = pod(`p${number}`, {
    phase,
    node,
    namespace: place.namespace,
    labels: { app: isSelected ? place.name : 'other' },
    ...(isLeaving && { deleted: secondsAgo(-9) }),
  });
  return { ...made, metadata: { ...made.metadata, ownerReferences } };
}

/** What the controller does for each ReplicaSet at its first sync and at the next, what its status says, and whether it then waits. */
export function syncAll(world: World): string[] {
  return places.flatMap(({ namespace, name }) => {
    const key = `${namespace}/${name}`;
    return [1, 2].map((turn) => {
      world.sync(key);
      const waits = world.expectations.satisfied(key) ? 'can proceed' : 'waits';
      const { status } = world.server.get('replicasets', namespace, name);
      const has = `status.replicas ${status?.replicas}`;
      return `${key}, sync ${turn}: ${countWrites(world.writes())}; ${has}; ${waits}`;
    });
  });
}

/** Which of its equal Pods are deleted is not asked: `change the owner of default/a, 2 times delete`. */
function countWrites(writes: readonly string[]): string {
  const patches = writes.filter((each) => each.startsWith('change')).sort();
  const counts = ['create', 'delete'].map((verb) => {
    const count = writes.filter((each) => each.startsWith(verb)).length;
    return `${verb} x${count}`;
  });
  return [...patches, ...counts].join(', ');
}
