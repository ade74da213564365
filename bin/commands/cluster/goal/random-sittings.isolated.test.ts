// Plays random sittings, and compares what's on disk with what the learner remembers doing.
import './testing/fake-course.ts';
import { expect, it } from 'vitest';
import { openStageFiles } from '../../../../cluster/daemon/stage-files.ts';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { type Goal, getPendingStage } from '../../../../cluster/index.ts';
import { FakeCluster, fakeGoals } from './testing/fake-cluster.ts';
import { createLearner } from './testing/fake-course.ts';

interface Attempt {
  readonly goal: Goal;
  finished: number;
  /** The files that the learner wrote on the cluster, with the stage in which they did. */
  edits: [name: string, stage: number][];
}

const waysIn = [
  'goal # n',
  'piped-goal #',
  'piped-goal # --no-wait',
  'screen # n',
  'goal # --check',
];
const waysOut = ['ctrl-c', 'kill-terminal', 'down', 'leave-screen', 'reboot'];

it.each([1, 2, 3, 4, 5])('never loses or invents work, with seed %i', async (seed) => {
  const learner = createLearner();
  const getRoot = ({ throwaway }: Goal) =>
    throwaway ? getThrowawayRoot(learner.workspace) : learner.workspace;
  let state = seed;
  const pick = <T>(choices: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[Math.floor(state / 1000) % choices.length]!;
  };
  const history: string[] = [];
  const run = (line: string) => {
    history.push(line);
    return learner.run(line);
  };
  let attempts: Attempt[] = [];
  const seen = new Set<string>();

  function expectWorkKept(): void {
    for (const { goal, finished, edits } of attempts) {
      const record = openStageFiles(getRoot(goal)).read('stage');
      const cluster = new FakeCluster(getRoot(goal));
      const lost = edits.filter(([name]) => !cluster.has(name));
      const found = [record?.goal, record && getPendingStage(record), lost];
      expect(found, history.join('\n')).toEqual([goal.name, finished, []]);
    }
  }

  /** Returns the attempt that the learner is now in, if they got in. */
  async function enter(goal: Goal, way: string): Promise<Attempt | undefined> {
    const kept = attempts.find((each) => each.goal === goal);
    const replaced = attempts.filter((each) => each.goal.throwaway || !goal.throwaway);
    const output = await run(way.replace('#', goal.name));
    if (kept) {
      seen.add('continued');
      if (!way.includes('screen') && !way.includes('--check'))
        expect(output, history.join('\n')).toContain('add --restart');
      return kept;
    }
    if (way.includes('--check')) return undefined;
    if (replaced.some(({ finished }) => finished > 0)) {
      seen.add('refused');
      expect(output, history.join('\n')).toContain(way.includes('piped') ? '--leave' : 'discards');
      return undefined;
    }
    const attempt = { goal, finished: 0, edits: [] };
    attempts = [...attempts.filter((each) => !replaced.includes(each)), attempt];
    return attempt;
  }

  async function work(attempt: Attempt, sitting: number): Promise<void> {
    const { goal, finished } = attempt;
    const cluster = new FakeCluster(getRoot(goal));
    if (goal.throwaway && finished > 0 && pick([true, false, false])) {
      await run(`piped-goal ${goal.name} --restart-stage --no-wait`);
      const undone = attempt.edits.filter(([, stage]) => stage === finished);
      expect(undone.filter(([name]) => cluster.has(name))).toEqual([]);
      attempt.edits = attempt.edits.filter((edit) => !undone.includes(edit));
    }
    cluster.write(`edit-${sitting}`);
    attempt.edits.push([`edit-${sitting}`, finished]);
    // The last stage is never fixed, because a goal that's reached has nothing left to keep.
    if (finished === (goal.laterStages?.length ?? 0) || pick([true, false])) return;
    cluster.write(`fix-${finished}`);
    await run(`piped-goal ${goal.name} --check`);
    attempt.finished += 1;
  }

  for (let sitting = 0; sitting < 40; sitting++) {
    await run('up');
    const goal = pick([...fakeGoals, ...attempts.flatMap((each) => [each.goal, each.goal])]);
    const attempt = await enter(goal, pick(waysIn));
    expectWorkKept();
    if (attempt) await work(attempt, sitting);
    for (const line of [pick(waysOut), 'ctrl-c', 'leave-screen']) await run(line);
    const isOutageUnsolved = goal.kind === 'outage' && attempt?.finished === 0;
    if (attempt && (goal.name === 'control-plane' || isOutageUnsolved)) {
      await run(pick(['down', 'reboot']));
      attempts = attempts.filter((each) => each !== attempt);
    }
    expectWorkKept();
    if (attempts.length > 0 && pick([true, false, false, false, false])) {
      const left = pick(attempts);
      await run('up');
      await run(`piped-goal ${left.goal.name} --leave`);
      attempts = attempts.filter((each) => each !== left);
    }
  }
  expect(seen).toEqual(new Set(['continued', 'refused']));
});
