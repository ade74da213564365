import { formatTime } from 'course/kit';
import fc from 'fast-check';
import { oneOf } from '#lifelike';
import type { Facts, Round } from './model.ts';
import { podWith, start, terminated, withNeighbours } from './pods.ts';

/** What happens to a container before a round. */
type Event =
  | 'answers'
  | 'fails'
  | 'breaks'
  | 'starts up'
  | 'crashes'
  | 'is replaced'
  | 'is deleted'
  | 'ends'
  | 'runs for a month';

const event = fc.oneof(
  { weight: 8, arbitrary: fc.constant<Event>('answers') },
  { weight: 8, arbitrary: fc.constant<Event>('fails') },
  ...(['breaks', 'starts up', 'crashes', 'is replaced'] as const).map((arbitrary) => ({
    weight: 2,
    arbitrary: fc.constant<Event>(arbitrary),
  })),
  ...(['is deleted', 'ends', 'runs for a month'] as const).map((arbitrary) => ({
    weight: 1,
    arbitrary: fc.constant<Event>(arbitrary),
  })),
);

/** A worker and the life of its container. */
export interface Life extends Facts {
  readonly events: readonly Event[];
  readonly never: boolean;
  readonly isSidecar: boolean;
  readonly rounds: readonly Round[];
}

export const life: fc.Arbitrary<Life> = fc
  .record({
    type: fc.constantFrom('startup', 'liveness', 'readiness'),
    success: fc.integer({ min: 1, max: 3 }),
    failure: fc.integer({ min: 1, max: 3 }),
    delay: fc.constantFrom(0, 0, 15),
    never: fc.boolean(),
    isSidecar: oneOf([false, false, true]),
    events: fc.array(event, { minLength: 1, maxLength: 14 }),
  })
  .map(lifeOf);

/** The rounds of this life. It is told in words where a test fails. */
export function lifeOf(facts: Omit<Life, 'rounds'>): Life {
  return Object.assign(
    { ...facts, rounds: roundsOf(facts) },
    { [fc.toStringMethod]: () => told(facts) },
  );
}

export function told(facts: Omit<Life, 'rounds'>): string {
  const { type, success, failure, delay, never, isSidecar, events } = facts;
  const policy = never ? ', restartPolicy Never' : '';
  return `a ${type} worker (successThreshold ${success}, failureThreshold ${failure}, initialDelaySeconds ${delay}${policy}) whose ${isSidecar ? 'sidecar' : 'container'}, initially not started, goes through these events: ${events.join(', ')}`;
}

/** A round every ten seconds. */
function roundsOf({ events, never, isSidecar }: Omit<Life, 'rounds'>): Round[] {
  let [lives, started, deleted, ended, born, now] = [1, false, false, false, start, start];
  return events.map((what, i) => {
    if (i > 0) now += what === 'runs for a month' ? 30 * 86_400_000 : 10_000;
    if (what === 'is replaced') [lives, started, born] = [lives + 1, false, now];
    if (what === 'starts up') started = true;
    if (what === 'is deleted') deleted = true;
    if (what === 'ends') ended = true;
    const pod = podWith({
      id: `containerd://${'4f1a'.repeat(15)}${lives}`,
      state: what === 'crashes' ? terminated : { running: { startedAt: formatTime(born) } },
      started,
      ...(ended && { phase: 'Failed' }),
      ...(never && { restartPolicy: 'Never' }),
      deleted,
    });
    return {
      pod: withNeighbours(pod, isSidecar),
      status: pod.status!.containerStatuses![0]!,
      now,
      answer: what === 'breaks' ? null : what === 'fails' ? 'failure' : 'success',
    };
  });
}
