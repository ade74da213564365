import { msg, t } from '../text/messages.ts';

const grade = msg('To run the course\'s tests on your file, use "npx course grade".');
const list = msg('To see what you\'ve done and what comes next, use "npx course list".');
const launch = msg('To start, or to continue where you stopped, use "npx course launch".');

/** Advice for commands that other tools have, where the closest spelling would be the wrong one. */
const suggestions = new Map([
  ['test', [grade, msg('To run your own tests, use "npx vitest".')]],
  ['check', [grade, msg('To check your setup, use "npx course doctor".')]],
  ['run', [grade, msg('To run the file by itself, use "node FILE".')]],
  ['goal', [msg('To practice on a cluster, use "npx course cluster goal".')]],
  ['submit', [msg('To pack your work for a class, use "npx course hand-in".')]],
  ['status', [list, msg('To check on your cluster, use "npx course cluster status".')]],
  ['progress', [list]],
  ['next', [list, launch]],
  ['start', [launch]],
  ['continue', [launch]],
  ['resume', [launch]],
]);

const resetAdvice = [
  msg('To start the whole course over, use "npx course init --fresh" in your workspace.'),
  msg('To reset one exercise, use "npx course reset EXERCISE".'),
];

/** A common guess that isn't a command: an error in Commander's words, and messages that advise. */
export interface WrongGuess {
  readonly error: string;
  readonly advice: readonly string[];
}

export function findWrongGuess([name = '', ...rest]: readonly string[]): WrongGuess | undefined {
  if (name === 'reset' && rest.includes('--all'))
    return { error: "error: unknown option '--all'", advice: resetAdvice };
  const advice = suggestions.get(name);
  return advice && { error: `error: unknown command '${name}'`, advice };
}

export function formatWrongGuess({ error, advice }: WrongGuess): string {
  return [error, ...advice.map((message) => t(message))].join('\n');
}
