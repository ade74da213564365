import type { Container, Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachTrace } from '#suite';
import { FakeRuntime } from '../fake-runtime.ts';

/** Containers of these names; those that begin with `side` are sidecars. */
function podWith(inits: readonly string[], mains: readonly string[]): Pod {
  const named = (name: string): Container => ({
    name,
    image: `${name}:1`,
    ...(name.startsWith('side') && { restartPolicy: 'Always' }),
  });
  return { spec: { initContainers: inits.map(named), containers: mains.map(named) } };
}

/** One round of the kubelet. */
function sync(runtime: FakeRuntime): void {
  runtime.applyActions(computePodActions(runtime.pod, runtime.status, runtime.results));
}

const happenings = [
  'exits',
  'is lost',
  'hangs',
  'is changed',
  'reboots',
  'is looked after',
] as const;

/** Something happens to the node, to the container with this number where it is about one. */
interface Happening {
  readonly what: (typeof happenings)[number];
  readonly which: number;
}

function happen(runtime: FakeRuntime, { what, which }: Happening): void {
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

interface Life {
  readonly inits: readonly string[];
  readonly mains: readonly string[];
  readonly happenings: readonly Happening[];
  /** What came of it, in sentences, once it has been lived. A failure is told by them. */
  story: readonly string[];
}

const life: fc.Arbitrary<Life> = fc
  .record({
    inits: fc.subarray(['one', 'side', 'two', 'sidekick']),
    mains: fc.subarray(['app', 'log'], { minLength: 1 }),
    happenings: fc.array(
      fc.record({ what: fc.constantFrom(...happenings, 'is looked after'), which: fc.nat(7) }),
      { maxLength: 12 },
    ),
  })
  .map((plan) => {
    const lived: Life = { ...plan, story: [] };
    return Object.assign(lived, { [fc.toStringMethod]: () => lived.story.join('\n') });
  });

const longLife = [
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

/** The kubelet compares and acts, again and again. */
export function testLives(): void {
  it('takes a Pod through a start, a crash, a new image and a reboot (rules 1 to 16)', () => {
    const runtime = new FakeRuntime(podWith(['copy', 'side'], ['app']));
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
    const wrong = runtime.trace.findIndex((sentence, i) => sentence !== longLife[i]);
    const before = runtime.trace[wrong - 1] ?? 'A new Pod.';
    expect(runtime.trace, `The previous event: ${before}`).toEqual(longLife);
  });

  it('converges on the desired state after any sequence of events (rules 1 to 16)', () => {
    fc.assert(
      fc.property(life, (lived) => {
        const { inits, mains, happenings: list } = lived;
        const runtime = new FakeRuntime(podWith(inits, mains));
        lived.story = runtime.trace;
        for (const happening of list) happen(runtime, happening);
        const isAtRest = () => runtime.trace.at(-1) === 'The kubelet does nothing.';
        for (let i = 0; i < 8 && !(i > 0 && isAtRest()); i += 1) {
          sync(runtime);
          for (const name of inits) if (!name.startsWith('side')) runtime.exit(name, 0);
        }
        const wanted = [...inits.filter((name) => name.startsWith('side')), ...mains];
        const states = wanted.map((name) => `${name} ${runtime.describeState(name)}`);
        expect(runtime.problems, 'Things that must never happen').toEqual([]);
        expect(states, 'The final state').toEqual(wanted.map((name) => `${name} Running`));
        expect(isAtRest(), 'The kubelet eventually has nothing left to do').toBe(true);
      }),
      { numRuns: 30 },
    );
  });
}
