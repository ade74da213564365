import { expect, it } from 'vitest';
import { strategicMergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';
import { createSchema, keyedList, objectOf } from '../schemas.ts';

const schema = createSchema({ containers: keyedList('name') });
const web = { name: 'web', image: 'web:1' };
const log = { name: 'log', image: 'log:1' };

/** Tests the `$patch: delete` and `$patch: replace` directives in lists (rules 11 and 12). */
export function testDeletingEntries(): void {
  it('removes one container with $patch: delete and keeps the other', () => {
    const patch = { containers: [{ name: 'log', $patch: 'delete' }] };
    const after = strategicMergePatch({ containers: [web, log] }, patch, schema);
    const text = JSON.stringify(after);
    const hasOnlyPatchEntry = text.includes('"log"') && !text.includes(log.image);
    expect(
      after,
      `Rule ${hasOnlyPatchEntry ? 12 : 11}: The patch's only entry is { name: 'log', $patch: 'delete' }`,
    ).toEqual({ containers: [web] });
  });

  it('removes every entry with the key of a $patch: delete, if there are any', () => {
    const patch = { containers: [{ name: 'log', $patch: 'delete' }] };
    const twice = strategicMergePatch({ containers: [log, web, { name: 'log' }] }, patch, schema);
    expect(twice, 'Rule 11: The patch deletes `log`, and two old entries have that name').toEqual({
      containers: [web],
    });
    const missing = strategicMergePatch({ containers: [web] }, patch, schema);
    expect(missing, "Rule 11: The patch deletes `log`, which isn't in the old list").toEqual({
      containers: [web],
    });
  });

  it('deletes several entries and keeps those with similar keys', () => {
    const deleted = ['log', 'web'].map((name) => ({ name, $patch: 'delete' }));
    const others = [{ name: 'log2' }, { name: 'my-log' }, { name: 'we' }];
    const object = { containers: [log, ...others, web] };
    const after = strategicMergePatch(object, { containers: deleted }, schema);
    expect(after, 'Rule 11: The patch deletes `log` and `web`').toEqual({ containers: others });
  });

  it("deletes by the list's merge key, even if it's a number", () => {
    const ports = createSchema({ ports: keyedList('containerPort') });
    const http = { containerPort: 80, name: 'http' };
    const admin = { containerPort: 8080, name: 'admin' };
    const patch = { ports: [{ containerPort: 8080, $patch: 'delete' }] };
    const after = strategicMergePatch({ ports: [http, admin] }, patch, ports);
    expect(after, 'Rule 11: The patch deletes port 8080').toEqual({ ports: [http] });
  });

  it('deletes, changes and adds entries in one patch', () => {
    const patch = {
      containers: [
        { name: 'log', $patch: 'delete' },
        { name: 'web', image: 'web:2' },
        { name: 'new', image: 'new:1' },
      ],
    };
    const after = strategicMergePatch({ containers: [web, log] }, patch, schema);
    expect(after, 'Rule 11: The patch deletes `log`, changes `web` and adds `new`').toEqual({
      containers: [
        { name: 'web', image: 'web:2' },
        { name: 'new', image: 'new:1' },
      ],
    });
  });

  it('deletes adjacent entries and the last entry', () => {
    const patch = { containers: ['web', 'log'].map((name) => ({ name, $patch: 'delete' })) };
    const after = strategicMergePatch({ containers: [web, web, log] }, patch, schema);
    expect(after, 'Rule 11: The patch deletes `web` and `log`').toEqual({ containers: [] });
  });

  it("doesn't add an entry with $patch to an empty list", () => {
    const patch = { containers: [{ name: 'log', $patch: 'delete' }, web] };
    expect(strategicMergePatch({ containers: [] }, patch, schema), 'Rule 12').toEqual({
      containers: [web],
    });
  });

  it('merges into the right old entry after a deletion', () => {
    const patch = {
      containers: [
        { name: 'web', $patch: 'delete' },
        { name: 'log', tty: true },
      ],
    };
    const after = strategicMergePatch({ containers: [web, log, { name: 'mesh' }] }, patch, schema);
    expect(
      after,
      'Rule 9: The patch deletes `web` and adds tty to `log`, which is then the first entry. `mesh` is unchanged',
    ).toEqual({
      containers: [{ ...log, tty: true }, { name: 'mesh' }],
    });
  });

  it("keeps nothing from the old entry when it's deleted and added again", () => {
    const added = { name: 'web', tty: true };
    const deleted = { name: 'web', $patch: 'delete' };
    for (const containers of [
      [deleted, added],
      [added, deleted],
    ]) {
      const after = strategicMergePatch({ containers: [web, log] }, { containers }, schema);
      expect(
        after,
        'Rule 11: The patch both deletes and adds `web`. The deletion happens first',
      ).toEqual({
        containers: [added, log],
      });
    }
  });

  it('replaces the whole list, wherever $patch: replace appears', () => {
    const replace = { $patch: 'replace' };
    for (const containers of [
      [replace, { name: 'web', tty: true }],
      [{ name: 'web', tty: true }, replace],
    ]) {
      const after = strategicMergePatch({ containers: [web, log] }, { containers }, schema);
      expect(
        after,
        'Rule 12: The list is merged by `name`. The whole entry { $patch: "replace" } is a directive, so neither it nor an empty {} belongs in the result. Only the patch\'s other entry remains',
      ).toEqual({
        containers: [{ name: 'web', tty: true }],
      });
    }
    const after = strategicMergePatch({ containers: [web] }, { containers: [replace] }, schema);
    expect(after, 'Rule 12: The patch has $patch: replace and no other entries').toEqual({
      containers: [],
    });
    const named = { containers: [{ name: 'new', $patch: 'replace' }, log] };
    const other = strategicMergePatch({ containers: [web] }, named, schema);
    expect(other, 'Rule 12: The entry with $patch: replace also has a name').toEqual({
      containers: [log],
    });
  });

  it('handles $patch: replace and $patch: delete in the same patch', () => {
    const deleted = { name: 'log', $patch: 'delete' };
    const patch = { containers: [{ $patch: 'replace' }, deleted, { name: 'new' }] };
    const after = strategicMergePatch({ containers: [web, log] }, patch, schema);
    expect(
      after,
      'Rule 12: The patch has $patch: replace, so only its ordinary entries remain',
    ).toEqual({ containers: [{ name: 'new' }] });
  });

  it("doesn't modify the old list", () => {
    const input = [
      { containers: [web, log] },
      {
        containers: [
          { name: 'web', $patch: 'delete' },
          { name: 'log', image: 'log:2' },
        ],
      },
    ];
    const { args } = copyBack(strategicMergePatch, ...input, schema);
    expect(args.slice(0, 2), 'Rule 10. Compared: the object and the patch after the call').toEqual(
      input,
    );
  });

  it('applies a kubectl apply patch that adds a variable and removes a container', () => {
    const pod = createSchema({
      spec: objectOf({ containers: keyedList('name', { env: keyedList('name') }) }),
    });
    const object = {
      metadata: { name: 'shop' },
      spec: {
        containers: [{ ...web, env: [{ name: 'A', value: '1' }] }, log, { name: 'mesh' }],
      },
    };
    const patch = {
      spec: {
        '$setElementOrder/containers': [{ name: 'web' }],
        containers: [
          {
            '$setElementOrder/env': [{ name: 'B' }, { name: 'A' }],
            env: [{ name: 'B', value: '2' }],
            name: 'web',
          },
          { $patch: 'delete', name: 'log' },
        ],
      },
    };
    expect(
      strategicMergePatch(object, patch, pod),
      "Rules 9 to 11: The patch adds B to `web`'s env, and deletes `log`",
    ).toEqual({
      metadata: { name: 'shop' },
      spec: {
        containers: [
          {
            ...web,
            env: [
              { name: 'B', value: '2' },
              { name: 'A', value: '1' },
            ],
          },
          { name: 'mesh' },
        ],
      },
    });
  });
}
