import { findFailingCall } from '../../report/choose-calls.ts';
import {
  type Declarations,
  isClassWith,
  isEdited,
  listDependencies,
  parseDeclarations,
} from '../../syntax/declarations.ts';
import type { Step } from '../../verdict/rules/steps.ts';
import { isFailure } from '../../verdict/rules/test-state.ts';
import type { RawTest } from '../thread/raw-run.ts';

interface Solution {
  readonly steps: readonly Step[];
  readonly stub: string;
  readonly source: string;
}

/**
 * If the first failing test calls code that uses another failing function, marks that function's
 * test as the root cause.
 *
 * The function must have been edited, and must fail in the first step that's about it. Otherwise it
 * may only be failing because the learner hasn't reached that step yet.
 */
export function markRootCause(tests: readonly RawTest[], solution: Solution): readonly RawTest[] {
  const first = tests.find(({ status }) => status !== 'passed');
  if (!first || !isFailure(first)) return tests;
  const others = tests.filter((test) => isFailure(test) && getCallee(test) !== getCallee(first));
  if (others.length === 0) return tests;
  const stub = parseDeclarations(solution.stub);
  const file = parseDeclarations(solution.source);
  const dependencies = listDependencies(findDeclaration(getCallee(first), stub), file);
  const root = others.find((test) => {
    const name = getCallee(test);
    const step = solution.steps[Math.min(...(stub.get(name)?.steps ?? [])) - 1];
    return (
      dependencies.includes(name) && step?.groups.includes(test.group) && isEdited(name, stub, file)
    );
  });
  return tests.map((test) => (test === root ? { ...test, isRootCause: true } : test));
}

/** Returns the failing call's function, such as `podRequest` or `controller.sync`. */
function getCallee({ did }: RawTest): string {
  return /^([\w$.]+)\(/.exec(did[findFailingCall(did)] ?? '')?.[1] ?? '';
}

/** Returns a function's own name, or the name of a method's class. */
function findDeclaration(callee: string, stub: Declarations): string {
  const method = callee.split('.')[1];
  if (method === undefined) return callee;
  const owners = [...stub].filter(([, declaration]) => isClassWith(method, declaration));
  return owners.length === 1 ? owners[0]![0] : '';
}
