import { expect, it } from 'vitest';
import { strategicMergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';
import { createSchema, keyedList, objectOf, replacedList } from '../schemas.ts';

const containersSchema = createSchema({ containers: keyedList('name') });
const web = { name: 'web', image: 'web:1' };
const log = { name: 'log', image: 'log:1' };

/**
 * Tests how a strategic merge patch merges lists of objects (rules 9 and 10 in the exercise's
 * brief.md). In the schema, `keyedList('name')` declares a list whose entries are matched by their
 * `name`, the merge key.
 */
export function testListsByKey(): void {
  it('changes one container and keeps the other', () => {
    const patch = { containers: [{ name: 'log', image: 'log:2' }] };
    const after = strategicMergePatch({ containers: [web, log] }, patch, containersSchema);
    expect(
      after,
      "Rules 9 and 7: The patch changes only `log`'s image, and `web` is unchanged",
    ).toEqual({
      containers: [web, { name: 'log', image: 'log:2' }],
    });
  });

  it('treats an entry with a similar key as a different entry', () => {
    const old = [{ name: 'web2' }, { name: 'my-web' }, web];
    const patch = { containers: [{ name: 'web', image: 'web:2' }] };
    const after = strategicMergePatch({ containers: old }, patch, containersSchema);
    expect(after, 'Rule 9: Only the last old entry is named exactly `web`').toEqual({
      containers: [...old.slice(0, 2), { name: 'web', image: 'web:2' }],
    });
  });

  it('keeps the fields that a patch entry omits, and removes null ones', () => {
    const old = { ...web, tty: true, stdin: true };
    const patch = { containers: [{ name: 'web', tty: null, workingDir: '/' }] };
    const after = strategicMergePatch({ containers: [log, old] }, patch, containersSchema);
    expect(after, "Rule 9: The patch removes `web`'s tty and adds a workingDir").toEqual({
      containers: [log, { ...web, stdin: true, workingDir: '/' }],
    });
  });

  it('changes several entries, in any order', () => {
    const patch = {
      containers: [
        { name: 'log', tty: true },
        { name: 'web', tty: true },
      ],
    };
    const after = strategicMergePatch({ containers: [web, log] }, patch, containersSchema);
    expect(
      after.containers,
      'Rule 9: The patch adds tty to both old entries, and has no new ones. Compared: the containers in the result',
    ).toHaveLength(2);
    expect(
      after,
      'Rule 9: The old list is `web`, `log`, and the patch adds tty to both. The provided code reorders them as `log`, `web`',
    ).toEqual({
      containers: [
        { ...log, tty: true },
        { ...web, tty: true },
      ],
    });
  });

  it("doesn't modify the old list", () => {
    const input = [
      { containers: [web, log] },
      { containers: [{ name: 'new' }, { name: 'web', image: 'web:2' }] },
    ];
    const { args } = copyBack(strategicMergePatch, ...input, containersSchema);
    expect(args.slice(0, 2), 'Rule 10. Compared: the object and the patch after the call').toEqual(
      input,
    );
  });

  it('adds an entry with a new key, without its null fields', () => {
    const patch = { containers: [{ name: 'new', image: 'new:1', tty: null }] };
    const { containers: after } = strategicMergePatch(
      { containers: [web] },
      patch,
      containersSchema,
    );
    expect(
      after,
      'Rule 10: No old entry is named `new`. The provided code orders the list. Compared: the containers in the result',
    ).toEqual([{ name: 'new', image: 'new:1' }, web]);
  });

  it('merges later entries correctly after adding one', () => {
    const patch = { containers: [{ name: 'a' }, { name: 'b' }, { name: 'log', tty: true }] };
    const after = strategicMergePatch({ containers: [log] }, patch, containersSchema);
    expect(after, 'Rules 9 and 10: The patch adds `a` and `b`, and then changes `log`').toEqual({
      containers: [{ name: 'a' }, { name: 'b' }, { ...log, tty: true }],
    });
  });

  it('changes nothing for an empty list or an entry with only a key', () => {
    const object = { containers: [web, log] };
    for (const entries of [[], [{ name: 'web' }]])
      expect(
        strategicMergePatch(object, { containers: entries }, containersSchema),
        'Rule 9',
      ).toEqual(object);
  });

  it("uses each list's own merge key, even if it's a number", () => {
    const schema = createSchema({ ports: keyedList('containerPort') });
    const http = { containerPort: 80, name: 'http' };
    const admin = { containerPort: 8080, name: 'admin' };
    const patch = { ports: [{ containerPort: 8080, name: 'http' }] };
    expect(
      strategicMergePatch({ ports: [http, admin] }, patch, schema),
      'Rule 9: The merge key is containerPort, so the patch renames port 8080 and leaves port 80 alone',
    ).toEqual({
      ports: [http, { containerPort: 8080, name: 'http' }],
    });
  });

  it('allows any string as a key, even constructor and __proto__', () => {
    const added = [
      { name: 'constructor', tty: true },
      { name: '__proto__', tty: true },
    ];
    const after = strategicMergePatch(
      { containers: [web] },
      { containers: added },
      containersSchema,
    );
    expect(after, 'Rule 10: Neither key matches an old entry').toEqual({
      containers: [...added, web],
    });
  });

  it('merges into the first of two old entries with the same key', () => {
    const schema = createSchema({ ports: keyedList('port') });
    const udp = { port: 53, protocol: 'UDP' };
    const tcp = { port: 53, protocol: 'TCP' };
    const patch = { ports: [{ port: 53, name: 'dns' }] };
    expect(
      strategicMergePatch({ ports: [udp, tcp] }, patch, schema),
      'Rule 9: Both old entries have the port 53',
    ).toEqual({
      ports: [{ ...udp, name: 'dns' }, tcp],
    });
  });

  it('merges lists inside an entry using their own part of the schema', () => {
    const variables = keyedList('name');
    const entry = keyedList('name', { env: variables, args: replacedList });
    const schema = createSchema({ spec: objectOf({ containers: entry }) });
    const old = { ...web, args: ['a'], env: [{ name: 'A', value: '1' }, { name: 'B' }] };
    const change = { name: 'web', args: ['b'], env: [{ name: 'A', value: '2' }] };
    const patch = { spec: { containers: [change] } };
    const after = strategicMergePatch({ spec: { containers: [old, log] } }, patch, schema);
    expect(
      after,
      "Rule 9: The patch changes only A in web's env. The schema for an entry is the `fields` of containers, where env is merged by name and args is replaced",
    ).toEqual({
      spec: {
        containers: [{ ...web, args: ['b'], env: [{ name: 'A', value: '2' }, { name: 'B' }] }, log],
      },
    });
  });

  it('strips nested null fields from a new entry', () => {
    const resources = { limits: null, requests: {} };
    const patch = { containers: [{ name: 'new', resources }] };
    const after = strategicMergePatch({ containers: [] }, patch, containersSchema);
    expect(after, 'Rule 10').toEqual({
      containers: [{ name: 'new', resources: { requests: {} } }],
    });
  });

  it("doesn't merge lists inside an entry that isn't in the schema", () => {
    const schema = createSchema({ containers: keyedList('name'), args: keyedList('name') });
    const [old, change] = ['a', 'b'].map((name) => ({ name: 'web', args: [{ name }] }));
    const after = strategicMergePatch({ containers: [old] }, { containers: [change] }, schema);
    expect(after, 'Rule 9: The schema has a top-level args, but no fields for a container').toEqual(
      {
        containers: [change],
      },
    );
  });
}
