import { msg } from '../../text/messages.ts';
import { listDescendants, type Node, splitCall } from '../syntax/syntax-tree.ts';
import { neverRight } from './evidence.ts';
import type { Rule } from './rule.ts';

const schedulerPattern =
  /^(?:(?:globalThis|global|window|process)\.)?(set(?:Timeout|Interval|Immediate)|queueMicrotask|nextTick)$/;

/** Traps in postponing work. Every suite is synchronous, so it checks before that work is done. */
export const asyncRules: readonly Rule[] = [
  {
    name: 'no-await',
    on: /^await$/,
    test: () => true,
    evidence: neverRight,
    message: msg(
      "The tests don't wait for the code after `await`. The exercises are synchronous, so remove `async` and `await`.",
    ),
  },
  {
    name: 'no-async-function',
    on: /^async$/,
    test: ({ parent }) => !listDescendants(parent).some(({ name }) => name === 'await'),
    evidence: neverRight,
    message: msg(
      'An `async` function returns a Promise instead of its result or its error. The exercises are synchronous, so remove `async` and `await`.',
    ),
  },
  {
    name: 'no-deferred-callback',
    on: /^Call/,
    test: findScheduler,
    evidence: neverRight,
    message: msg(
      "The tests don't wait for a callback that's passed to `{fix}`. Do the work right away, or remember when it's due and check the time in a later call.",
    ),
  },
];

/** Returns the name of the timer function or promise method that a call hands its callback to. */
function findScheduler(call: Node): string | undefined {
  const { callee, property } = splitCall(call);
  const name = /^(then|catch|finally)$/.test(property)
    ? property
    : schedulerPattern.exec(callee)?.[1];
  // The learner's own function of that name may well be synchronous.
  return name && !call.file.definitions.has(name) ? name : undefined;
}
