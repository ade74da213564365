import { runRemoteBatch } from '../../boundary/remote-batch.ts';
import { runBatchLocally } from './local-batch.ts';

/**
 * Runs one of the suite's functions inside the sandbox, next to `target`, which must come from the
 * learner's code. The function is sent as source text, so it can only use its arguments and the
 * standard globals. Its result stays in the sandbox, where the learner's code can use it directly,
 * with its own `this`. Don't keep it for a later test, which gets a new sandbox after a crash.
 */
export function runBeside<Args extends unknown[], Result>(
  target: object,
  work: (...args: Args) => Result,
  ...args: Args
): Result {
  const steps = [
    { on: target, get: 'constructor' },
    // The constructor of any class or function is `Function`, which compiles source text.
    { on: 0, get: 'constructor' },
    { on: 1, args: [`return ${work}`] },
    { on: 2 },
    { on: 3, args },
  ];
  const outcome = (runRemoteBatch(steps, '(steps not shown)') ?? runBatchLocally(steps)).at(-1)!;
  if ('error' in outcome) throw outcome.error;
  return outcome.value as Result;
}
