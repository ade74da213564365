import { expect, it } from 'vitest';
import { copyBack } from '#suite';
import { deployments, expectApiError, web } from '../fixtures.ts';
import { createAll, draws, registryOf } from '../groups/set-up.ts';

/** What a create makes of what was sent. */
export function newObjects(): void {
  it('apiVersion and kind are those of the resource', () => {
    const created = registryOf().create({ apiVersion: 'x/v9', kind: 'Odd', ...web() });
    expect([created.apiVersion, created.kind]).toEqual(['apps/v1', 'Deployment']);
  });

  it('what only the server may say is not taken from the client', () => {
    const { metadata, status } = registryOf().create({
      metadata: {
        name: 'web',
        uid: 'mine',
        generation: 9,
        creationTimestamp: '1999-01-01T00:00:00Z',
        deletionTimestamp: '1999-01-01T00:00:00Z',
        deletionGracePeriodSeconds: 5,
      },
      status: { replicas: 3 },
    });
    expect(metadata, 'Metadata').toEqual({
      name: 'web',
      namespace: 'default',
      uid: 'u1',
      generation: 1,
      resourceVersion: '2',
      creationTimestamp: '2025-01-01T00:00:00Z',
    });
    expect(status, 'The status that was sent').toBeUndefined();
  });

  it('all the rest stays as it was sent', () => {
    const sent = { labels: { a: '1' }, annotations: { b: '2' }, finalizers: ['x/y'] };
    const created = registryOf().create({ ...web(3, sent), data: { key: 'value' } });
    expect(created).toMatchObject({
      metadata: sent,
      spec: { replicas: 3 },
      data: { key: 'value' },
    });
  });

  it('a generateName makes a name; both are stored', () => {
    const registry = registryOf();
    const created = createAll(
      registry,
      ...[{ metadata: { generateName: 'web-' } }, { metadata: { generateName: 'web-', name: '' } }],
    );
    const made = created.map(({ metadata }) => metadata.name);
    for (const name of made) expect(name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
    expect(new Set(made).size, 'Different names').toBe(2);
    expect(created[0]?.metadata.generateName).toBe('web-');
  });

  it('the name is what generatedName makes of a draw: 63 characters at most', () => {
    const long = 'x'.repeat(60);
    const registry = registryOf(deployments, { random: draws(1 + 27 * (2 + 27 * 3), 26) });
    const created = createAll(
      registry,
      ...['w-', long].map((generateName) => ({ metadata: { generateName } })),
    );
    expect(created.map(({ metadata }) => metadata.name)).toEqual([
      'w-cdfbb',
      `${long.slice(0, 58)}9bbbb`,
    ]);
  });

  it('a name wins over a generateName', () => {
    const created = registryOf().create(web(1, { generateName: 'other-' }));
    expect(created.metadata).toMatchObject({ name: 'web', generateName: 'other-' });
  });

  it('eight generated names are tried, no more', () => {
    const taken = registryOf(deployments, { random: draws(0, 0, 0, 0, 0, 0, 0, 0, 1) });
    const generate = { metadata: { generateName: 'w-' } };
    taken.create(generate);
    expect(taken.create(generate).metadata.name, 'The eighth name is free').toBe('w-cbbbb');
    const hopeless = registryOf(deployments, { random: draws(0, 0, 0, 0, 0, 0, 0, 0, 0, 1) });
    hopeless.create(generate);
    expectApiError(() => hopeless.create(generate), 'AlreadyExists', 'Eight names are taken');
  });

  it('the argument is not changed', () => {
    const sent = { metadata: { generateName: 'w-' }, status: {} };
    expect(copyBack([registryOf(), 'create'], sent).args).toEqual([sent]);
  });
}
