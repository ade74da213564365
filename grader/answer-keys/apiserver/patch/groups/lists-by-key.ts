import { expect, it } from 'vitest';
import { strategicMergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';
import { listBy, makeSchema, objectOf, wholeList } from '../schemas.ts';

const containers = makeSchema({ containers: listBy('name') });
const web = { name: 'web', image: 'web:1' };
const log = { name: 'log', image: 'log:1' };

/** Rules 9 and 10. */
export function mergeByKey(): void {
  it('a patch changes one container, and the other one stays', () => {
    const patch = { containers: [{ name: 'log', image: 'log:2' }] };
    const after = strategicMergePatch({ containers: [web, log] }, patch, containers);
    expect(after, 'rule 9: image of log').toEqual({
      containers: [web, { name: 'log', image: 'log:2' }],
    });
  });

  it('an entry with a key that is alike is another entry', () => {
    const old = [{ name: 'web2' }, { name: 'my-web' }, web];
    const patch = { containers: [{ name: 'web', image: 'web:2' }] };
    const after = strategicMergePatch({ containers: old }, patch, containers);
    expect(after, 'rule 9: image of web').toEqual({
      containers: [...old.slice(0, 2), { name: 'web', image: 'web:2' }],
    });
  });

  it('fields that the entry of the patch does not have stay, and null removes one', () => {
    const old = { ...web, tty: true, stdin: true };
    const patch = { containers: [{ name: 'web', tty: null, workingDir: '/' }] };
    const after = strategicMergePatch({ containers: [log, old] }, patch, containers);
    expect(after, 'rule 9: the fields of web').toEqual({
      containers: [log, { ...web, stdin: true, workingDir: '/' }],
    });
  });

  it('a patch can change several entries, in any order', () => {
    const patch = {
      containers: [
        { name: 'log', tty: true },
        { name: 'web', tty: true },
      ],
    };
    const after = strategicMergePatch({ containers: [web, log] }, patch, containers);
    expect(after, 'rule 9: both, in the order of the patch').toEqual({
      containers: [
        { ...log, tty: true },
        { ...web, tty: true },
      ],
    });
  });

  it('an entry with a new key is added, without null fields', () => {
    const patch = { containers: [{ name: 'new', image: 'new:1', tty: null }] };
    const { containers: after } = strategicMergePatch({ containers: [web] }, patch, containers);
    expect(after, 'rule 10: the container new').toEqual([{ name: 'new', image: 'new:1' }, web]);
  });

  it('an entry that is added does not disturb those that are merged after it', () => {
    const patch = { containers: [{ name: 'a' }, { name: 'b' }, { name: 'log', tty: true }] };
    const after = strategicMergePatch({ containers: [log] }, patch, containers);
    expect(after, 'rules 9 and 10: add a and b, change log').toEqual({
      containers: [{ name: 'a' }, { name: 'b' }, { ...log, tty: true }],
    });
  });

  it('an empty list, or an entry with only its key, changes nothing', () => {
    const object = { containers: [web, log] };
    for (const entries of [[], [{ name: 'web' }]])
      expect(strategicMergePatch(object, { containers: entries }, containers), 'rule 9').toEqual(
        object,
      );
  });

  it('each list has its own key, which can be a number', () => {
    const schema = makeSchema({ ports: listBy('containerPort') });
    const http = { containerPort: 80, name: 'http' };
    const admin = { containerPort: 8080, name: 'admin' };
    const patch = { ports: [{ containerPort: 8080, name: 'http' }] };
    expect(strategicMergePatch({ ports: [http, admin] }, patch, schema), 'rule 9').toEqual({
      ports: [http, { containerPort: 8080, name: 'http' }],
    });
  });

  it('a key can be any text, also constructor and __proto__', () => {
    const added = [
      { name: 'constructor', tty: true },
      { name: '__proto__', tty: true },
    ];
    const after = strategicMergePatch({ containers: [web] }, { containers: added }, containers);
    expect(after, 'rule 10: two new entries').toEqual({ containers: [...added, web] });
  });

  it('of two old entries with the same key, the first one is merged', () => {
    const schema = makeSchema({ ports: listBy('port') });
    const udp = { port: 53, protocol: 'UDP' };
    const tcp = { port: 53, protocol: 'TCP' };
    const patch = { ports: [{ port: 53, name: 'dns' }] };
    expect(strategicMergePatch({ ports: [udp, tcp] }, patch, schema), 'rule 9: port 53').toEqual({
      ports: [{ ...udp, name: 'dns' }, tcp],
    });
  });

  it('lists in an entry are merged by their own part of the schema', () => {
    const variables = listBy('name');
    const entry = listBy('name', { env: variables, args: wholeList });
    const schema = makeSchema({ spec: objectOf({ containers: entry }) });
    const old = { ...web, args: ['a'], env: [{ name: 'A', value: '1' }, { name: 'B' }] };
    const change = { name: 'web', args: ['b'], env: [{ name: 'A', value: '2' }] };
    const patch = { spec: { containers: [change] } };
    const after = strategicMergePatch({ spec: { containers: [old, log] } }, patch, schema);
    expect(after, 'rule 9: env and args of web').toEqual({
      spec: {
        containers: [{ ...web, args: ['b'], env: [{ name: 'A', value: '2' }, { name: 'B' }] }, log],
      },
    });
  });

  it('an entry with a new key has no null fields inside', () => {
    const resources = { limits: null, requests: {} };
    const patch = { containers: [{ name: 'new', resources }] };
    const after = strategicMergePatch({ containers: [] }, patch, containers);
    expect(after, 'rule 10: resources of the new entry').toEqual({
      containers: [{ name: 'new', resources: { requests: {} } }],
    });
  });

  it('an entry of which the schema says nothing has no merged lists', () => {
    const schema = makeSchema({ containers: listBy('name'), args: listBy('name') });
    const [old, change] = ['a', 'b'].map((name) => ({ name: 'web', args: [{ name }] }));
    const after = strategicMergePatch({ containers: [old] }, { containers: [change] }, schema);
    expect(after, 'rule 9: the schema has args, but not those of web').toEqual({
      containers: [change],
    });
  });

  it('the old list is not changed', () => {
    const given = [
      { containers: [web, log] },
      { containers: [{ name: 'new' }, { name: 'web', image: 'web:2' }] },
    ];
    const { args } = copyBack(strategicMergePatch, ...given, containers);
    expect(args.slice(0, 2), 'rule 10: what you were given').toEqual(given);
  });
}
