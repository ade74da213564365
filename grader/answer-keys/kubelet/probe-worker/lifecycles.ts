import { formatTime } from 'course/kit';
import * as fc from 'fast-check';
import { oneOf } from '#lifelike';
import type { TickInput, WorkerConfig } from './model.ts';
import { podWith, start, terminated, withOtherContainers } from './pods.ts';

/**
 * What happens before a tick. `answers` is a successful probe, `fails` a failed one, and `breaks` a
 * probe that throws. `is deleted` and `ends` apply to the Pod.
 */
type LifecycleEvent =
  | 'answers'
  | 'fails'
  | 'breaks'
  | 'starts up'
  | 'crashes'
  | 'is replaced'
  | 'is deleted'
  | 'ends'
  | 'runs for a month';

const anyEvent = fc.oneof(
  { weight: 8, arbitrary: fc.constant<LifecycleEvent>('answers') },
  { weight: 8, arbitrary: fc.constant<LifecycleEvent>('fails') },
  ...(['breaks', 'starts up', 'crashes', 'is replaced'] as const).map((arbitrary) => ({
    weight: 2,
    arbitrary: fc.constant<LifecycleEvent>(arbitrary),
  })),
  ...(['is deleted', 'ends', 'runs for a month'] as const).map((arbitrary) => ({
    weight: 1,
    arbitrary: fc.constant<LifecycleEvent>(arbitrary),
  })),
);

/** A worker's configuration and the events in its container's lifecycle. */
export interface Lifecycle extends WorkerConfig {
  readonly events: readonly LifecycleEvent[];
  /** Whether the Pod's restartPolicy is Never. */
  readonly never: boolean;
  readonly isSidecar: boolean;
  readonly rounds: readonly TickInput[];
}

export const anyLifecycle: fc.Arbitrary<Lifecycle> = fc
  .record({
    type: fc.constantFrom('startup', 'liveness', 'readiness'),
    success: fc.integer({ min: 1, max: 3 }),
    failure: fc.integer({ min: 1, max: 3 }),
    delay: fc.constantFrom(0, 0, 15),
    never: fc.boolean(),
    isSidecar: oneOf([false, false, true]),
    events: fc.array(anyEvent, { minLength: 1, maxLength: 14 }),
  })
  .map(createLifecycle);

/** Adds the rounds to a lifecycle, along with a description that fast-check prints on failure. */
export function createLifecycle(spec: Omit<Lifecycle, 'rounds'>): Lifecycle {
  return Object.assign(
    { ...spec, rounds: createRounds(spec) },
    { [fc.toStringMethod]: () => describeLifecycle(spec) },
  );
}

const eventDescriptions: Record<LifecycleEvent, string> = {
  answers: 'ask would succeed',
  fails: 'ask would fail',
  breaks: 'ask would throw',
  'starts up': 'started becomes true, and ask would succeed',
  crashes: 'the container is terminated, for this tick only',
  'is replaced': 'a new container appears (started: false), and ask would succeed',
  'is deleted': 'the Pod gets a deletionTimestamp, and ask would succeed',
  ends: "the Pod's phase becomes Failed",
  'runs for a month': 'a month has passed, and ask would succeed',
};

/** Describes what happens on one tick, counted from 0. */
export function describeTick({ events }: Pick<Lifecycle, 'events'>, index: number): string {
  return `On tick ${index + 1}, ${eventDescriptions[events[index]!]}.`;
}

export function describeLifecycle(spec: Omit<Lifecycle, 'rounds'>): string {
  const { type, success, failure, delay, never, isSidecar, events } = spec;
  const policy = never ? ', restartPolicy Never' : '';
  return [
    `A ${type} worker: successThreshold ${success}, failureThreshold ${failure}, initialDelaySeconds ${delay}${policy}`,
    `It ticks every 10 s, and its ${isSidecar ? 'sidecar' : 'container'} begins with started: false.`,
    ...events.map((_, i) => describeTick(spec, i)),
  ].join('\n  ');
}

/** Converts the events to rounds, normally ten seconds apart. */
function createRounds({ events, never, isSidecar }: Omit<Lifecycle, 'rounds'>): TickInput[] {
  let [instance, started, deleted, ended, startedAtMs, now] = [
    1,
    false,
    false,
    false,
    start,
    start,
  ];
  return events.map((event, i) => {
    if (i > 0) now += event === 'runs for a month' ? 30 * 86_400_000 : 10_000;
    if (event === 'is replaced') [instance, started, startedAtMs] = [instance + 1, false, now];
    if (event === 'starts up') started = true;
    if (event === 'is deleted') deleted = true;
    if (event === 'ends') ended = true;
    const pod = podWith({
      id: `containerd://${'4f1a'.repeat(15)}${instance}`,
      state: event === 'crashes' ? terminated : { running: { startedAt: formatTime(startedAtMs) } },
      started,
      ...(ended && { phase: 'Failed' }),
      ...(never && { restartPolicy: 'Never' }),
      deleted,
    });
    return {
      pod: withOtherContainers(pod, isSidecar),
      status: pod.status!.containerStatuses![0]!,
      now,
      answer: event === 'breaks' ? null : event === 'fails' ? 'failure' : 'success',
    };
  });
}
