// Each file in transcripts/ has commands after `$ `, each followed by its output. To add a case,
// write its commands and run this file with RECORD=1. testing/fake-learner.ts lists the commands.
import './testing/fake-course.ts';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { findKeptStages } from './kept-goal.ts';
import { fakeGoals } from './testing/fake-cluster.ts';
import { createLearner } from './testing/fake-course.ts';

const transcripts = join(import.meta.dirname, 'transcripts');

it.each(readdirSync(transcripts))('%s', async (name) => {
  const path = join(transcripts, name);
  const learner = createLearner();
  let actual = '';
  for (const line of readFileSync(path, 'utf8').split('\n')) {
    if (line.startsWith('## ')) actual += `${actual && '\n'}${line}\n`;
    if (line.startsWith('$ ')) actual += `${line}\n${tidy(await learner.run(line.slice(2)))}`;
  }
  if (process.env.RECORD === '1') writeFileSync(path, actual);
  expect(actual).toBe(readFileSync(path, 'utf8'));
});

/** Indents the output, and leaves out blank lines and the path of the temporary directory. */
function tidy(output: string): string {
  const lines = output.replace(/cd .*?&&/gs, 'cd my-cluster &&').split('\n');
  return lines.flatMap((line) => (line.trim() ? `    ${line.trimEnd()}\n` : [])).join('');
}

const waysToLeave = ['ctrl-c', 'kill-terminal', 'down', 'leave-screen', 'reboot'];

it.each([1, 2, 3])('never loses or invents a finished stage, with seed %i', async (seed) => {
  const learner = createLearner();
  const roots = [learner.workspace, getThrowawayRoot(learner.workspace)];
  let state = seed;
  const pick = <T>(choices: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length]!;
  };
  const history: string[] = [];
  const run = (line: string) => {
    history.push(line);
    return learner.run(line);
  };
  const names = fakeGoals.map(({ name }) => name);
  let sittingsAtRisk = 0;
  for (let sitting = 0; sitting < 30; sitting++) {
    const before = await findKeptStages(roots);
    if (before.length > 0) sittingsAtRisk++;
    const name = pick([...names, ...before.flatMap(({ goal }) => [goal, goal])]);
    const isKept = before.some(({ goal }) => goal === name);
    const begin = pick([`goal ${name} n`, `screen ${name} n`, `goal ${name} --check`]);
    await run('up');
    if (isKept && pick([true, false, false])) await run(`goal ${name} --restart-stage --no-wait n`);
    await run(begin);
    expect(await findKeptStages(roots), history.join('\n')).toEqual(before);
    // The last stage is never fixed, because a goal that's reached has nothing left to keep.
    const finished = before.find(({ goal }) => goal === name)?.finished ?? 0;
    const stagesLeft = (fakeGoals[names.indexOf(name)]!.laterStages?.length ?? 0) - finished;
    if (
      begin.endsWith(' n') &&
      (isKept || before.length === 0) &&
      stagesLeft > 0 &&
      pick([true, false])
    ) {
      await run('fix');
      await run(`goal ${name} --check`);
    }
    const kept = await findKeptStages(roots);
    for (const line of [pick(waysToLeave), 'ctrl-c', 'leave-screen']) await run(line);
    expect(await findKeptStages(roots), history.join('\n')).toEqual(kept);
    if (pick([true, false, false, false, false, false])) await run('goal --leave');
  }
  expect(sittingsAtRisk).toBeGreaterThan(0);
});
