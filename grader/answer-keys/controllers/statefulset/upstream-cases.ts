import type { StatefulSet } from 'course/kit';
import type { Plan } from './reference.ts';

// Test cases adapted from Kubernetes v1.32, except those for minReadySeconds, which come from later
// releases.
// Upstream: pkg/controller/statefulset/stateful_set_control_test.go and stateful_set_utils_test.go.

type Strategy = NonNullable<StatefulSet['spec']>['updateStrategy'];

/** From TestGetParentNameAndOrdinal: Pod names and their ordinals. */
export const nameCases: readonly (readonly [name: string, ordinal: number])[] = [
  ['foo-1', 1],
  ['1-bar', -1],
];

/** From TestIsRunningAndReady: whether a Pod counts as healthy. */
export const readyCases = [
  { about: 'a Pod without a phase', phase: undefined, ready: false, healthy: false },
  {
    about: 'a running Pod without a Ready condition',
    phase: 'Running',
    ready: false,
    healthy: false,
  },
  { about: 'a running Pod that is ready', phase: 'Running', ready: true, healthy: true },
] as const;

/** From TestStatefulSetAvailability, where minReadySeconds is 3600. */
export const availabilityCases = [
  { about: 'ready for 120 minutes', readyForSeconds: 7200, available: true },
  { about: 'ready for 30 minutes', readyForSeconds: 1800, available: false },
] as const;

/** A scaling scenario. `ordinals` lists the Pods that should exist at the end. */
export interface ScaleCase {
  readonly test: string;
  readonly spec: { readonly replicas: number; readonly ordinals?: { readonly start: number } };
  /** The replica count to scale to after the set has settled. */
  readonly scaleTo?: number;
  /** The ordinals of Pods that are force-deleted along the way. */
  readonly lostOrdinals?: readonly number[];
  /** The terminal phase that the first Pod enters. */
  readonly terminalPhase?: 'Failed' | 'Succeeded';
  /** The request that the apiserver rejects: the second create or the first delete. */
  readonly rejectedVerb?: 'create' | 'delete';
  readonly ordinals: readonly number[];
}

/**
 * From TestStatefulSetControl and TestStatefulSetControlWithStartOrdinal. Each case runs with both
 * OrderedReady and Parallel.
 */
export const scaleCases: readonly ScaleCase[] = [
  { test: 'CreatesPods', spec: { replicas: 3 }, ordinals: [0, 1, 2] },
  { test: 'ScalesUp', spec: { replicas: 3 }, scaleTo: 4, ordinals: [0, 1, 2, 3] },
  { test: 'ScalesDown', spec: { replicas: 3 }, scaleTo: 0, ordinals: [] },
  {
    test: 'ReplacesPods',
    spec: { replicas: 5 },
    lostOrdinals: [0, 2, 4],
    ordinals: [0, 1, 2, 3, 4],
  },
  {
    test: 'RecreatesFailedPod',
    spec: { replicas: 3 },
    terminalPhase: 'Failed',
    ordinals: [0, 1, 2],
  },
  {
    test: 'RecreatesSucceededPod',
    spec: { replicas: 3 },
    terminalPhase: 'Succeeded',
    ordinals: [0, 1, 2],
  },
  {
    test: 'RecreatesFailedPodWithDeleteFailure',
    ...{
      spec: { replicas: 3 },
      terminalPhase: 'Failed',
      rejectedVerb: 'delete',
      ordinals: [0, 1, 2],
    },
  },
  {
    test: 'RecreatesSucceededPodWithDeleteFailure',
    ...{
      spec: { replicas: 3 },
      terminalPhase: 'Succeeded',
      rejectedVerb: 'delete',
      ordinals: [0, 1, 2],
    },
  },
  { test: 'CreatePodFailure', spec: { replicas: 3 }, rejectedVerb: 'create', ordinals: [0, 1, 2] },
  {
    test: 'TestStatefulSetControlScaleDownDeleteError',
    ...{ spec: { replicas: 3 }, scaleTo: 0, rejectedVerb: 'delete', ordinals: [] },
  },
  {
    test: 'CreatesPodsWithStartOrdinal',
    ...{ spec: { replicas: 3, ordinals: { start: 2 } }, ordinals: [2, 3, 4] },
  },
];

