import { describe, expect, it } from 'vitest';
import type { Input } from './moment.ts';
import { expectInOrder, play, reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();

describe('the rollout’s simulation', () => {
  const rollout = 'controllers/deployment-rollout';

  it('a version that crashes stops between the fences, is told late, and is undone', async () => {
    const told = await play(
      await stage.open(rollout),
      1,
      ...['break', /ProgressDeadlineExceeded/],
      'undo',
      /The Deployment has converged/,
    );
    expect(told).toContain('1 Pod of v2 starts and crashes.');
    expect(told).toContain(
      'The Deployment controller waits: 7 requested, at most 7; 5 available, at least 5.',
    );
    expect(told).toContain(
      'The Deployment controller renumbers ReplicaSet v1 as revision 3, because it has the current template.',
    );
    expect(told.slice(-2)).toContain('The Deployment has converged: 6 Pods of v1, all available.');
    expect(told).not.toContainEqual(expect.stringMatching(/Too many/));
  });

  it('a single Pod that ends is spoken of as one', async () => {
    const played = await stage.open(rollout);
    await played.begin(1, [{ do: 'choose', id: 'release' }, ...steps(1)]);
    const undone = sentencesOf(await played.give([{ do: 'choose', id: 'undo' }, ...steps(4)]));
    expect(undone).toContain('ReplicaSet v2 deletes 1 Pod, which was not available.');
  });

  it('paused in the middle it is scaled, and rolled only when it goes on', async () => {
    const played = await stage.open(rollout);
    const told = await play(played, 2, 'release', /down from 6 to 5/, ...['pause', 'scale'], /up/);
    expect(told.filter((each) => /scales ReplicaSet v1 up from 5/.test(each))).toHaveLength(1);
    const paused = sentencesOf(await played.give(steps(6)));
    expect(paused).not.toContainEqual(expect.stringMatching(/scales ReplicaSet/));
    const resumed = sentencesOf(await played.give([{ do: 'choose', id: 'resume' }, ...steps(30)]));
    expect(resumed).toContain('The Deployment has converged: 9 Pods of v2, all available.');
  });

  it('goes with the learner’s controller as with the reference, and says when one orders too much', async () => {
    const inputs: Input[] = [...steps(3), { do: 'choose', id: 'surge' }, ...steps(12)];
    const references = await (await stage.open(rollout)).begin(3, inputs);
    expect(
      await (await stage.open(rollout, { [rollout]: reference(rollout) })).begin(3, inputs),
    ).toEqual(references);
    const generous = reference(rollout).replace(
      'const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
      'const size = newReplicaSetSize(deployment, newSet, oldSets) + 1;\n    if',
    );
    const told = await play(
      await stage.open(rollout, { [rollout]: generous }),
      1,
      'release',
      /Too many/,
    );
    expect(told).toContainEqual(
      expect.stringMatching(/^Too many Pods: \d+ are requested, but at most 7 are allowed\.$/),
    );
  });
});

describe('the simulation of owners', () => {
  const owners = 'controllers/garbage-collector';
  const findAll = (told: readonly string[], pattern: RegExp) =>
    told.filter((each) => pattern.test(each));

  it('in the background the owner goes first, in the foreground it goes last', async () => {
    const rest = /has nothing more to do/;
    const background = await play(await stage.open(owners), 1, 'background', rest);
    expect(findAll(background, /^It (deletes|removes)/)).toEqual([
      'It deletes shop-set.',
      'It removes the reference to shop from prices.',
      'It deletes pod-a, which takes a while to stop.',
      'It deletes pod-b, which takes a while to stop.',
    ]);
    const foreground = await play(await stage.open(owners), 1, 'foreground', rest);
    expect(findAll(foreground, / so (shop|shop-set) is gone/)).toEqual([
      'It removes the foregroundDeletion finalizer from shop-set, so shop-set is gone.',
      'It removes the foregroundDeletion finalizer from shop, so shop is gone.',
    ]);
  });

  it('a new owner with the old name saves nothing', async () => {
    const rest = /has nothing more to do/;
    const told = await play(await stage.open(owners), 1, ...['background', 'again', rest]);
    expect(told).toContain('It deletes shop-set.');
  });
});

describe('the simulation of nodes', () => {
  const nodes = 'controllers/node-lifecycle';

  it('a node that is cut off is doubted after 50 s and cleared by its Pods’ tolerations', async () => {
    const told = await play(
      await stage.open(nodes),
      1,
      ...['cut-n1', 'cut-n2', /evicted from n1/, /db-\d is evicted from n2/],
    );
    expectInOrder(
      told,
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
    expect(told).not.toContainEqual(expect.stringMatching(/agent-n[12] (can|is evicted)/));
  });

  it('when all are silent the controller doubts itself, and nobody is moved', async () => {
    const told = await play(
      await stage.open(nodes),
      1,
      ...['cut-n1', /web-\d can stay on n1/, 'cut-all', /FullDisruption/],
    );
    expect(told).toContain('Zone b is in state FullDisruption: no node can get a NoExecute taint.');
    expect(told).toContain('n1 loses the taint unreachable:NoExecute.');
    const later = sentencesOf(await stage.simulator.give(steps(40)));
    expect(later).not.toContainEqual(expect.stringMatching(/evicted/));
  });

  it('a small zone that is mostly silent stops, and a taint by hand works as any', async () => {
    const told = await play(
      await stage.open(nodes),
      2,
      ...['cut-n1', 'cut-n2', 'cut-n3', /^Zone a is in state PartialDisruption: no node/],
      ...['taint', /evicted from n5/],
    );
    expect(told).toContain('n1, n2 and n3 have to wait for the taint unreachable:NoExecute.');
  });

  it('goes with the learner’s controllers and tolerations as with the references', async () => {
    const inputs: Input[] = [...steps(20), { do: 'choose', id: 'cut-n4' }, ...steps(20)];
    const references = await (await stage.open(nodes)).begin(3, inputs);
    const ids = [nodes, 'scheduler/taints-tolerations'];
    const own = Object.fromEntries(ids.map((id) => [id, reference(id)]));
    expect(await (await stage.open(nodes, own)).begin(3, inputs)).toEqual(references);
  });
});

describe('the simulation of the volume controller', () => {
  const volumes = 'controllers/pv-binder';

  it('a rival that comes between two writes gets another volume, or none', async () => {
    const played = await stage.open(volumes);
    const told = await play(played, 1, /disk-3 that it belongs to claim-1/, 'claim-3', 'claim-8');
    expect(told.at(-1)).toBe('You create claim-3, which wants 8Gi.');
    const rest = sentencesOf(await played.give(steps(10)));
    expect(rest).toContain(
      'Controller 2 records in claim-1 that its volume is disk-3. Then it crashes.',
    );
    expect(rest).toContainEqual(expect.stringMatching(/disk-1 that it belongs to claim-2/));
    expect(rest.at(-1)).toMatch('no free volume is large enough');
  });

  it('goes with the learner’s controller as with the reference', async () => {
    const inputs: Input[] = [...steps(4), { do: 'choose', id: 'claim-8' }, ...steps(9)];
    const references = await (await stage.open(volumes)).begin(2, inputs);
    const own = await stage.open(volumes, { [volumes]: reference(volumes) });
    expect(await own.begin(2, inputs)).toEqual(references);
  });
});
