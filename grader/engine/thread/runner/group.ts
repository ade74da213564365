/** A collected test. */
export interface Test {
  /** The titles of its groups and its own, joined. Unique, and stable across runs. */
  readonly id: string;
  /** The outermost title. */
  readonly group: string;
  readonly name: string;
  /** Null for a skipped or todo test. */
  readonly run: (() => unknown) | null;
  /** Its stack leads to the definition. Only set outside any `describe`. */
  readonly origin?: Error;
}

/** A `describe` block or the whole file, with its tests and groups in source order. */
export interface Group {
  /** The titles of the enclosing groups, followed by its own. Empty for the file. */
  readonly titles: readonly string[];
  readonly skipped: boolean;
  readonly members: (Test | Group)[];
  readonly hooks: Readonly<Record<HookName, Hook[]>>;
  /** The `describe` callback. */
  readonly define: () => unknown;
  /** Its stack leads to the definition. */
  readonly origin: Error;
}

export type HookName = 'beforeAll' | 'beforeEach' | 'afterEach' | 'afterAll';
export type Hook = () => unknown;

export function isGroup(member: Test | Group): member is Group {
  return 'members' in member;
}

/** Returns the tests in a group and its nested groups in source order, except the skipped ones. */
export function flattenTests({ members }: Group): Test[] {
  return members.flatMap((member) => {
    if (isGroup(member)) return flattenTests(member);
    return member.run ? [member] : [];
  });
}

/** Returns a copy of the group in which every test except `id` is skipped. */
export function skipAllExcept(group: Group, id: string): Group {
  const members = group.members.map((member) => {
    if (isGroup(member)) return skipAllExcept(member, id);
    return member.id === id ? member : { ...member, run: null };
  });
  return { ...group, members };
}
