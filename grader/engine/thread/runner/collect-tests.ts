import { raiseSuiteError, SuiteError } from '../suite-error.ts';
import type { Coroutine } from './coroutine.ts';
import { type Group, type Hook, type HookName, isGroup } from './group.ts';

/** The group whose callback is currently running. */
let currentGroup: Group | undefined;
const takenIds = new Set<string>();

/**
 * Collects the tests that `load` defines. As in vitest, a `describe` callback runs after the code
 * that encloses it.
 */
export function* collectTests(load: () => void): Coroutine<Group> {
  takenIds.clear();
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
  const { members, skipped, titles, origin } = group;
  if (members.length === 0 && !skipped)
    throw new SuiteError(`there are no tests in ${titles.join(' > ') || 'it'}`, origin.stack);
  for (const member of members) {
    if (isGroup(member)) yield* collectGroup(member);
  }
}

/** Adds a test to the current group. A test without a body is a todo. */
export function addTest(title: string, body: (() => unknown) | null, skipped: boolean): void {
  const { titles, members, skipped: groupSkipped } = requireCurrentGroup('it');
  const run = skipped || groupSkipped ? null : body;
  const name = run ? claimName(titles, title) : title;
  const test = { id: [...titles, name].join(' > '), group: titles[0] ?? title, name, run };
  members.push(titles.length > 0 ? test : { ...test, origin: new Error() });
}

/** Results are stored by id, so a repeated title gets a number: `adds`, `adds (2)`. */
function claimName(titles: readonly string[], title: string): string {
  for (let count = 1; ; count += 1) {
    const name = count === 1 ? title : `${title} (${count})`;
    const id = [...titles, name].join(' > ');
    if (takenIds.has(id)) continue;
    takenIds.add(id);
    return name;
  }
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
  if (!currentGroup) raiseSuiteError(`${caller} can't be called inside a test or a hook`);
  return currentGroup;
}

function createGroup(titles: readonly string[], skipped: boolean, define: () => unknown): Group {
  const hooks = { beforeAll: [], beforeEach: [], afterEach: [], afterAll: [] };
  return { titles, skipped, members: [], hooks, define, origin: new Error() };
}
