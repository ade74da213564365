import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { expectRefused, named, refused, web, webKey } from '../world.ts';
import {
  createAll,
  etcd,
  hidden,
  holdWeb,
  others,
  registryOf,
  relabel,
  seed,
  storedAt,
} from './set-up.ts';

/** Rule 6: others write between a reading and its write. */
export function loseRaces(): void {
  const hold = (object: Unstructured) => ({
    ...object,
    metadata: { ...object.metadata, finalizers: ['x/y'] },
  });

  it('if another client is faster, an update with a resourceVersion gets 409 (rule 6)', () => {
    const { registry, first } = holdWeb();
    hidden.meanwhile(others(webKey, relabel('others')));
    expectRefused(
      () => registry.update({ ...first, spec: { replicas: 2 } }),
      ...(['Conflict', 'web was changed between reading and writing'] as const),
    );
    expect(storedAt(webKey), 'What the other one stored').toMatchObject({ spec: { replicas: 1 } });
  });

  it('if another client is faster, any other update is made again from the new state (rule 6)', () => {
    const { registry } = holdWeb();
    hidden.meanwhile(
      others(webKey, (object) => ({ ...object, status: { ready: 1 } })),
      others(webKey, (object) => ({ ...object, status: { ready: 2 } })),
    );
    const updated = registry.update(web(2));
    expect(updated).toMatchObject({
      spec: { replicas: 2 },
      status: { ready: 2 },
      metadata: { generation: 2, resourceVersion: '5' },
    });
    expect(registry.get('default', 'web')).toEqual(updated);
  });

  it('an update begins again as often as another client is faster (rule 6)', () => {
    const { registry } = holdWeb();
    const count = (object: Unstructured) => ({
      ...object,
      status: { writes: ((object.status as { writes: number })?.writes ?? 0) + 1 },
    });
    hidden.meanwhile(...Array.from({ length: 12 }, () => others(webKey, count)));
    const updated = registry.update(web(2));
    expect(updated, 'After 12 writes of another client').toMatchObject({
      spec: { replicas: 2 },
      status: { writes: 12 },
    });
  });

  it('a change right after the reading is not lost (rule 6)', () => {
    const { registry } = holdWeb();
    hidden.thereupon(others(webKey, (object) => ({ ...object, status: { ready: 1 } })));
    expect(
      registry.update(web(2)),
      'Another client writes the status as soon as etcd has answered your first question',
    ).toMatchObject({ spec: { replicas: 2 }, status: { ready: 1 } });
  });

  it('if another object takes the name meanwhile, an update with a uid gets 409 (rule 6)', () => {
    const { registry, first } = holdWeb();
    hidden.meanwhile(() => {
      etcd.deleteRange(webKey);
      seed(web());
    });
    const { uid } = first.metadata;
    expectRefused(
      () => registry.update(web(2, { uid })),
      ...(['Conflict', 'web was deleted and created again meanwhile'] as const),
    );
  });

  it('if another object takes the name meanwhile, an update without a uid changes it (rule 6)', () => {
    const { registry } = holdWeb();
    hidden.meanwhile(() => {
      etcd.deleteRange(webKey);
      seed(web());
    });
    expect(registry.update(web(2))).toMatchObject({
      metadata: { uid: 'u2' },
      spec: { replicas: 2 },
    });
  });

  it('if a faster client has made the same change, nothing is left to write (rules 5 and 6)', () => {
    const registry = registryOf();
    seed(web());
    hidden.meanwhile(others(webKey, relabel('both')));
    const { metadata } = registry.update(web(1, { labels: { by: 'both' } }));
    expect(metadata.resourceVersion, 'The version that the other client wrote').toBe('3');
  });

  it('if another client deletes the object meanwhile, the update is 404 (rule 6)', () => {
    const { registry } = holdWeb();
    hidden.meanwhile(() => etcd.deleteRange(webKey));
    expectRefused(() => registry.update(web(2)), 'NotFound', 'web was deleted meanwhile');
    expect(storedAt(webKey), 'What is stored').toEqual({ nothing: `at ${webKey}` });
  });

  it('a delete begins again in the same way (rule 6)', () => {
    const registry = registryOf();
    createAll(registry, web(), named('b'), named('c'));
    const keyOf = (name: string) => `/registry/deployments/default/${name}`;
    hidden.meanwhile(others(webKey, relabel('others')));
    expect(registry.delete('default', 'web'), 'Without preconditions').toBeUndefined();
    hidden.meanwhile(others(keyOf('b'), relabel('others')));
    expectRefused(
      () => registry.delete('default', 'b', { preconditions: { resourceVersion: '3' } }),
      ...(['Conflict', 'b was changed meanwhile, the precondition names its old version'] as const),
    );
    hidden.meanwhile(() => etcd.deleteRange(keyOf('c')));
    expectRefused(() => registry.delete('default', 'c'), 'NotFound', 'c was deleted meanwhile');
  });

  it('a delete sees a finalizer that another client has just added (rule 6)', () => {
    const { registry } = holdWeb();
    hidden.meanwhile(others(webKey, hold));
    const marked = registry.delete('default', 'web');
    expect(marked?.metadata).toMatchObject({ finalizers: ['x/y'], resourceVersion: '4' });
    expect(registry.get('default', 'web')).toEqual(marked);
  });

  it('the update that removes the last finalizer removes the object (rules 2 and 6)', () => {
    const { registry } = holdWeb();
    others(webKey, hold)();
    registry.delete('default', 'web');
    hidden.meanwhile(others(webKey, relabel('others')));
    const last = registry.update({ ...web(), data: { last: 'words' } });
    expect(last, 'What would have been written').toMatchObject({ data: { last: 'words' } });
    expectRefused(() => registry.get('default', 'web'), 'NotFound', 'get after the last finalizer');
    expect(etcd.revision, 'Revision of etcd: the last write is a deletion, no put').toBe(6);
  });

  it('two controllers count in one object, and no count is lost', () => {
    const registry = registryOf();
    registry.create({ ...named('tally'), data: { count: 0 } });
    let conflicts = 0;
    const read = () => registry.get('default', 'tally');
    const increment = (object: Stored<Unstructured>) =>
      registry.update({
        ...object,
        data: { count: (object.data as { count: number }).count + 1 },
      });
    for (let round = 0; round < 3; round++) {
      const [one, two] = [read(), read()];
      increment(one);
      const error = refused(() => increment(two), 'The second writer of one version');
      if (error.reason === 'Conflict') conflicts += 1;
      increment(read());
    }
    expect(read()).toMatchObject({ data: { count: 6 }, metadata: { generation: 7 } });
    expect(conflicts, 'Conflicts').toBe(3);
  });
}
