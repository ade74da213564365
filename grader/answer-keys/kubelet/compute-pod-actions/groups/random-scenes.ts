import * as fc from 'fast-check';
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

/** Generates a subset of these containers, each with random runs. */
function anyContainers(
  names: readonly string[],
  minLength: number,
): fc.Arbitrary<Scene['main'] & {}> {
  return fc
    .subarray([...names], { minLength })
    .chain((subset) => fc.record(Object.fromEntries(subset.map((name) => [name, runs]))));
}

const sandboxes = oneOf<readonly Sandbox[]>([
  ...([['ready'], ['ready'], ['ready', 'not ready'], ['ready'], ['not ready'], []] as const),
  ...([['ready', 'ready'], ['ready, no ip']] as const),
]);
const scene: fc.Arbitrary<Scene> = fc.record({
  policy: oneOf([undefined, 'Always', 'OnFailure', 'Never'] as const),
  sandboxes,
  removed: oneOf([0, 0, 9]),
  init: anyContainers(['one', 'side', 'on', 'sidekick', 'side3'], 0),
  main: anyContainers(['app', 'app2', 'ap'], 1),
});

/** The positions that a container can have in a Pod, each governed by different rules. */
const positions: Readonly<Record<string, (run: Runs) => Scene>> = {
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

function expectToMatchReference(scenes: readonly Scene[]): void {
  expectActions(scenes.map((one) => [one, reference(...buildArguments(one))]));
}

/**
 * Compares with the reference solution on generated scenes, to catch what the handwritten cases
 * miss.
 */
export function testRandomScenes(): void {
  for (const [position, sceneWith] of Object.entries(positions))
    it(`handles every state of ${position}`, () => {
      const policies = ['OnFailure', 'Never'] as const;
      expectToMatchReference(
        policies.flatMap((policy) => allRuns.map((run) => ({ ...sceneWith(run), policy }))),
      );
    });

  it('handles random Pods in any state (rules 1 to 16)', async () => {
    await fc.assert(fc.property(casesOf(scene, 50), expectToMatchReference), { numRuns: 1 });
  });
}
