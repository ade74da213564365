import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import { exercise, play, reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();
const election = exercise('etcd/raft-leader-election');
const raft = exercise('etcd/raft-log-replication');
const store = exercise('etcd/mvcc-store');

describe('the store’s simulation', () => {
  it('a watcher that was away is told all it has missed, unless that was compacted meanwhile', async () => {
    const played = await stage.open(store.id);
    await played.begin(2, steps(3));
    const put = { do: 'choose', id: 'put-web' } as const;
    const cut = { do: 'choose', id: 'cut-1' } as const;
    const connect = { do: 'choose', id: 'connect-1' } as const;
    const compact = { do: 'choose', id: 'compact-newest' } as const;
    const told = sentencesOf(await played.send([cut, put, put, connect]));
    expect(told.filter((sentence) => /^Watcher 1 receives revision/.test(sentence))).toHaveLength(
      2,
    );
    const refused = sentencesOf(await played.send([cut, put, compact, connect]));
    expect(refused).toContainEqual(
      expect.stringMatching(
        /^Watcher 1 gets an error: "etcdserver: mvcc: required revision has been compacted"/,
      ),
    );
  });

  it('names every watcher in the picture, and tells of revisions in their order', async () => {
    const played = await stage.open(store.id);
    const choices = ['cut-1', 'compact-newest', 'watch-next', 'read-newest', 'read-back'];
    for (const seed of [1, 2, 3]) {
      const moments = await played.begin(seed, [
        ...steps(5),
        ...choices.flatMap((id) => [{ do: 'choose', id } as const, ...steps(8)]),
      ]);
      for (const { sentences, picture } of moments) {
        const rows = picture.map((line) => line.map(({ text }) => text).join(''));
        const named = rows.flatMap((row) => /^ watcher (\d) .*\d/.exec(row)?.[1] ?? []);
        expect(named).toEqual(['1', '2', '3'].slice(0, Math.max(2, named.length)));
        const told = sentences.flatMap((each) => /receives revision (\d+)/.exec(each)?.[1] ?? []);
        expect(told).toEqual(told.toSorted((one, other) => Number(one) - Number(other)));
      }
    }
  });

  it('what the reader cuts off stays so, and can catch up until the reader compacts', async () => {
    const played = await stage.open(store.id);
    for (const seed of [1, 2, 3, 4]) {
      await played.begin(seed, steps(5));
      const away = await played.send([{ do: 'choose', id: 'cut-2' }, ...steps(40)]);
      expect(sentencesOf(away)).not.toContainEqual(
        expect.stringMatching(/^Watcher 2 (reconn|receives)/),
      );
      const back = sentencesOf(await played.send([{ do: 'choose', id: 'connect-2' }]));
      expect(back[1]).toMatch(/^Watcher 2 receives revision/);
    }
  });
});

describe('the Raft simulation', () => {
  it('a leader that is cut off writes what nobody keeps, and gives it up when it is back', async () => {
    const played = await stage.open(raft.id);
    const told = await play(
      played,
      2,
      /Node 3 .* becomes the leader of term 1/,
      /A majority has .*entry/,
      ...['cut-3', 'propose-3', 'propose-3'],
      /becomes the leader of term [2-9]/,
      'join-3',
      /Node 3 discards entry/,
    );
    expect(told).toContainEqual(
      expect.stringMatching(/^Node 3, the leader of term 1, sees term \d+ and steps down\.$/),
    );
    expect(told.at(-1)).not.toContain('is violated');
    const lost = told.find((sentence) => /^Node 3 discards entry/.test(sentence));
    expect(lost).toMatch(/never committed\.$/);
    expect(told).toContain(
      'From now on, nodes no longer crash at random. You decide what happens.',
    );
  });

  it('tells who does not run, and that a node has an entry before it learns that it is committed', async () => {
    const played = await stage.open(raft.id);
    const choose = (id: string) => ({ do: 'choose', id }) as const;
    for (const seed of [1, 2, 3]) {
      const moments = await played.begin(seed, [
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
      for (const { sentences } of moments) {
        const learns = sentences.findIndex((each) => /learns that entr/.test(each));
        const has = sentences.findLastIndex((each) => /^Node \d matches node/.test(each));
        if (learns >= 0) expect(has).toBeLessThan(learns);
        for (const each of sentences)
          expect(each).not.toMatch(/^\d+ messages (don't|to nodes .*the node is)/);
      }
    }
  });

  it('goes with the learner’s halves as it goes with the references', async () => {
    const inputs: SimulationInput[] = [...steps(4), { do: 'choose', id: 'five' }, ...steps(40)];
    const references = await (await stage.open(raft.id)).begin(4, inputs);
    const both = { [election.id]: reference(election.id), [raft.id]: reference(raft.id) };
    expect(await (await stage.open(raft.id, both)).begin(4, inputs)).toEqual(references);
  });

  it('says which promise of Raft an election of the learner’s breaks', async () => {
    const twice = reference(election.id).replace(
      'const free = this.vote === 0 || this.vote === from;',
      'const free = true;',
    );
    const played = await stage.open(raft.id, { [election.id]: twice });
    const inputs = [{ do: 'choose', id: 'storm' } as const, ...steps(120)];
    const seeds = [1, 2, 3, 4, 5, 6];
    const told: string[] = [];
    for (const seed of seeds) told.push(...sentencesOf(await played.begin(seed, inputs)));
    expect(told).toContainEqual(
      expect.stringMatching(/^One vote is violated: node \d votes for node/),
    );
  });

  it('is played by both exercises', () => {
    expect([election.simulation, raft.simulation]).toEqual([raft.id, raft.id]);
  });
});

describe('the scheduler’s simulation', () => {
  const cordonAll = ['cordon-a', 'cordon-b', 'cordon-c', 'cordon-d'];
  const resources = () => stage.open('scheduler/taints-tolerations');

  it('a Pod that all nodes refuse goes aside, and comes back when its refusal may be gone', async () => {
    const told = await play(await resources(), 1, ...cordonAll, /is set aside/);
    expect(told).toContain('Node a is rejected by cordon: node(s) were unschedulable.');
    const moments = await stage.simulator.send([{ do: 'choose', id: 'label-a' }]);
    expect(sentencesOf(moments)).not.toContainEqual(expect.stringMatching(/requeued/));
    const after = await stage.simulator.send([{ do: 'choose', id: 'cordon-a' }]);
    expect(sentencesOf(after)).toContainEqual(expect.stringMatching(/requeued/));
  });

  it('the reader’s weight counts in the next total', async () => {
    const told = await play(await resources(), 1, 'more-room', /passes/);
    expect(told).toContainEqual(expect.stringMatching(/room \d+ times 2, for a total of/));
    const less = await stage.simulator.send([{ do: 'choose', id: 'less-room' }]);
    expect(sentencesOf(less)).toEqual(['Points for room now count 1 time.']);
  });
});

describe('the simulation of requests', () => {
  it('a Pod waits until room is free, and nothing is told that comes later in the course', async () => {
    const played = await stage.open('scheduler/node-resources-fit');
    const moments = await played.begin(1, steps(40));
    const told = sentencesOf(moments).join(' ');
    const [, pod] = /Pod (\w) must wait/.exec(told)!;
    expect(told).toMatch(new RegExp(`Pod ${pod} must wait.*frees up room.*Pod ${pod} goes to`));
    expect(JSON.stringify(moments)).not.toMatch(/taint|affinity|cordon|zone/i);
    const loads = moments.flatMap(({ cluster }) => cluster!.nodes.map(({ load }) => load!));
    expect(loads.filter(({ used, capacity }) => used > capacity)).toEqual([]);
  });
});

describe('the apiserver’s simulation', () => {
  const registry = 'apiserver/registry';
  const others = ['apiserver/authentication', 'apiserver/rbac-authorizer'];
  const etcd = ['etcd/mvcc-store', 'etcd/watch', 'etcd/txn-cas-cad'];
  const playRegistry = async (...parts: (RegExp | string)[]) =>
    play(await stage.open(registry), 1, ...parts);
  const containing = (text: string) => expect.stringContaining(text);

  it('a wrong token is 401; none is a user whom a role lets in', async () => {
    const refused = /^Rejected at/;
    const wrong = await playRegistry(
      'token',
      'token',
      refused,
      'token',
      refused,
      'role',
      /^The response/,
    );
    expect(wrong.filter((sentence) => refused.test(sentence))).toEqual([
      containing('at authentication: 401 Unauthorized.'),
      containing(
        'at authorization: 403 Forbidden: deployments.apps is forbidden: User "system:anon',
      ),
    ]);
    expect(wrong.at(-1)).toMatch(/^The response is 201 Created: web at version 2/);
  });

  it('too many replicas for the policy are 403 from admission, too few are 422 from validation', async () => {
    const refused = / Rejected at /;
    const many = await playRegistry(...Array(3).fill('replicas'), refused);
    expect(many).toContainEqual(
      containing('Rejected at admission: 403 Forbidden: admission webhook'),
    );
    const few = await play(stage.simulator, 1, 'replicas', 'replicas', refused);
    expect(few).toContainEqual(
      containing('422 Invalid: Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1'),
    );
    expect(few.at(-1)).toBe('Nothing was written, so no watcher gets an event.');
  });

  it('a race is lost by who names a version, and won by who names none', async () => {
    const race = ['verb', 'version', 'tier', 'rival'];
    const lost = await playRegistry(/^Watcher 2/, ...race, /Rejected at reading: 409 Conflict/);
    expect(lost).toContainEqual(containing('Just then, another apiserver sets the status of web'));
    const won = await play(
      stage.simulator,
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

  it('a label that changes is an object that leaves, to who watches by that label', async () => {
    const left = await playRegistry(/^Watcher 2/, 'verb', 'tier', /^Watcher 2/);
    expect(left.slice(-2)).toEqual([
      'Watcher 1 (all Deployments) receives MODIFIED web at version 3.',
      containing(
        'Watcher 2 (tier=front) receives DELETED web at version 3. To this watcher, web is gone',
      ),
    ]);
  });

  it('goes with all of the learner’s parts, each in a box, as it goes with the references', async () => {
    const inputs: SimulationInput[] = [...steps(40), { do: 'choose', id: 'rival' }, ...steps(20)];
    const references = await (await stage.open(registry)).begin(2, inputs);
    const ids = [registry, 'apiserver/label-selectors', ...others, ...etcd];
    const own = Object.fromEntries(ids.map((id) => [id, reference(id)]));
    expect(await (await stage.open(registry, own)).begin(2, inputs)).toEqual(references);
  });

  it('is played by the exercises whose parts are its guards', () => {
    const ids = ['apiserver/label-selectors', ...others];
    expect(ids.map((id) => exercise(id).simulation)).toEqual(ids.map(() => registry));
  });
});
