import type { ResourceName } from 'course/kit';

// Test cases from Kubernetes v1.32, rewritten as data.

/** Sets an object's owners in the graph. An empty list means that it has none or was deleted. */
export type GraphEvent = readonly [uid: string, ...owners: string[]];

/**
 * Event sequences. After each event, the owner and dependent lookups must agree.
 * Upstream: pkg/controller/garbagecollector/garbagecollector_test.go, TestProcessEvent.
 */
export const graphCases: Readonly<Record<string, readonly GraphEvent[]>> = {
  'three generations': [['1'], ['2', '1'], ['3', '1', '2']],
  'an object in the middle is deleted': [['1'], ['2', '1'], ['3', '1', '2'], ['4', '2'], ['2']],
  'an object changes its owner': [['1'], ['2', '1'], ['3', '1', '2'], ['4', '3'], ['2', '4']],
  'dependents are seen first': [['4', '2'], ['3', '1', '2'], ['2', '1'], ['1'], ['2']],
};

/** An owner reference written as its type, name and uid: `v1/Pod pod2 poduid2`. */
export type OwnerText = `${string}/${string} ${string} ${string}`;

/**
 * An object to seed the API server with. `id` looks like `pods ns1/pod1 poduid1`, or
 * `nodes node1 nodeuid1` if it's cluster-scoped.
 */
export interface SeedObject {
  readonly id: `${ResourceName} ${string} ${string}`;
  readonly owners?: readonly OwnerText[];
  /** Owners that it references with blockOwnerDeletion. */
  readonly blocks?: readonly OwnerText[];
  readonly finalizers?: readonly string[];
}

/**
 * An object's final state. `ending` means that it has a deletionTimestamp but a finalizer still
 * holds it.
 */
export type FinalState = 'there' | 'ending' | 'gone';

/**
 * The objects reach the cache one at a time, in order, and the controller drains its queue after
 * each. Then `deletes` optionally deletes one.
 */
export interface CollectionCase {
  readonly title: string;
  readonly objects: readonly SeedObject[];
  readonly deletes?: readonly [name: string, policy?: 'Background' | 'Foreground' | 'Orphan'];
  /** The expected final state of each object, in the same order. */
  readonly finalStates: readonly FinalState[];
  /** The expected owner names of surviving objects, if the case checks them. */
  readonly owners?: Readonly<Record<string, readonly string[]>>;
}

const node: SeedObject = { id: 'nodes node1 nodeuid1' };
const pod1: OwnerText = 'v1/Pod pod1 poduid1';
const pod2: OwnerText = 'v1/Pod pod2 poduid2';
const ownerPod: SeedObject = { id: 'pods ns1/pod1 poduid1' };
const childOfPod1: SeedObject = { id: 'pods ns1/pod2 poduid2', owners: [pod1] };
const nodeOfPod1: SeedObject = { id: 'nodes node1 nodeuid1', owners: [pod1] };
const strayPod: SeedObject = { id: 'pods ns1/pod1 poduid1', owners: [pod2] };
const podElsewhere: SeedObject = { id: 'pods ns2/pod2 poduid2' };
const deployment: SeedObject = { id: 'deployments ns1/deployment1 deploymentuid1' };
const current: OwnerText = 'apps/v1/Deployment deployment1 deploymentuid1';
const retired: OwnerText = 'extensions/v1beta1/Deployment deployment1 deploymentuid1';
const childOfRetired: SeedObject = { id: 'pods ns1/pod1 poduid1', owners: [retired] };
const badChild: SeedObject = {
  id: 'pods ns1/badpod badpoduid',
  owners: ['v1/Secret secretname deploymentuid1'],
};
const goodChild: SeedObject = { id: 'pods ns1/goodpod goodpoduid', owners: [current] };

/**
 * Upstream: pkg/controller/garbagecollector/garbagecollector_test.go, TestConflictingData,
 * TestAttemptToDeleteItem, TestAbsentOwnerCache.
 */