/** An image update, often combined with scaling. */
export interface UpdateCase {
  readonly test: string;
  readonly strategy?: Strategy;
  readonly from: number;
  readonly to: number;
  /** The expected images after the update, in ordinal order. */
  readonly images: string;
  /** An optional second step: restore the old image, or scale to zero and back up. */
  readonly next?: 'roll back' | 'restart';
  readonly finalImages?: string;
}

const onDelete: Strategy = { type: 'OnDelete' };
const partition: Strategy = { type: 'RollingUpdate', rollingUpdate: { partition: 2 } };
const [rollingUpdateTest, onDeleteTest, partitionTest, rollbackTest] = [
  'TestStatefulSetControlRollingUpdate',
  'TestStatefulSetControlOnDeleteUpdate',
  'TestStatefulSetControlRollingUpdateWithPartition',
  'TestStatefulSetControlRollback',
];
const [new3, new5] = ['new new new', 'new new new new new'];
const [old3, old5] = ['old old old', 'old old old old old'];

/** As upstream, each case runs with both OrderedReady and Parallel. */
export const updateCases: readonly UpdateCase[] = [
  { test: rollingUpdateTest, from: 3, to: 3, images: new3 },
  { test: rollingUpdateTest, from: 3, to: 5, images: new5 },
  { test: rollingUpdateTest, from: 5, to: 3, images: new3 },
  {
    test: onDeleteTest,
    strategy: onDelete,
    from: 3,
    to: 3,
    images: old3,
    next: 'restart',
    finalImages: new3,
  },
  {
    test: onDeleteTest,
    ...{ strategy: onDelete, from: 3, to: 5, images: 'old old old new new' },
    ...{ next: 'restart', finalImages: new5 },
  },
  {
    test: onDeleteTest,
    strategy: onDelete,
    from: 5,
    to: 3,
    images: old3,
    next: 'restart',
    finalImages: new3,
  },
  { test: partitionTest, strategy: partition, from: 3, to: 3, images: 'old old new' },
  { test: partitionTest, strategy: partition, from: 3, to: 5, images: 'old old new new new' },
  { test: rollbackTest, from: 3, to: 3, images: new3, next: 'roll back', finalImages: old3 },
  { test: rollbackTest, from: 3, to: 5, images: new5, next: 'roll back', finalImages: old5 },
  { test: rollbackTest, from: 5, to: 3, images: new3, next: 'roll back', finalImages: old3 },
];

/** From TestParallelScale: scaling that must create or delete all its Pods in one plan. */
export const parallelCases: readonly (readonly [from: number, to: number])[] = [
  [3, 30],
  [10, 1],
  [501, 0],
  [0, 1000],
];

/**
 * The expected plan for Pods that have been ready for `readyForSeconds`, when minReadySeconds is
 * 30.
 */
export interface MinReadyCase {
  readonly test: string;
  readonly spec: Partial<NonNullable<StatefulSet['spec']>>;
  readonly pods: number;
  readonly readyForSeconds: number;
  readonly plan: Plan;
}

const emptyPlan: Plan = { create: [], delete: [] };
const minReadySeconds = 30;

export const minReadyCases: readonly MinReadyCase[] = [
  {
    test: 'TestStatefulSetRollingUpdateRespectsMinReadySeconds',
    ...{ spec: { replicas: 2, minReadySeconds }, pods: 2, readyForSeconds: 10, plan: emptyPlan },
  },
  {
    test: 'TestStatefulSetRollingUpdateRespectsMinReadySeconds',
    ...{ spec: { replicas: 2, minReadySeconds }, pods: 2, readyForSeconds: 60 },
    plan: { create: [], delete: [1] },
  },
  {
    test: 'TestStatefulSetScaleDownRespectsMinReadySeconds',
    ...{ spec: { replicas: 1, minReadySeconds }, pods: 3, readyForSeconds: 10, plan: emptyPlan },
  },
  {
    test: 'TestStatefulSetPartitionRollingUpdateWithMinReadySeconds',
    spec: { replicas: 4, minReadySeconds, updateStrategy: partition },
    ...{ pods: 4, readyForSeconds: 10, plan: emptyPlan },
  },
];
