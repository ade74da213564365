import { expect, it } from 'vitest';
import { followGoal, hearLine, lookForAMoment } from './follow-goal.ts';

let ms = 0;
const pace = {
  now: () => ms,
  pause: async () => {
    ms += 500;
  },
};

/** Gives one answer after the other, and the last one for ever. */
function answers(...all: (string | undefined | Error)[]) {
  return async () => {
    const next = all.length > 1 ? all.shift() : all[0];
    if (next instanceof Error) throw next;
    return next;
  };
}

it('whoever follows a goal hears each thing that is missing once, until it is reached', async () => {
  const told: string[] = [];
  const listener = {
    tellMissing: (text: string) => told.push(text),
    wantsHint() {},
    missesShell() {},
  };
  const look = answers('0 of 2', '0 of 2', new Error('no leader'), '1 of 2', undefined);
  expect(await followGoal(look, listener, pace)).toBe(true);
  expect(told).toEqual(['0 of 2', 'The cluster returned an error: no leader', '1 of 2']);
});

it('a check waits for what was just mended', async () => {
  expect(await lookForAMoment(answers('0 of 2', '1 of 2', undefined), pace)).toBeUndefined();
});

it('a check gives up when nothing changes any more', async () => {
  expect(await lookForAMoment(answers('0 of 2', '1 of 2'), pace)).toBe('1 of 2');
});

it('only an empty line asks for a hint, and a command does not', () => {
  const heard: string[] = [];
  const listener = {
    wantsHint: () => heard.push('hint'),
    missesShell: () => heard.push('shell'),
  };
  for (const line of ['', 'kubectl get pods', ' ']) hearLine(line, listener);
  expect(heard).toEqual(['hint', 'shell', 'hint']);
});