export const conflictCases: readonly CollectionCase[] = [
  {
    title: 'an owner without namespace, seen after its dependent',
    objects: [{ id: 'pods ns1/pod1 poduid1', owners: ['v1/Node node1 nodeuid1'] }, node],
    finalStates: ['there', 'there'],
  },
  {
    title: 'an owner in another namespace, dependent first',
    ...{ objects: [strayPod, podElsewhere], finalStates: ['gone', 'there'] },
  },
  {
    title: 'an owner in another namespace, owner first',
    ...{ objects: [podElsewhere, strayPod], finalStates: ['there', 'gone'] },
  },
  {
    title: 'a node refers to a Pod, node first',
    ...{ objects: [nodeOfPod1, ownerPod], finalStates: ['there', 'there'] },
  },
  {
    title: 'a node refers to a Pod, Pod first',
    ...{ objects: [ownerPod, nodeOfPod1], finalStates: ['there', 'there'] },
  },
  {
    title: 'an older version of the owner’s group, the owner is there',
    objects: [
      {
        id: 'pods ns1/pod1 poduid1',
        owners: ['rbac.authorization.k8s.io/v1beta1/Role role1 roleuid1'],
      },
      { id: 'roles ns1/role1 roleuid1' },
    ],
    finalStates: ['there', 'there'],
  },
  {
    title: 'an older version of the owner’s group, the owner is deleted',
    objects: [
      {
        id: 'pods ns1/pod1 poduid1',
        owners: ['rbac.authorization.k8s.io/v1beta1/Role role1 roleuid1'],
      },
      { id: 'roles ns1/role1 roleuid1' },
    ],
    ...{ deletes: ['role1'], finalStates: ['gone', 'gone'] },
  },
  {
    title: 'a group that is not served any more, dependent first',
    ...{
      objects: [childOfRetired, deployment],
      deletes: ['deployment1'],
      finalStates: ['there', 'gone'],
    },
  },
  {
    title: 'a group that is not served any more, owner first',
    ...{
      objects: [deployment, childOfRetired],
      deletes: ['deployment1'],
      finalStates: ['gone', 'there'],
    },
  },
  {
    title: 'a missing owner under two groups, the old one first',
    objects: [childOfRetired, { id: 'pods ns1/pod2 poduid2', owners: [current] }],
    finalStates: ['there', 'gone'],
  },
  {
    title: 'a missing owner under two groups, the new one first',
    objects: [{ id: 'pods ns1/pod2 poduid2', owners: [current] }, childOfRetired],
    finalStates: ['gone', 'there'],
  },
  {
    title: 'the right uid under a wrong kind: bad child, good child, owner',
    ...{ objects: [badChild, goodChild, deployment], finalStates: ['gone', 'there', 'there'] },
  },
  {
    title: 'the right uid under a wrong kind: bad child, owner, good child',
    ...{ objects: [badChild, deployment, goodChild], finalStates: ['gone', 'there', 'there'] },
  },
  {
    title: 'the right uid under a wrong kind: good child, bad child, owner',
    ...{ objects: [goodChild, badChild, deployment], finalStates: ['there', 'gone', 'there'] },
  },
  {
    title: 'a node and a Pod refer to a missing Pod, node first',
    ...{ objects: [nodeOfPod1, childOfPod1], finalStates: ['there', 'gone'] },
  },
  {
    title: 'a node and a Pod refer to a Pod that is seen last',
    ...{ objects: [nodeOfPod1, childOfPod1, ownerPod], finalStates: ['there', 'there', 'there'] },
  },
  {
    title: 'a node and a Pod refer to a missing Pod, Pod first',
    ...{ objects: [childOfPod1, nodeOfPod1], finalStates: ['gone', 'there'] },
  },
  {
    title: 'TestAttemptToDeleteItem: the only owner is missing',
    objects: [
      { id: 'pods ns1/ToBeDeletedPod 456', owners: ['v1/ReplicationController owner1 123'] },
    ],
    finalStates: ['gone'],
  },
  {
    title: 'TestAbsentOwnerCache: four Pods of three missing owners',
    objects: ['rc1', 'rc1', 'rc2', 'rc3'].map((owner, i) => ({
      id: `pods ns1/pod${i} uid${i}`,
      owners: [`v1/ReplicationController ${owner} ${owner}`],
    })),
    finalStates: ['gone', 'gone', 'gone', 'gone'],
  },
];

