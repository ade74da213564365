import type { Container, Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, attachTrace } from '#suite';
import { FakeRuntime } from '../fake-runtime.ts';

/**
 * Builds a Pod with these init and regular containers. Names that start with `side` become
 * sidecars.
 */
function buildPod(inits: readonly string[], mains: readonly string[]): Pod {
  const buildContainer = (name: string): Container => ({
    name,
    image: `${name}:1`,
    ...(name.startsWith('side') && { restartPolicy: 'Always' }),
  });
  return {
    spec: { initContainers: inits.map(buildContainer), containers: mains.map(buildContainer) },
  };
}

/** Runs one iteration of the kubelet's sync loop. */
function sync(runtime: FakeRuntime): void {
  runtime.applyActions(computePodActions(runtime.pod, runtime.status, runtime.results));
}

const eventKinds = [
  'exits',
  'is lost',
  'hangs',
  'is changed',
  'reboots',
  'is looked after',
] as const;

/**
 * An event on the node. `which` selects the container, if the event affects one, and
 * `is looked after` runs a sync.
 */
interface NodeEvent {
  readonly what: (typeof eventKinds)[number];
  readonly which: number;
}

function applyEvent(runtime: FakeRuntime, { what, which }: NodeEvent): void {
  const { initContainers = [], containers } = runtime.pod.spec!;
  const all = [...initContainers, ...containers];
  const container = all[which % all.length]!;
  if (what === 'exits') runtime.exit(container.name, which % 2);
  if (what === 'is lost') runtime.loseTrackOf(container.name);
  if (what === 'hangs') runtime.hang(container.name);
  if (what === 'is changed') runtime.changeImage(container);
  if (what === 'reboots') runtime.reboot();
  if (what === 'is looked after') sync(runtime);
}

/** A randomly generated Pod and the events that happen to it. */
interface Lifecycle {
  readonly inits: readonly string[];
  readonly mains: readonly string[];
  /** The events on the node, in order. */
  readonly happenings: readonly NodeEvent[];
  /** The trace of the run, which is printed if the test fails. */
  story: readonly string[];
}

const anyLifecycle: fc.Arbitrary<Lifecycle> = fc
  .record({
    inits: fc.subarray(['one', 'side', 'two', 'sidekick']),
    mains: fc.subarray(['app', 'log'], { minLength: 1 }),
    happenings: fc.array(
      fc.record({ what: fc.constantFrom(...eventKinds, 'is looked after'), which: fc.nat(7) }),
      { maxLength: 12 },
    ),
  })
  .map((plan) => {
    const lifecycle: Lifecycle = { ...plan, story: [] };
    return Object.assign(lifecycle, { [fc.toStringMethod]: () => lifecycle.story.join('\n') });
  });

const expectedTrace = [
  'The kubelet kills the Pod, creates sandbox 0, starts copy.',
  'The kubelet does nothing.',
  'copy exits with 0.',
  'The kubelet starts side.',
  'The kubelet starts app.',
  'The kubelet does nothing.',
  'app exits with 1.',
  'The kubelet starts app.',
  'The kubelet does nothing.',
  'Someone changes the image of app.',
  'The kubelet kills app-4 (SpecChanged), starts app.',
  'The node reboots.',
  'The kubelet kills the Pod, creates sandbox 1, starts copy.',
];

/**
 * Runs the kubelet's sync loop against a fake container runtime, through whole Pod lifecycles. Each
 * sync applies the actions from the learner's `computePodActions`. One test compares a fixed
 * lifecycle with `expectedTrace`. The other applies random events, then expects all containers and
 * sidecars to be running within eight syncs.
 */
export function testLifecycles(): void {
  it('takes a Pod through a start, a crash, a new image and a reboot (rules 1 to 16)', () => {
    const runtime = new FakeRuntime(buildPod(['copy', 'side'], ['app']));
    attachTrace(() => runtime.trace);
    sync(runtime);
    sync(runtime);
    runtime.exit('copy', 0);
    for (let i = 0; i < 3; i += 1) sync(runtime);
    runtime.exit('app', 1);
    sync(runtime);
    sync(runtime);
    runtime.changeImage(runtime.pod.spec!.containers[0]!);
    sync(runtime);
    runtime.reboot();
    sync(runtime);
    const firstMismatch = runtime.trace.findIndex((line, i) => line !== expectedTrace[i]);
    if (firstMismatch >= 0) {
      attachCalls(() => runtime.trace.slice(0, firstMismatch + 1));
      const message =
        'The Pod has the init container `copy`, the sidecar `side` and the container `app`. The kubelet carries out your actions. Compared: the last of the events below';
      expect(runtime.trace[firstMismatch], message).toBe(expectedTrace[firstMismatch]);
    }
    expect(runtime.trace, "Compared: the events in the Pod's life").toEqual(expectedTrace);
  });

  it('converges on the desired state after any sequence of events (rules 1 to 16)', async () => {
    await fc.assert(
      fc.property(anyLifecycle, (lifecycle) => {
        const { inits, mains, happenings: events } = lifecycle;
        const runtime = new FakeRuntime(buildPod(inits, mains));
        lifecycle.story = runtime.trace;
        for (const event of events) applyEvent(runtime, event);
        const isIdle = () => runtime.trace.at(-1) === 'The kubelet does nothing.';
        for (let i = 0; i < 8 && !(i > 0 && isIdle()); i += 1) {
          sync(runtime);
          for (const name of inits) if (!name.startsWith('side')) runtime.exit(name, 0);
        }
        const longRunning = [...inits.filter((name) => name.startsWith('side')), ...mains];
        const states = longRunning.map((name) => `${name} ${runtime.describeState(name)}`);
        const note = `The Pod's init containers are [${inits.join(', ')}], and its containers are [${mains.join(', ')}]. The kubelet carries out your actions.`;
        expect(
          runtime.problems,
          `${note} Compared: the invalid starts among those actions`,
        ).toEqual([]);
        expect(states, `${note} Compared: the final state of each container and sidecar`).toEqual(
          longRunning.map((name) => `${name} Running`),
        );
        expect(
          runtime.trace.at(-1),
          `${note} It must settle within 8 syncs. Compared: the last event`,
        ).toBe('The kubelet does nothing.');
      }),
      { numRuns: 30 },
    );
  });
}
