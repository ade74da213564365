import type { Probe, ProbeResult } from 'course/kit';
import { type PodOptions, type ProbeKind, terminated, waiting } from './pods.ts';

/** A case's source in the Kubernetes repository: the file, the test, and our own description. */
export type Origin = readonly [file: string, test: string, description: string];

const workerTestFile = 'pkg/kubelet/prober/worker_test.go';
const managerTestFile = 'pkg/kubelet/prober/prober_manager_test.go';
const httpTestFile = 'pkg/probe/http/http_test.go';

/** A single tick of a new worker. `podOptions` is null for a Pod without a status. */
export interface RoundCase {
  readonly origin: Origin;
  readonly type: ProbeKind;
  readonly probe?: Probe;
  readonly podOptions: PodOptions | null;
  readonly keepGoing: boolean;
  /** Undefined if no result is recorded. */
  readonly result?: ProbeResult;
}

const doProbeOrigin = (description: string): Origin => [workerTestFile, 'TestDoProbe', description];
const probedOnceStarted: ProbeKind[] = ['liveness', 'readiness'];

/**
 * Upstream runs this table for all three probe types. `started` is set to the value that lets each
 * type probe.
 */
export const roundCases: readonly RoundCase[] = (
  ['liveness', 'readiness', 'startup'] as const
).flatMap((type): RoundCase[] => {
  const started = probedOnceStarted.includes(type);
  return [
    { origin: doProbeOrigin('no status'), type, podOptions: null, keepGoing: true },
    {
      origin: doProbeOrigin('the Pod has failed'),
      type,
      podOptions: { started, phase: 'Failed' },
      keepGoing: false,
    },
    {
      origin: doProbeOrigin('no container status'),
      type,
      podOptions: { started, id: '' },
      keepGoing: true,
    },
    {
      ...{
        origin: doProbeOrigin('the container is waiting'),
        type,
        keepGoing: true,
        result: 'failure',
      },
      podOptions: { started, state: waiting, restartPolicy: 'Never' },
    },
    {
      ...{
        origin: doProbeOrigin('the container has terminated, Never'),
        type,
        keepGoing: false,
        result: 'failure',
      },
      podOptions: { started, state: terminated, restartPolicy: 'Never' },
    },
    {
      origin: doProbeOrigin('a success'),
      type,
      podOptions: { started },
      keepGoing: true,
      result: 'success',
    },
    {
      ...{
        origin: doProbeOrigin('the initial delay is over'),
        type,
        keepGoing: true,
        result: 'success',
      },
      ...{ probe: { initialDelaySeconds: 100 }, podOptions: { started } },
    },
    {
      ...{ origin: doProbeOrigin('the Pod is deleted'), type, keepGoing: type === 'readiness' },
      ...{ podOptions: { started, deleted: true }, result: 'success' },
    },
  ];
});

/**
 * A sequence of ticks. Each has the probe's answer (`crash` means that it panics), the expected
 * result and optionally a container ID.
 */
export interface SequenceCase {
  readonly origin: Origin;
  readonly type: ProbeKind;
  readonly probe: Probe;
  readonly rounds: readonly (readonly [
    answer: 'success' | 'failure' | 'crash',
    ProbeResult,
    id?: string,
  ])[];
}

const [S, F] = ['success', 'failure'] as const;
const twice = <T>(items: readonly T[]): T[] => [...items, ...items];

