import type { Coroutine } from './coroutine.ts';
import { flattenTests, type Group, type Hook, isGroup, type Test } from './group.ts';

/** Wraps what a test or hook threw, which can be any value, even undefined. */
export interface Failure {
  readonly error: unknown;
}

/** Observes a run and can stop it. */
export interface RunListener {
  /** Once this is true, no further test or group starts. */
  readonly stopped: boolean;
  /** Returns true if the test doesn't need to run. */
  shouldSkip?(test: Test): boolean;
  /** Called before each test and its hooks, and before a group's beforeAll hooks. */
  onTestStart(id: string): void;
  /** Waits for whatever a test has left running, and returns the failure that counts. */
  settle?(test: Test, failure: Failure | null): Coroutine<Failure | null>;
  /** Called after a test and its hooks, with their first failure. */
  onTestEnd(test: Test, failure: Failure | null): void;
  /** Called when beforeAll or afterAll fails. If beforeAll fails, none of the group's tests run. */
  onGroupFailure(group: Group, failure: Failure): void;
}

/** The beforeEach and afterEach hooks of a test's enclosing groups, in execution order. */
interface EachHooks {
  readonly before: readonly Hook[];
  readonly after: readonly Hook[];
}

/**
 * Runs a group's tests in source order. Hooks run in vitest's order: teardown is the reverse of
 * setup.
 */
export function* runTests(
  group: Group,
  listener: RunListener,
  inherited: EachHooks = { before: [], after: [] },
): Coroutine<void> {
  const { beforeAll, beforeEach, afterEach, afterAll } = group.hooks;
  if (!flattenTests(group).some((test) => shouldRun(test, listener))) return;
  if (beforeAll.length > 0) listener.onTestStart(['beforeAll', ...group.titles].join(' > '));
  const eachHooks = {
    before: [...inherited.before, ...beforeEach],
    after: [...afterEach.toReversed(), ...inherited.after],
  };
  const failure = yield* runWithHooks(beforeAll, afterAll.toReversed(), function* () {
    for (const member of group.members) {
      if (isGroup(member)) yield* runTests(member, listener, eachHooks);
      else yield* runTest(member, listener, eachHooks);
    }
  });
  if (failure) listener.onGroupFailure(group, failure);
}

function* runTest(
  test: Test,
  listener: RunListener,
  { before, after }: EachHooks,
): Coroutine<void> {
  const { run } = test;
  if (!shouldRun(test, listener)) return;
  listener.onTestStart(test.id);
  const failure = yield* runWithHooks(before, after, function* () {
    yield run!();
  });
  listener.onTestEnd(test, listener.settle ? yield* listener.settle(test, failure) : failure);
}

function shouldRun(test: Test, listener: RunListener): boolean {
  return test.run !== null && !listener.stopped && !listener.shouldSkip?.(test);
}

/**
 * Runs `work` between hooks and returns the first failure. If a `before` hook fails, the work is
 * skipped, but the `after` hooks still run.
 */
function* runWithHooks(
  before: readonly Hook[],
  after: readonly Hook[],
  work: () => Coroutine<void>,
): Coroutine<Failure | null> {
  let cleanups: Hook[] = [];
  const failure = yield* catchFailure(function* () {
    cleanups = yield* runHooks(before);
    yield* work();
  });
  const teardownFailure = yield* catchFailure(function* () {
    yield* runHooks(after);
    yield* runHooks(cleanups.reverse());
  });
  return failure ?? teardownFailure;
}

/** Runs hooks until one throws, and returns the cleanup functions that they returned. */
function* runHooks(hooks: readonly Hook[]): Coroutine<Hook[]> {
  const cleanups: Hook[] = [];
  for (const hook of hooks) {
    const result = yield hook();
    if (typeof result === 'function') cleanups.push(result as Hook);
  }
  return cleanups;
}

function* catchFailure(work: () => Coroutine<void>): Coroutine<Failure | null> {
  try {
    yield* work();
    return null;
  } catch (error) {
    return { error };
  }
}
