import type { Coroutine } from './coroutine.ts';
import { type Group, type Hook, type HookName, isGroup } from './group.ts';

/** The group whose callback is currently running. */
let currentGroup: Group | undefined;

/**
 * Collects the tests that `load` defines. As in vitest, a `describe` callback runs after the code
 * that encloses it.
 */
export function* collectTests(load: () => void): Coroutine<Group> {
  const file = createGroup([], false, load);
  yield* collectGroup(file);
  return file;
}

function* collectGroup(group: Group): Coroutine<void> {
  currentGroup = group;
  try {
    yield group.define();
  } finally {
    currentGroup = undefined;
  }
  if (group.members.length === 0 && !group.skipped)
    throw new Error(`there are no tests in ${group.titles.join(' > ') || 'it'}`);
  for (const member of group.members) {
    if (isGroup(member)) yield* collectGroup(member);
  }
}

/** Adds a test to the current group. A test without a body is a todo. */
export function addTest(name: string, body: (() => unknown) | null, skipped: boolean): void {
  const { titles, members, skipped: groupSkipped } = requireCurrentGroup('it');
  const path = [...titles, name];
  const run = skipped || groupSkipped ? null : body;
  members.push({ id: path.join(' > '), group: path[0]!, name, run });
}

/** Adds a nested group to the current group. */
export function addGroup(title: string, body: (() => unknown) | null, skipped: boolean): void {
  const parent = requireCurrentGroup('describe');
  const isSkipped = skipped || parent.skipped || !body;
  parent.members.push(createGroup([...parent.titles, title], isSkipped, body ?? (() => {})));
}

/** Adds a hook to the current group. */
export function addHook(name: HookName, hook: Hook): void {
  requireCurrentGroup(name).hooks[name].push(hook);
}

function requireCurrentGroup(caller: string): Group {
  if (!currentGroup) throw new Error(`${caller} can't be called inside a test or a hook`);
  return currentGroup;
}

function createGroup(titles: readonly string[], skipped: boolean, define: () => unknown): Group {
  const hooks = { beforeAll: [], beforeEach: [], afterEach: [], afterAll: [] };
  return { titles, skipped, members: [], hooks, define };
}