export const sequenceCases: readonly SequenceCase[] = [
  {
    origin: [workerTestFile, 'TestFailureThreshold', 'three failures after successes, twice'],
    ...{ type: 'readiness', probe: { successThreshold: 1, failureThreshold: 3 } },
    rounds: twice([
      [S, S],
      [S, S],
      [S, S],
      [F, S],
      [F, S],
      [F, F],
      [F, F],
      [F, F],
    ]),
  },
  {
    origin: [workerTestFile, 'TestSuccessThreshold', 'three successes after a failure, twice'],
    ...{ type: 'readiness', probe: { successThreshold: 3, failureThreshold: 1 } },
    rounds: twice([
      [S, F],
      [S, F],
      [S, S],
      [S, S],
      [S, S],
      [F, F],
    ]),
  },
  {
    origin: [workerTestFile, 'TestStartupProbeSuccessThreshold', 'one success is enough'],
    ...{ type: 'startup', probe: { successThreshold: 1, failureThreshold: 3 } },
    rounds: [[S, S]],
  },
  {
    origin: [workerTestFile, 'TestStartupProbeFailureThreshold', 'the third failure'],
    ...{ type: 'startup', probe: { successThreshold: 1, failureThreshold: 3 } },
    rounds: [
      [F, 'unknown'],
      [F, 'unknown'],
      [F, F],
      [S, F],
    ],
  },
  {
    origin: [workerTestFile, 'TestHandleCrash', 'a probe that crashes changes nothing'],
    ...{ type: 'readiness', probe: {} },
    rounds: [
      [S, S],
      ['crash', S],
    ],
  },
  {
    origin: [
      workerTestFile,
      'TestOnHoldOnLivenessOrStartupCheckFailure',
      'liveness on hold until the next container',
    ],
    ...{ type: 'liveness', probe: { successThreshold: 1, failureThreshold: 1 } },
    rounds: [
      [F, F, 'a'],
      [S, F, 'a'],
      [S, S, 'b'],
    ],
  },
  {
    origin: [
      workerTestFile,
      'TestOnHoldOnLivenessOrStartupCheckFailure',
      'startup on hold until the next container',
    ],
    ...{ type: 'startup', probe: { successThreshold: 1, failureThreshold: 1 } },
    rounds: [
      [F, F, 'a'],
      [S, F, 'a'],
      [S, S, 'b'],
    ],
  },
  {
    origin: [workerTestFile, 'TestResultRunOnLivenessCheckFailure', 'a hold resets the streak'],
    ...{ type: 'liveness', probe: { successThreshold: 1, failureThreshold: 3 } },
    rounds: [
      [S, S],
      [F, S],
      [F, S],
      [F, F],
      [F, S, 'b'],
      [F, S, 'b'],
      [F, F, 'b'],
    ],
  },
  {
    origin: [workerTestFile, 'TestResultRunOnStartupCheckFailure', 'a hold resets the streak'],
    ...{ type: 'startup', probe: { successThreshold: 1, failureThreshold: 3 } },
    rounds: [
      [F, 'unknown'],
      [F, 'unknown'],
      [F, F],
      [F, 'unknown', 'b'],
      [F, 'unknown', 'b'],
      [F, F, 'b'],
    ],
  },
];

/** The `started` and `ready` flags expected for a set of probe results. */
export interface StatusCase {
  readonly origin: Origin;
  readonly probes: readonly ProbeKind[];
  readonly isRunning: boolean;
  readonly results: Partial<Record<ProbeKind, ProbeResult>>;
  readonly started: boolean;
  readonly ready: boolean;
}

const updateStatusOrigin = (description: string): Origin => [
  managerTestFile,
  'TestUpdatePodStatus',
  description,
];
export const statusCases: readonly StatusCase[] = [
  {
    ...{ origin: updateStatusOrigin('no probe'), probes: [], isRunning: true, results: {} },
    ...{ started: true, ready: true },
  },
  {
    ...{
      origin: updateStatusOrigin('readiness succeeded'),
      probes: ['readiness'],
      isRunning: true,
    },
    ...{ results: { readiness: S }, started: true, ready: true },
  },
  {
    ...{ origin: updateStatusOrigin('readiness failed'), probes: ['readiness'], isRunning: true },
    ...{ results: { readiness: F }, started: true, ready: false },
  },
  {
    ...{
      origin: updateStatusOrigin('not asked yet'),
      probes: ['readiness'],
      isRunning: true,
      results: {},
    },
    ...{ started: true, ready: false },
  },
  {
    ...{
      origin: updateStatusOrigin('not running, ready before'),
      probes: ['readiness'],
      isRunning: false,
    },
    ...{ results: { readiness: S }, started: false, ready: false },
  },
  {
    ...{ origin: updateStatusOrigin('startup succeeded'), probes: ['startup'], isRunning: true },
    ...{ results: { startup: S }, started: true, ready: true },
  },
  {
    ...{
      origin: updateStatusOrigin('startup not decided'),
      probes: ['startup'],
      isRunning: true,
      results: {},
    },
    ...{ started: false, ready: false },
  },
];

/** HTTP status codes and the probe result for each. */
export const httpCases: readonly {
  origin: Origin;
  status: number;
  answer: 'success' | 'failure';
}[] = [
  { origin: [httpTestFile, 'TestHTTPProbeChecker', '200 with a body'], status: 200, answer: S },
  {
    origin: [httpTestFile, 'TestHTTPProbeChecker', 'a permanent redirect'],
    status: 301,
    answer: S,
  },
  {
    origin: [httpTestFile, 'TestHTTPProbeChecker', 'an error after a redirect'],
    status: 500,
    answer: F,
  },
];
