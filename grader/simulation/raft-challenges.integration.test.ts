import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ChallengeRun } from '../../exercises/etcd/raft-log-replication/simulation/challenge-run.ts';
import { challenges } from '../../exercises/etcd/raft-log-replication/simulation/challenges.ts';
import type { RaftClasses } from '../../exercises/etcd/raft-log-replication/simulation/peer.ts';
import { RaftWorld } from '../../exercises/etcd/raft-log-replication/simulation/raft-world.ts';
import type { RaftPanel } from '../../exercises/simulation/index.ts';
import { transformLearnerFile } from '../engine/submission/learner-code.ts';
import { loadTrusted } from './load-simulation.ts';
import { Player, solutions } from './testing/raft-player.ts';
import {
  getExercise,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const election = 'etcd/raft-leader-election';
const replication = 'etcd/raft-log-replication';

function listFiles(id: string): string[] {
  const { answerKey } = getExercise(id);
  return ['accepted', 'released'].flatMap((folder) =>
    readdirSync(join(answerKey, folder)).map((name) => `${folder}/${name}`),
  );
}

async function loadClasses(electionFile: string, logFile: string): Promise<RaftClasses> {
  const load = async (id: string, file: string) => {
    const source = readFileSync(join(getExercise(id).answerKey, file), 'utf8');
    return loadTrusted((await transformLearnerFile(file, source)).code, file);
  };
  const modules = {
    ...(await load(election, electionFile)),
    ...(await load(replication, logFile)),
  };
  return modules as unknown as RaftClasses;
}

const references = await loadClasses('reference.ts', 'reference.ts');
const filePairs = [
  ['reference.ts', 'reference.ts'],
  ...listFiles(election).map((file) => [file, 'reference.ts']),
  ...listFiles(replication).map((file) => ['reference.ts', file]),
] as [string, string][];

describe.each(challenges)('the challenge $id', (challenge) => {
  const solve = solutions[challenge.id]!;

  it.each(filePairs)('is only won with the safeguard off, with %s and %s', async (...files) => {
    const classes = await loadClasses(...files);
    const player = new Player(new ChallengeRun(classes, challenge));
    solve(player);
    expect(player.run.frame().challenge).toMatchObject({
      isWon: true,
      text: expect.stringMatching(/^You broke Raft! .* That's why /),
    });
    expect(player.narration.join('\n')).not.toMatch(/of term 0|is violated|data is lost/);
    const ending = player.watchReplay();
    expect(ending.over).toBe('This is where the safeguard stops your attack.');
    expect(ending.sentences.at(-1)).toMatch(/^Node \d (refuses to vote|now votes) for node \d, /);

    const guarded = new Player(new ChallengeRun(classes, { ...challenge, flaw: {} }));
    solve(guarded);
    expect(guarded.hasWon).toBe(false);

    const idle = new Player(new ChallengeRun(classes, challenge));
    for (let count = 0; count < 200; count++) idle.run.step();
    expect(idle.hasWon).toBe(false);
  });

  it.each([2, 5])('is rarely won by a random choice in one of %i inputs', (odds) => {
    const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
    const wins = seeds.filter((seed) => {
      const random = seededRandom(seed);
      const run = new ChallengeRun(references, challenge);
      for (let count = 0; count < 100; count++) {
        const choices = run.choices().filter(({ id, why }) => !why && id !== 'hint');
        if (choices.length === 0) return true;
        if (random.intn(odds) === 0) run.choose(choices[random.intn(choices.length)]!.id);
        else run.step();
      }
      return run.frame().challenge!.isWon;
    });
    expect(wins.length).toBeLessThan(15);
  });

  it('adds each of its two hints to the task', () => {
    const player = new Player(new ChallengeRun(references, challenge));
    player.choose('hint', 'hint', 'wait');
    expect(player.run.frame().challenge!.text).toMatch(/^Challenge \d: .* Hint 1: .* Hint 2: /);
    expect(player.run.choices().at(-1)).toMatchObject({ id: 'hint', why: expect.any(String) });
  });
});

it('says when the race of the third challenge is over', () => {
  const player = new Player(new ChallengeRun(references, challenges[2]!));
  expect(player.run.frame().challenge!.text).not.toContain('no candidate left');
  player.choose('wait', 'wait');
  expect(player.run.frame().challenge!.text).toContain('Term 1 has no candidate left.');
});

describe("with the learner's files in sandboxes", () => {
  const harness = new SimulationHarness();
  const files = { [election]: readReference(election), [replication]: readReference(replication) };

  it.each(challenges)('$id is won and replayed, whatever came before', async (challenge) => {
    const player = new Player(new ChallengeRun(references, challenge));
    solutions[challenge.id]!(player);
    const frames = await (await harness.open(replication, files)).begin(7, [
      ...steps(9),
      { do: 'choose', id: challenge.id },
      ...player.inputs,
      ...steps(20),
    ]);
    expect(frames.at(-1)).toMatchObject({
      failed: false,
      sentences: player.watchReplay().sentences,
    });
  });

  it('blames a file that lets the attack through with the safeguard on', async () => {
    const forgets = files[election].replace('config.hardState?.vote ?? 0', '0');
    const player = new Player(new ChallengeRun(references, challenges[2]!));
    solutions.forgetful!(player);
    const simulator = await harness.open(replication, { [election]: forgets });
    const start = { do: 'choose', id: 'forgetful' } as const;
    const frames = await simulator.begin(1, [start, ...player.inputs, ...steps(20)]);
    expect(frames.at(-1)).toMatchObject({ failed: true, over: expect.stringContaining('a bug') });
  });
});

describe('the picture and the narration', () => {
  const start = async () => new RaftWorld(await loadClasses('reference.ts', 'reference.ts'), 1, {});
  const listMessages = (world: RaftWorld) => (world.frame().panels![0] as RaftPanel).messages;

  it.each([
    ['cut-1', 'join-1'],
    ['part', 'mend'],
  ])("don't bring back a message that was drawn as lost, after %s and %s", async (cut, mend) => {
    const world = await start();
    world.choose(cut);
    world.runUntil(() => listMessages(world).some(({ isCut }) => isCut), 50);
    const messages = listMessages(world);
    expect(messages.some(({ isCut }) => isCut)).toBe(true);
    world.choose(mend);
    expect(listMessages(world)).toEqual(messages.filter(({ isCut }) => !isCut));
  });

  it('only mention a heartbeat if nothing else happens', async () => {
    const world = await start();
    world.choose('cut-1');
    const ticks = Array.from({ length: 80 }, () => {
      world.step();
      return world.narration;
    });
    const withHeartbeats = ticks.filter((sentences) => sentences.join().includes('heartbeat'));
    expect(withHeartbeats.length).toBeGreaterThan(5);
    expect(withHeartbeats.flat().every((text) => text.includes('its heartbeat'))).toBe(true);
  });
});
