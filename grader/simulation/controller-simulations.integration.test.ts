import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import {
  expectInOrder,
  getSentences,
  play,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();

describe('the rollout simulation', () => {
  const rollout = 'controllers/deployment-rollout';

  it('stalls a crashing version within maxSurge and maxUnavailable, reports the deadline and rolls back', async () => {
    const narration = await play(
      await harness.open(rollout),
      1,
      ...['break', /ProgressDeadlineExceeded/],
      'undo',
      /The Deployment has converged/,
    );
    expect(narration).toContain('1 Pod of v2 starts and crashes.');
    expect(narration).toContain(
      'The Deployment controller waits: 7 requested, at most 7; 5 available, at least 5.',
    );
    expect(narration).toContain(
      'The Deployment controller renumbers ReplicaSet v1 as revision 3, because it has the current template.',
    );
    expect(narration.slice(-2)).toContain(
      'The Deployment has converged: 6 Pods of v1, all available.',
    );
    expect(narration).not.toContainEqual(expect.stringMatching(/Too many/));
  });

  it('uses the singular for one deleted Pod', async () => {
    const simulator = await harness.open(rollout);
    await simulator.begin(1, [{ do: 'choose', id: 'release' }, ...steps(1)]);
    const undone = getSentences(
      await simulator.applyInputs([{ do: 'choose', id: 'undo' }, ...steps(4)]),
    );
    expect(undone).toContain('ReplicaSet v2 deletes 1 Pod, which was not available.');
  });

  it('scales while paused, and only continues the rollout after resuming', async () => {
    const simulator = await harness.open(rollout);
    const narration = await play(
      simulator,
      2,
      'release',
      /down from 6 to 5/,
      ...['pause', 'scale'],
      /up/,
    );
    expect(narration.filter((each) => /scales ReplicaSet v1 up from 5/.test(each))).toHaveLength(1);
    const paused = getSentences(await simulator.applyInputs(steps(6)));
    expect(paused).not.toContainEqual(expect.stringMatching(/scales ReplicaSet/));
    const resumed = getSentences(
      await simulator.applyInputs([{ do: 'choose', id: 'resume' }, ...steps(30)]),
    );
    expect(resumed).toContain('The Deployment has converged: 9 Pods of v2, all available.');
  });

  it("plays the same with the learner's controller, and reports one that requests too many Pods", async () => {
    const inputs: SimulationInput[] = [...steps(3), { do: 'choose', id: 'surge' }, ...steps(12)];
    const expected = await (await harness.open(rollout)).begin(3, inputs);
    expect(
      await (await harness.open(rollout, { [rollout]: readReference(rollout) })).begin(3, inputs),
    ).toEqual(expected);
    const overshooting = readReference(rollout).replace(
      'const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
      'const size = newReplicaSetSize(deployment, newSet, oldSets) + 1;\n    if',
    );
    const narration = await play(
      await harness.open(rollout, { [rollout]: overshooting }),
      1,
      'release',
      /Too many/,
    );
    expect(narration).toContainEqual(
      expect.stringMatching(/^Too many Pods: \d+ are requested, but at most 7 are allowed\.$/),
    );
  });
});

describe('the garbage collector simulation', () => {
  const owners = 'controllers/garbage-collector';
  const findAll = (narration: readonly string[], pattern: RegExp) =>
    narration.filter((each) => pattern.test(each));

  it('deletes the owner first in background deletion and last in foreground deletion', async () => {
    const rest = /has nothing more to do/;
    const background = await play(await harness.open(owners), 1, 'background', rest);
    expect(findAll(background, /^It (deletes|removes)/)).toEqual([
      'It deletes shop-set.',
      'It removes the reference to shop from prices.',
      'It deletes pod-a, which takes a while to stop.',
      'It deletes pod-b, which takes a while to stop.',
    ]);
    const foreground = await play(await harness.open(owners), 1, 'foreground', rest);
    expect(findAll(foreground, / so (shop|shop-set) is gone/)).toEqual([
      'It removes the foregroundDeletion finalizer from shop-set, so shop-set is gone.',
      'It removes the foregroundDeletion finalizer from shop, so shop is gone.',
    ]);
  });

  it('still deletes dependents when a new owner takes the old name', async () => {
    const rest = /has nothing more to do/;
    const narration = await play(await harness.open(owners), 1, ...['background', 'again', rest]);
    expect(narration).toContain('It deletes shop-set.');
  });
});

describe('the node lifecycle simulation', () => {
  const nodes = 'controllers/node-lifecycle';

  it('marks an unreachable node Unknown after 50 s and evicts its Pods when their tolerations expire', async () => {
    const narration = await play(
      await harness.open(nodes),
      1,
      ...['cut-n1', 'cut-n2', /evicted from n1/, /db-\d is evicted from n2/],
    );
    expectInOrder(
      narration,
      /from n1 and n2 for 50 s/,
      /sets Ready to Unknown on n1 and n2/,
      /^n1 gets the taint unreachable:NoExecute/,
      /^web-\d can stay on n1 for another 30 s/,
      /^n2 has to wait/,
      /^n2 gets the taint unreachable:NoExecute/,
      /^db-\d can stay on n2 for another 300 s/,
      /^web-\d is evicted from n1/,
      /^db-\d is evicted from n2/,
    );
    expect(narration).not.toContainEqual(expect.stringMatching(/agent-n[12] (can|is evicted)/));
  });

  it('evicts nothing when all nodes are unreachable', async () => {
    const narration = await play(
      await harness.open(nodes),
      1,
      ...['cut-n1', /web-\d can stay on n1/, 'cut-all', /FullDisruption/],
    );
    expect(narration).toContain(
      'Zone b is in state FullDisruption: no node can get a NoExecute taint.',
    );
    expect(narration).toContain('n1 loses the taint unreachable:NoExecute.');
    const later = getSentences(await harness.simulator.applyInputs(steps(40)));
    expect(later).not.toContainEqual(expect.stringMatching(/evicted/));
  });

  it('stops tainting in a small, mostly unreachable zone, but honors a manual taint', async () => {
    const narration = await play(
      await harness.open(nodes),
      2,
      ...['cut-n1', 'cut-n2', 'cut-n3', /^Zone a is in state PartialDisruption: no node/],
      ...['taint', /evicted from n5/],
    );
    expect(narration).toContain('n1, n2 and n3 have to wait for the taint unreachable:NoExecute.');
  });

  it("plays the same with the learner's controller and tolerations as with the references", async () => {
    const inputs: SimulationInput[] = [...steps(20), { do: 'choose', id: 'cut-n4' }, ...steps(20)];
    const expected = await (await harness.open(nodes)).begin(3, inputs);
    const ids = [nodes, 'scheduler/taints-tolerations'];
    const learnerVersion = Object.fromEntries(ids.map((id) => [id, readReference(id)]));
    expect(await (await harness.open(nodes, learnerVersion)).begin(3, inputs)).toEqual(expected);
  });
});

describe('the volume controller simulation', () => {
  const volumes = 'controllers/pv-binder';

  it('gives a claim that arrives between two writes a different volume, or none', async () => {
    const simulator = await harness.open(volumes);
    const narration = await play(
      simulator,
      1,
      /disk-3 that it belongs to claim-1/,
      'claim-3',
      'claim-8',
    );
    expect(narration.at(-1)).toBe('You create claim-3, which wants 8Gi.');
    const rest = getSentences(await simulator.applyInputs(steps(10)));
    expect(rest).toContain(
      'Controller 2 records in claim-1 that its volume is disk-3. Then it crashes.',
    );
    expect(rest).toContainEqual(expect.stringMatching(/disk-1 that it belongs to claim-2/));
    expect(rest.at(-1)).toMatch('no free volume is large enough');
  });

  it("plays the same with the learner's controller as with the reference", async () => {
    const inputs: SimulationInput[] = [...steps(4), { do: 'choose', id: 'claim-8' }, ...steps(9)];
    const expected = await (await harness.open(volumes)).begin(2, inputs);
    const learnerVersion = await harness.open(volumes, { [volumes]: readReference(volumes) });
    expect(await learnerVersion.begin(2, inputs)).toEqual(expected);
  });
});
