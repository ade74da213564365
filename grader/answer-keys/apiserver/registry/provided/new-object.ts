import { expect, it } from 'vitest';
import { copyBack } from '#suite';
import { deployments, expectApiError, web } from '../fixtures.ts';
import { createAll, createRegistry, scriptedRandom } from '../groups/harness.ts';

/** Tests how `create` builds the stored object from the one that the client sent. */
export function testNewObjects(): void {
  it('sets apiVersion and kind from the resource', () => {
    const created = createRegistry().create({ apiVersion: 'x/v9', kind: 'Odd', ...web() });
    expect([created.apiVersion, created.kind]).toEqual(['apps/v1', 'Deployment']);
  });

  it("ignores the client's values for server-managed fields", () => {
    const { metadata, status } = createRegistry().create({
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

  it('keeps all other fields as sent', () => {
    const sent = { labels: { a: '1' }, annotations: { b: '2' }, finalizers: ['x/y'] };
    const created = createRegistry().create({ ...web(3, sent), data: { key: 'value' } });
    expect(created).toMatchObject({
      metadata: sent,
      spec: { replicas: 3 },
      data: { key: 'value' },
    });
  });

  it('generates a name from generateName and stores both', () => {
    const registry = createRegistry();
    const created = createAll(
      registry,
      ...[{ metadata: { generateName: 'web-' } }, { metadata: { generateName: 'web-', name: '' } }],
    );
    const names = created.map(({ metadata }) => metadata.name);
    for (const name of names) expect(name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
    expect(new Set(names).size, 'Different names').toBe(2);
    expect(created[0]?.metadata.generateName).toBe('web-');
  });

  it('appends a random suffix and limits the name to 63 characters', () => {
    const long = 'x'.repeat(60);
    const registry = createRegistry(deployments, {
      random: scriptedRandom(1 + 27 * (2 + 27 * 3), 26),
    });
    const created = createAll(
      registry,
      ...['w-', long].map((generateName) => ({ metadata: { generateName } })),
    );
    expect(created.map(({ metadata }) => metadata.name)).toEqual([
      'w-cdfbb',
      `${long.slice(0, 58)}9bbbb`,
    ]);
  });

  it('prefers name to generateName', () => {
    const created = createRegistry().create(web(1, { generateName: 'other-' }));
    expect(created.metadata).toMatchObject({ name: 'web', generateName: 'other-' });
  });

  it('tries at most eight generated names', () => {
    const sevenCollisions = createRegistry(deployments, {
      random: scriptedRandom(0, 0, 0, 0, 0, 0, 0, 0, 1),
    });
    const generate = { metadata: { generateName: 'w-' } };
    sevenCollisions.create(generate);
    expect(sevenCollisions.create(generate).metadata.name, 'The eighth name is free').toBe(
      'w-cbbbb',
    );
    const eightCollisions = createRegistry(deployments, {
      random: scriptedRandom(0, 0, 0, 0, 0, 0, 0, 0, 0, 1),
    });
    eightCollisions.create(generate);
    expectApiError(
      () => eightCollisions.create(generate),
      'AlreadyExists',
      'Eight names are taken',
    );
  });

  it("doesn't modify its argument", () => {
    const sent = { metadata: { generateName: 'w-' }, status: {} };
    expect(copyBack([createRegistry(), 'create'], sent).args).toEqual([sent]);
  });
}
