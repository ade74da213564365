import { type Assertion, expect } from 'vitest';
import { describeWrite, type World } from '../world.ts';

/** Runs one sync, and starts an assertion about how it ended. */
export function expectSync(world: World, note: string): Assertion {
  return expect(world.sync(), `${note}. Compared: the message of the error that sync threw`);
}

/** Runs one sync that shouldn't throw. A failure names the write that the apiserver rejected. */
export function expectAccepted(world: World, explain: (rejected: string) => string): void {
  const outcome = world.sync();
  if (outcome === 'no error') return;
  const write = world.cluster.writes.find(({ refused }) => refused);
  const rejected = write ? describeWrite(write) : outcome;
  expect(
    rejected,
    `${explain(rejected)}. Compared: the request that failed, although none should`,
  ).toBe(undefined);
}

/** Starts an assertion about the claims' states. */
export function expectClaims(world: World, note: string): Assertion {
  return expect(
    world.claims(),
    `${note}. Compared: each claim afterward, as "<phase> on <volumeName>"`,
  );
}

const reasons: Readonly<Record<string, string>> = {
  Available: 'Rule 14: The volume has no claimRef with a uid',
  Bound: "Rule 15: A claim has the uid in the volume's claimRef",
  Released: "Rule 16: No claim has the uid in the volume's claimRef, and its policy isn't Delete",
  deleted: "Rule 16: No claim has the uid in the volume's claimRef, and its policy is Delete",
};

/** Expects exactly these volumes, and cites the rule for the first one that differs. */
export function expectVolumes(
  world: World,
  expected: Readonly<Record<string, string>>,
  note?: string,
): void {
  const actual = world.volumes();
  for (const name of Object.keys({ ...expected, ...actual })) {
    const state = expected[name] ?? 'deleted';
    const isWronglyBound = actual[name]?.startsWith('Bound') && /^(Released|deleted)/.test(state);
    const reason = isWronglyBound
      ? "Rules 15 and 16: No claim has the uid in the volume's claimRef"
      : reasons[state.split(' ')[0]!];
    expect(
      formatState(actual[name] ?? 'deleted'),
      `${reason}${note ? `. ${note}` : ''}. Compared: the phase and claimRef of the volume "${name}" afterward`,
    ).toBe(formatState(state));
  }
}

/** Spells out `Bound for data` as `phase Bound, claimRef to data`. */
function formatState(state: string): string {
  if (state === 'deleted') return 'the volume is deleted';
  return state.replace(/^(?!no phase)/, 'phase ').replace(' for ', ', claimRef to ');
}
