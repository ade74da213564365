import { expect, it } from 'vitest';
import type { Container, Pod } from '../kubernetes.ts';
import { hashContainer } from './container-hash.ts';
import { CrashLoopBackOff } from './crash-loop-back-off.ts';
import type { RuntimePodStatus } from './runtime.ts';

const second = 1000;
const minute = 60 * second;
const app: Container = { name: 'app', image: 'app:1' };
const log: Container = { name: 'log', image: 'log:1' };
const web: Pod = { metadata: { uid: 'web' }, spec: { containers: [app, log] } };
const shop: Pod = { metadata: { uid: 'shop' }, spec: { containers: [app, log] } };

/** Returns the runtime status of a container that exited at these times, newest first. */
function exited(container: Container, ...times: readonly number[]): RuntimePodStatus {
  const containers = times.map((finishedAt) => ({
    id: `${container.name}-${finishedAt}`,
    name: container.name,
    state: 'Exited' as const,
    createdAt: 0,
    finishedAt,
    exitCode: 0,
    reason: '',
    restartCount: 0,
    specHash: hashContainer(container),
  }));
  return { sandboxes: [], containers };
}

/** A call to `tryStart` at time `at`, and the expected wait in seconds. */
interface Attempt {
  readonly at: number;
  /** When the container exited. Defaults to `at`. */
  readonly end?: number;
  readonly pod?: Pod;
  readonly container?: Container;
  /** The container that exited, if it had a different image. `null` if it never ran. */
  readonly ran?: Container | null;
  readonly wait: number;
}

/**
 * Makes the calls on a new CrashLoopBackOff. Compares the results as sentences, for a readable
 * diff.
 */
function expectWaits(attempts: readonly Attempt[]): void {
  const backOff = new CrashLoopBackOff();
  const actualWaits = attempts.map(
    ({ at, end = at, pod = web, container = app, ran = container }) => {
      const status = ran ? exited(ran, end) : exited(container);
      return backOff.tryStart(pod, container, status, at) / second;
    },
  );
  const formatAttempt = (attempt: Attempt, wait: number) => {
    const { at, end = at, pod = web, container = app, ran = container } = attempt;
    const resourcesText = container.resources ? ' with more cpu' : '';
    const subject = `${container.image}${resourcesText} of ${pod.metadata!.uid}`;
    const exitText = ran === container ? ' exited' : `, after ${ran?.image} exited`;
    const calledAt = at === end ? '' : `, called at ${at / second} s`;
    const when = ran ? `${exitText} at ${end / second} s${calledAt}` : ' has never run';
    return `${subject}${when}: ${wait === 0 ? 'start' : `wait ${wait} s`}`;
  };
  expect(attempts.map((attempt, i) => formatAttempt(attempt, actualWaits[i]!))).toEqual(
    attempts.map((attempt) => formatAttempt(attempt, attempt.wait)),
  );
}

it('doesn’t delay the first start or the first restart', () => {
  const backOff = new CrashLoopBackOff();
  const emptyStatus: RuntimePodStatus = { sandboxes: [], containers: [] };
  expect(backOff.tryStart(web, app, emptyStatus, 0), 'It has never run').toBe(0);
  expect(backOff.tryStart(web, app, emptyStatus, second), 'Creating it failed').toBe(0);
  expect(backOff.tryStart(web, app, exited(app, minute), minute), 'It has exited').toBe(0);
});

it('doubles the delay after each exit, up to five minutes', () => {
  let end = 0;
  const attempts = [10, 20, 40, 80, 160, 300, 300].flatMap((wait): Attempt[] => {
    // The container runs for one second.
    end += second;
    const crash = { at: end, wait };
    const start = { at: end + wait * second, end, wait: 0 };
    end = start.at;
    return [crash, start];
  });
  expectWaits([{ at: 0, ran: null, wait: 0 }, { at: 0, wait: 0 }, ...attempts]);
});

it('counts a start attempt even if the container never ran', () => {
  expectWaits([
    { at: 0, wait: 0 },
    { at: 4 * second, end: 0, wait: 6 },
    { at: 10 * second, end: 0, wait: 0 },
    { at: 10 * second, end: 0, wait: 10 },
  ]);
});

it('measures the delay from the exit, and doesn’t extend it when polled', () => {
  expectWaits([
    { at: 0, wait: 0 },
    { at: minute, wait: 10 },
    { at: minute + 3 * second, end: minute, wait: 7 },
    { at: minute + 10 * second - 1, end: minute, wait: 0.001 },
    { at: minute + 10 * second, end: minute, wait: 0 },
  ]);
});

it('uses the container’s latest exit, ignoring newer entries in the status', () => {
  const backOff = new CrashLoopBackOff();
  backOff.tryStart(web, app, exited(app, minute), minute);
  const { sandboxes, containers } = exited(app, 2 * minute, minute);
  const lost = { ...containers[0]!, id: 'app-lost', state: 'Unknown' as const, finishedAt: 0 };
  const other = exited(log, 3 * minute).containers[0]!;
  const status = { sandboxes, containers: [other, lost, ...containers] };
  expect(backOff.tryStart(web, app, status, 2 * minute + second)).toBe(9 * second);
});

it('resets the backoff after more than ten minutes without an exit', () => {
  const restarts: Attempt[] = [
    { at: 0, wait: 0 },
    { at: second, wait: 10 },
    { at: 11 * second, end: second, wait: 0 },
  ];
  const last = 11 * second;
  const healthy = last + 10 * minute + second;
  expectWaits([...restarts, { at: healthy, wait: 0 }, { at: healthy + second, wait: 10 }]);
  expectWaits([...restarts, { at: last + 10 * minute, wait: 20 }]);
  // The container ran for only a second, so a late call doesn't reset the backoff.
  const late = last + 11 * minute;
  expectWaits([
    ...restarts,
    { at: late, end: last + second, wait: 0 },
    { at: late + second, wait: 40 },
  ]);
});

it('keeps a separate backoff for each container of each Pod', () => {
  expectWaits([
    { at: 0, wait: 0 },
    { at: second, wait: 10 },
    { at: second, container: log, wait: 0 },
    { at: second, pod: shop, wait: 0 },
    { at: second, wait: 10 },
  ]);
});

it('resets the backoff when the image changes, but not when resources do', () => {
  const larger = { ...app, resources: { limits: { cpu: '2' } } };
  const newImage = { ...app, image: 'app:2' };
  expectWaits([
    { at: 0, wait: 0 },
    { at: second, wait: 10 },
    { at: second, container: larger, wait: 10 },
    { at: second, container: newImage, ran: app, wait: 0 },
    // The new image has used up its immediate restart.
    { at: 2 * second, container: newImage, wait: 10 },
  ]);
});
