import { type Group, type Hook, type HookName, isGroup } from './group.ts';
import type { Steps } from './steps.ts';

/** The group whose text runs at present. */
let open: Group | undefined;

/** Collects the tests of a suite, whose text `load` runs. As in vitest, the inside of a group runs after the text around it. */
export function* collectTests(load: () => void): Steps<Group> {
  const file = makeGroup([], false, load);
  yield* fill(file);
  return file;
}

function* fill(group: Group): Steps<void> {
  open = group;
  try {
    yield group.define();
  } finally {
    open = undefined;
  }
  if (group.members.length === 0 && !group.skipped)
    throw new Error(`there are no tests in ${group.titles.join(' > ') || 'it'}`);
  for (const member of group.members) if (isGroup(member)) yield* fill(member);
}

/** Adds a test to the group whose text runs; one without a body is still to be written. */
export function addTest(name: string, body: (() => unknown) | null, skipped: boolean): void {
  const { titles, members, skipped: allSkipped } = groupAround('it');
  const all = [...titles, name];
  const run = skipped || allSkipped ? null : body;
  members.push({ id: all.join(' > '), group: all[0]!, name, run });
}

/** Adds a group to the one whose text runs. */
export function addGroup(title: string, body: (() => unknown) | null, skipped: boolean): void {
  const around = groupAround('describe');
  const isSkipped = skipped || around.skipped || !body;
  around.members.push(makeGroup([...around.titles, title], isSkipped, body ?? (() => {})));
}

/** Adds a hook to the group whose text runs. */
export function addHook(name: HookName, hook: Hook): void {
  groupAround(name).hooks[name].push(hook);
}

function groupAround(word: string): Group {
  if (!open) throw new Error(`${word} can't be called inside a test or a hook`);
  return open;
}

function makeGroup(titles: readonly string[], skipped: boolean, define: () => unknown): Group {
  const hooks = { beforeAll: [], beforeEach: [], afterEach: [], afterAll: [] };
  return { titles, skipped, members: [], hooks, define };
}
