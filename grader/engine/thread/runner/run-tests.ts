import { type Group, type Hook, isGroup, type Test, testsOf } from './group.ts';
import type { Steps } from './steps.ts';

/** What made a test or the hooks of a group fail; it may be anything, also undefined. */
export interface Failure {
  readonly error: unknown;
}

/** Told of a run. */
export interface Listener {
  /** From now on no other test or group is begun. */
  readonly stopped: boolean;
  /** True for a test that need not run. */
  isNeedless?(test: Test): boolean;
  /** Before each test with its hooks, and before the beforeAll hooks of a group. */
  begin(): void;
  /** After a test and its hooks; their first failure counts. */
  end(test: Test, failure: Failure | null): void;
  /** beforeAll or afterAll has failed. After the former none of the group's tests is run. */
  failGroup(group: Group, failure: Failure): void;
}

/** What the groups around a test do before and after each, in the order in which it is done. */
interface Around {
  readonly before: readonly Hook[];
  readonly after: readonly Hook[];
}

/** Runs the tests of a group in the order of the text, with hooks in vitest's order: the last one set up is the first one taken down. */
export function* runTests(
  group: Group,
  listener: Listener,
  around: Around = { before: [], after: [] },
): Steps<void> {
  const { beforeAll, beforeEach, afterEach, afterAll } = group.hooks;
  if (listener.stopped || !testsOf(group).some(({ run }) => run)) return;
  if (beforeAll.length > 0) listener.begin();
  const each = {
    before: [...around.before, ...beforeEach],
    after: [...afterEach.toReversed(), ...around.after],
  };
  const failure = yield* runBetween(beforeAll, afterAll.toReversed(), function* () {
    for (const member of group.members)
      if (isGroup(member)) yield* runTests(member, listener, each);
      else yield* runTest(member, listener, each);
  });
  if (failure) listener.failGroup(group, failure);
}

function* runTest(test: Test, listener: Listener, { before, after }: Around): Steps<void> {
  const { run } = test;
  if (!run || listener.stopped || listener.isNeedless?.(test)) return;
  listener.begin();
  listener.end(
    test,
    yield* runBetween(before, after, function* () {
      yield run();
    }),
  );
}

/** Does some work between hooks. Where those before it fail it is left out, those after it run nevertheless. Gives the first failure. */
function* runBetween(
  before: readonly Hook[],
  after: readonly Hook[],
  work: () => Steps<void>,
): Steps<Failure | null> {
  let cleanUps: Hook[] = [];
  const failure = yield* catchFailure(function* () {
    cleanUps = yield* runHooks(before);
    yield* work();
  });
  const later = yield* catchFailure(function* () {
    yield* runHooks(after);
    yield* runHooks(cleanUps.reverse());
  });
  return failure ?? later;
}

/** Runs hooks up to the first that throws; gives the functions that they return, which clean up. */
function* runHooks(hooks: readonly Hook[]): Steps<Hook[]> {
  const cleanUps: Hook[] = [];
  for (const hook of hooks) {
    const result = yield hook();
    if (typeof result === 'function') cleanUps.push(result as Hook);
  }
  return cleanUps;
}

function* catchFailure(work: () => Steps<void>): Steps<Failure | null> {
  try {
    yield* work();
    return null;
  } catch (error) {
    return { error };
  }
}
