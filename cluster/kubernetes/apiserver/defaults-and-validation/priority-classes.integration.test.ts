import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

it('rejects a second default PriorityClass', async () => {
  const { you } = new TestCluster(await loadReferences());
  const create = (name: string) =>
    you.create('priorityclasses', { metadata: { name }, value: 1, globalDefault: true });
  const first = create('first');
  expect(() => create('second')).toThrow('PriorityClass first is already marked as default');
  expect(you.update('priorityclasses', { ...first, description: 'For all.' }).globalDefault).toBe(
    true,
  );
});