const old: OwnerText = 'v1/ReplicationController old olduid';
const other: OwnerText = 'v1/ReplicationController other otheruid';
const oldSet: SeedObject = { id: 'replicationcontrollers ns1/old olduid' };
const otherSet: SeedObject = { id: 'replicationcontrollers ns1/other otheruid' };
const podOfOld: SeedObject = { id: 'pods ns1/pod0 poduid0', owners: [old] };

/**
 * Upstream: test/integration/garbagecollector/garbage_collector_test.go and
 * cluster_scoped_owner_test.go.
 */
export const integrationCases: readonly CollectionCase[] = [
  {
    title: 'TestCascadingDeletion: one owner of two, the only owner, no owner',
    objects: [
      ...[oldSet, otherSet, podOfOld],
      { id: 'pods ns1/both bothuid', owners: [old, other] },
      { id: 'pods ns1/free freeuid' },
    ],
    deletes: ['old', 'Background'],
    finalStates: ['gone', 'there', 'gone', 'there', 'there'],
  },
  {
    title: 'TestCreateWithNonExistentOwner',
    ...{ objects: [podOfOld], finalStates: ['gone'] },
  },
  {
    title:
      'TestStressingCascadingDeletion: the orphan finalizer applies if the request has no policy',
    objects: [{ ...oldSet, finalizers: ['orphan'] }, podOfOld],
    ...{ deletes: ['old'], finalStates: ['gone', 'there'] },
  },
  {
    title: 'TestStressingCascadingDeletion: the request overrides the orphan finalizer',
    objects: [{ ...oldSet, finalizers: ['orphan'] }, podOfOld],
    ...{ deletes: ['old', 'Background'], finalStates: ['gone', 'gone'] },
  },
  {
    title: 'TestOrphaning',
    objects: [oldSet, podOfOld],
    ...{ deletes: ['old', 'Orphan'], finalStates: ['gone', 'there'], owners: { pod0: [] } },
  },
  {
    title: 'TestSolidOwnerDoesNotBlockWaitingOwner',
    objects: [oldSet, otherSet, { id: 'pods ns1/pod0 poduid0', owners: [other], blocks: [old] }],
    deletes: ['old', 'Foreground'],
    ...{ finalStates: ['gone', 'there', 'there'], owners: { pod0: ['other'] } },
  },
  {
    title: 'TestNonBlockingOwnerRefDoesNotBlock',
    objects: [oldSet, { ...podOfOld, finalizers: ['x/y'] }],
    ...{ deletes: ['old', 'Foreground'], finalStates: ['gone', 'ending'] },
  },
  {
    title: 'TestBlockingOwnerRefDoesBlock',
    objects: [oldSet, { id: 'pods ns1/pod0 poduid0', blocks: [old], finalizers: ['x/y'] }],
    ...{ deletes: ['old', 'Foreground'], finalStates: ['ending', 'ending'] },
  },
  {
    title: 'TestClusterScopedOwners: an existing owner, a missing one, and one of an unknown kind',
    objects: [
      { id: 'persistentvolumes pv-valid pvuid' },
      { id: 'configmaps ns1/valid validuid', owners: ['v1/PersistentVolume pv-valid pvuid'] },
      { id: 'configmaps ns1/missing missinguid', owners: ['v1/PersistentVolume no no'] },
      { id: 'configmaps ns1/invalid invaliduid', owners: ['unknown.group/v1/Unknown no no'] },
    ],
    finalStates: ['there', 'there', 'gone', 'there'],
  },
];
