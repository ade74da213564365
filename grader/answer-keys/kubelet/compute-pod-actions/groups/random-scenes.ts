import fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { oneOf } from '#lifelike';
import { computePodActions as reference } from '#reference/kubelet/compute-pod-actions';
import { expectActions } from '../expect-actions.ts';
import { allRuns, buildArguments, type Runs, type Sandbox, type Scene } from '../pods.ts';

const runs: fc.Arbitrary<Runs> = fc.oneof(
  { weight: 2, arbitrary: fc.constant(null) },
  { weight: 6, arbitrary: oneOf(allRuns) },
  { weight: 2, arbitrary: fc.array(oneOf(allRuns), { minLength: 2, maxLength: 3 }) },
);

/** Some of these containers, each with its runs. */
function containers(names: readonly string[], minLength: number): fc.Arbitrary<Scene['main'] & {}> {
  return fc
    .subarray([...names], { minLength })
    .chain((some) => fc.record(Object.fromEntries(some.map((name) => [name, runs]))));
}

const sandboxes = oneOf<readonly Sandbox[]>([
  ...([['ready'], ['ready'], ['ready', 'not ready'], ['ready'], ['not ready'], []] as const),
  ...([['ready', 'ready'], ['ready, no ip']] as const),
]);
const scene: fc.Arbitrary<Scene> = fc.record({
  policy: oneOf([undefined, 'Always', 'OnFailure', 'Never'] as const),
  sandboxes,
  removed: oneOf([0, 0, 9]),
  init: containers(['one', 'side', 'on', 'sidekick', 'side3'], 0),
  main: containers(['app', 'app2', 'ap'], 1),
});

/** Where a run can be in a Pod, by the rules that decide there. */
const places: Readonly<Record<string, (run: Runs) => Scene>> = {
  'the only container (rules 1 to 7)': (app) => ({ main: { app } }),
  'a container whose sandbox is lost (rules 9, 10)': (app) => ({
    sandboxes: ['not ready'],
    main: { app },
  }),
  'a container whose init container has no run (rules 11, 12)': (app) => ({
    init: { one: null },
    main: { log: null, app },
  }),
  'an init container (rules 12 to 14)': (one) => ({
    init: { side: null, one },
    main: { app: null },
  }),
  'a sidecar whose turn is next (rule 15)': (side) => ({
    init: { side, two: null },
    main: { app: null },
  }),
  'a sidecar whose main container has exited (rules 15, 16)': (side) => ({
    init: { side, two: 'exited 0' },
    main: { app: 'exited 1' },
  }),
};

function expectAsReference(scenes: readonly Scene[]): void {
  expectActions(scenes.map((one) => [one, reference(...buildArguments(one))]));
}

/** Finds what the cases of the other tests have missed. */
export function testRandomScenes(): void {
  for (const [place, sceneWith] of Object.entries(places))
    it(`handles every state of ${place}`, () => {
      const policies = ['OnFailure', 'Never'] as const;
      expectAsReference(
        policies.flatMap((policy) => allRuns.map((run) => ({ ...sceneWith(run), policy }))),
      );
    });

  it('handles random Pods in any state (rules 1 to 16)', () => {
    fc.assert(fc.property(casesOf(scene, 50), expectAsReference), { numRuns: 1 });
  });
}
