import { expect, it } from 'vitest';
import { play, readReference, SimulationHarness } from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'controllers/leader-election';

/** Plays a script once `a` leads, and returns the last two sentences: one for each copy. */
async function run(script: (RegExp | string)[], file?: string): Promise<string[]> {
  const simulator = await harness.open(id, file ? { [id]: file } : {});
  return (await play(simulator, 1, /a acquires/, ...script)).slice(-2);
}

it('two healthy replicas create duplicates only without an election', async () => {
  expect(await run([/creates/])).toEqual([
    'No election: a creates disk 1. b creates disk 1 again.',
    'Election: a creates disk 1.',
  ]);
});

it.each([
  ['a crash', ['crash-a', 'wait'], /At 18 s, b acquires .* 10 disks and 0 duplicates/],
  ['a restart', ['crash-a', 'restart-a', 'wait'], /At 18 s, b acquires/],
  ['a partition', ['partition-a', 'wait'], /At 12 s, a .* exits. At 18 s, b .* 0 duplicates/],
  ['a release', ['shut-down', 'wait'], /At 4 s, b acquires/],
  ['a pause', ['pause-a', 'wait', 'resume-a'], /^Election: a creates disk 1 again.* exits/],
  ['a pause with fencing', ['fencing', 'pause-a', 'wait', 'resume-a'], /token 0 is lower than 1/],
])('the election handles %s as its lesson says', async (_, script, expected) => {
  expect((await run(script))[1]).toMatch(expected);
});

it("fencing rejects a request that arrives before the new leader's first write", async () => {
  expect((await run(['fencing', 'pause-a', /b acquires/, 'resume-a']))[1]).toMatch(/rejects a's/);
});

it("the election runs the learner's elector", async () => {
  const late = readReference(id).replace(/\.renewDeadline\b/, '$& * 1.8');
  expect((await run(['partition-a', 'wait'], late))[1]).toMatch(/b acquires.* At 20 s, a .* exits/);
});
