import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import {
  getExercise,
  getSentences,
  play,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const election = getExercise('etcd/raft-leader-election');
const raft = getExercise('etcd/raft-log-replication');
const store = getExercise('etcd/mvcc-store');

describe('the MVCC store simulation', () => {
  it('sends a reconnecting watcher everything it missed, unless that has been compacted', async () => {
    const simulator = await harness.open(store.id);
    await simulator.begin(2, steps(3));
    const put = { do: 'choose', id: 'put-web' } as const;
    const cut = { do: 'choose', id: 'cut-1' } as const;
    const connect = { do: 'choose', id: 'connect-1' } as const;
    const compact = { do: 'choose', id: 'compact-newest' } as const;
    const narration = getSentences(await simulator.applyInputs([cut, put, put, connect]));
    expect(
      narration.filter((sentence) => /^Watcher 1 receives revision/.test(sentence)),
    ).toHaveLength(2);
    const rejected = getSentences(await simulator.applyInputs([cut, put, compact, connect]));
    expect(rejected).toContainEqual(
      expect.stringMatching(
        /^Watcher 1 gets an error: "etcdserver: mvcc: required revision has been compacted"/,
      ),
    );
  });

  it('shows every watcher in the picture and reports revisions in order', async () => {
    const simulator = await harness.open(store.id);
    const choices = ['cut-1', 'compact-newest', 'watch-next', 'read-newest', 'read-back'];
    for (const seed of [1, 2, 3]) {
      const frames = await simulator.begin(seed, [
        ...steps(5),
        ...choices.flatMap((id) => [{ do: 'choose', id } as const, ...steps(8)]),
      ]);
      for (const { sentences, picture } of frames) {
        const rows = picture.map((line) => line.map(({ text }) => text).join(''));
        const named = rows.flatMap((row) => /^ watcher (\d) .*\d/.exec(row)?.[1] ?? []);
        expect(named).toEqual(['1', '2', '3'].slice(0, Math.max(2, named.length)));
        const revisions = sentences.flatMap(
          (each) => /receives revision (\d+)/.exec(each)?.[1] ?? [],
        );
        expect(revisions).toEqual(revisions.toSorted((a, b) => Number(a) - Number(b)));
      }
    }
  });

  it('keeps a watcher disconnected until the user reconnects it, and then lets it catch up', async () => {
    const simulator = await harness.open(store.id);
    for (const seed of [1, 2, 3, 4]) {
      await simulator.begin(seed, steps(5));
      const away = await simulator.applyInputs([{ do: 'choose', id: 'cut-2' }, ...steps(40)]);
      expect(getSentences(away)).not.toContainEqual(
        expect.stringMatching(/^Watcher 2 (reconn|receives)/),
      );
      const back = getSentences(await simulator.applyInputs([{ do: 'choose', id: 'connect-2' }]));
      expect(back[1]).toMatch(/^Watcher 2 receives revision/);
    }
  });
});

describe('the Raft simulation', () => {
  it("discards a partitioned leader's uncommitted entries when it rejoins", async () => {
    const simulator = await harness.open(raft.id);
    const narration = await play(
      simulator,
      2,
      /Node 3 .* becomes the leader of term 1/,
      /A majority has .*entry/,
      ...['cut-3', 'propose-3', 'propose-3'],
      /becomes the leader of term [2-9]/,
      'join-3',
      /Node 3 discards entry/,
    );
    expect(narration).toContainEqual(
      expect.stringMatching(/^Node 3, the leader of term 1, sees term \d+ and steps down\.$/),
    );
    expect(narration.at(-1)).not.toContain('is violated');
    const lost = narration.find((sentence) => /^Node 3 discards entry/.test(sentence));
    expect(lost).toMatch(/never committed\.$/);
    expect(narration).toContain(
      'From now on, nodes no longer crash at random. You decide what happens.',
    );
  });

  it("reports a node's entry before its commit, and doesn't lump stopped nodes together", async () => {
    const simulator = await harness.open(raft.id);
    const choose = (id: string) => ({ do: 'choose', id }) as const;
    for (const seed of [1, 2, 3]) {
      const frames = await simulator.begin(seed, [
        ...steps(20),
        choose('hold-1'),
        ...steps(20),
        choose('hold-2'),
        ...steps(20),
        choose('five'),
        ...steps(30),
        choose('stop-5'),
        ...steps(60),
      ]);
      for (const { sentences } of frames) {
        const commitPosition = sentences.findIndex((each) => /learns that entr/.test(each));
        const matchPosition = sentences.findLastIndex((each) => /^Node \d matches node/.test(each));
        if (commitPosition >= 0) expect(matchPosition).toBeLessThan(commitPosition);
        for (const each of sentences)
          expect(each).not.toMatch(/^\d+ messages (don't|to nodes .*the node is)/);
      }
    }
  });

  it("plays the same with the learner's election and replication as with the references", async () => {
    const inputs: SimulationInput[] = [...steps(4), { do: 'choose', id: 'five' }, ...steps(40)];
    const expected = await (await harness.open(raft.id)).begin(4, inputs);
    const both = { [election.id]: readReference(election.id), [raft.id]: readReference(raft.id) };
    expect(await (await harness.open(raft.id, both)).begin(4, inputs)).toEqual(expected);
  });

  it("names the Raft guarantee that a learner's election violates", async () => {
    const votesTwice = readReference(election.id).replace(
      'const canVote = this.vote === 0 || this.vote === from;',
      'const canVote = true;',
    );
    const simulator = await harness.open(raft.id, { [election.id]: votesTwice });
    const inputs = [{ do: 'choose', id: 'storm' } as const, ...steps(120)];
    const violation = /^One vote is violated: node \d votes for node/m;
    let narration = '';
    // Not every storm leads to a second vote.
    for (let seed = 1; seed <= 6 && !violation.test(narration); seed++)
      narration = getSentences(await simulator.begin(seed, inputs)).join('\n');
    expect(narration).toMatch(violation);
  });

  it('never reports a wait that is longer than the longest election timeout', async () => {
    const choose = (...ids: string[]) => ids.map((id) => ({ do: 'choose', id }) as const);
    const frames = await (await harness.open(raft.id)).begin(1, [
      ...choose('storm', 'calm'),
      ...steps(13),
      ...choose('cut-1', 'propose-1', 'propose-1'),
      ...steps(24),
      ...choose('stop-2', 'join-1'),
      ...steps(50),
    ]);
    const waits = getSentences(frames).flatMap((each) => /so far is (\d+)/.exec(each)?.[1] ?? []);
    expect(waits).not.toEqual([]);
    expect(Math.max(...waits.map(Number))).toBeLessThanOrEqual(15);
  });

  it('is shared by both Raft exercises', () => {
    expect([election.simulation, raft.simulation]).toEqual([raft.id, raft.id]);
  });
});

describe('the scheduler simulation', () => {
  const cordonAll = ['cordon-a', 'cordon-b', 'cordon-c', 'cordon-d'];
  const openScheduler = () => harness.open('scheduler/taints-tolerations');

  it('sets aside a Pod that every node rejects, and requeues it only after a relevant change', async () => {
    const narration = await play(await openScheduler(), 1, ...cordonAll, /is set aside/);
    expect(narration).toContain('Node a is rejected by cordon: node(s) were unschedulable.');
    const frames = await harness.simulator.applyInputs([{ do: 'choose', id: 'label-a' }]);
    expect(getSentences(frames)).not.toContainEqual(expect.stringMatching(/requeued/));
    const after = await harness.simulator.applyInputs([{ do: 'choose', id: 'cordon-a' }]);
    expect(getSentences(after)).toContainEqual(expect.stringMatching(/requeued/));
  });

  it('has a table row named after each node, where the site can offer its choices', async () => {
    const [frame] = await (await openScheduler()).begin(1);
    const rows = ['a', 'b', 'c', 'd'].map((text) => [
      [{ text }],
      ...Array(5).fill(expect.anything()),
    ]);
    expect(frame!.panels!.at(-1)).toMatchObject({ kind: 'table', rows });
  });

  it("applies the user's weight to the next score", async () => {
    const narration = await play(await openScheduler(), 1, 'more-room', /passes/);
    expect(narration).toContainEqual(expect.stringMatching(/room \d+ times 2, for a total of/));
    const less = await harness.simulator.applyInputs([{ do: 'choose', id: 'less-room' }]);
    expect(getSentences(less)).toEqual(['Points for room now count 1 time.']);
  });
});

describe('the resource requests simulation', () => {
  it('keeps a Pod pending until resources free up, and mentions no later topics', async () => {
    const simulator = await harness.open('scheduler/node-resources-fit');
    const frames = await simulator.begin(1, steps(40));
    const narration = getSentences(frames).join(' ');
    const [, pod] = /Pod (\w) must wait/.exec(narration)!;
    expect(narration).toMatch(
      new RegExp(`Pod ${pod} must wait.*frees up room.*Pod ${pod} goes to`),
    );
    expect(JSON.stringify(frames)).not.toMatch(/taint|affinity|cordon|zone/i);
    const loads = frames.flatMap(({ cluster }) => cluster!.nodes.map(({ load }) => load!));
    expect(loads.filter(({ used, capacity }) => used > capacity)).toEqual([]);
  });
});

describe('the apiserver simulation', () => {
  const registry = 'apiserver/registry';
  const others = ['apiserver/authentication', 'apiserver/rbac-authorizer'];
  const etcd = ['etcd/mvcc-store', 'etcd/watch', 'etcd/txn-cas-cad'];
  const playRegistry = async (...script: (RegExp | string)[]) =>
    play(await harness.open(registry), 1, ...script);
  const containing = (text: string) => expect.stringContaining(text);

  it('returns 401 for a wrong token, and admits an anonymous user once a role allows it', async () => {
    const rejected = /^Rejected at/;
    const wrong = await playRegistry(
      'token',
      'token',
      rejected,
      'token',
      rejected,
      'role',
      /^The response/,
    );
    expect(wrong.filter((sentence) => rejected.test(sentence))).toEqual([
      containing('at authentication: 401 Unauthorized.'),
      containing(
        'at authorization: 403 Forbidden: deployments.apps is forbidden: User "system:anon',
      ),
    ]);
    expect(wrong.at(-1)).toMatch(/^The response is 201 Created: web at version 2/);
  });

  it('returns 403 from admission for too many replicas, and 422 from validation for too few', async () => {
    const rejected = / Rejected at /;
    const many = await playRegistry(...Array(3).fill('replicas'), rejected);
    expect(many).toContainEqual(
      containing('Rejected at admission: 403 Forbidden: admission webhook'),
    );
    const few = await play(harness.simulator, 1, 'replicas', 'replicas', rejected);
    expect(few).toContainEqual(
      containing('422 Invalid: Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1'),
    );
    expect(few.at(-1)).toBe('Nothing was written, so no watcher gets an event.');
  });

  it('fails a racing write that has a resourceVersion, and retries one that has none', async () => {
    const race = ['verb', 'version', 'tier', 'rival'];
    const lost = await playRegistry(/^Watcher 2/, ...race, /Rejected at reading: 409 Conflict/);
    expect(lost).toContainEqual(containing('Just then, another apiserver sets the status of web'));
    const won = await play(
      harness.simulator,
      1,
      /^Watcher 2/,
      'verb',
      'tier',
      'rival',
      /^The response/,
    );
    expect(won.filter((sentence) => sentence.startsWith('Reading'))).toEqual([
      'Reading: web is stored at version 2.',
      'Reading: web is stored at version 3.',
    ]);
    expect(won.at(-1)).toMatch(/^The response is 200 OK: web at version 4/);
  });

  it('sends DELETED to a label watcher when the object stops matching', async () => {
    const left = await playRegistry(/^Watcher 2/, 'verb', 'tier', /^Watcher 2/);
    expect(left.slice(-2)).toEqual([
      'Watcher 1 (all Deployments) receives MODIFIED web at version 3.',
      containing(
        'Watcher 2 (tier=front) receives DELETED web at version 3. To this watcher, web is gone',
      ),
    ]);
  });

  it("plays the same with all the learner's parts sandboxed as with the references", async () => {
    const inputs: SimulationInput[] = [...steps(40), { do: 'choose', id: 'rival' }, ...steps(20)];
    const expected = await (await harness.open(registry)).begin(2, inputs);
    const ids = [registry, 'apiserver/label-selectors', ...others, ...etcd];
    const learnerFiles = Object.fromEntries(ids.map((id) => [id, readReference(id)]));
    expect(await (await harness.open(registry, learnerFiles)).begin(2, inputs)).toEqual(expected);
  });

  it('is shared by the label selector, authentication and RBAC exercises', () => {
    const ids = ['apiserver/label-selectors', ...others];
    expect(ids.map((id) => getExercise(id).simulation)).toEqual(ids.map(() => registry));
  });
});
