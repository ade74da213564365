import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestCluster } from '../testing/test-cluster.ts';

it('publishes the current CA certificate in a namespace and replaces an outdated one', async () => {
  const { you, cluster } = new TestCluster(await loadReferences(), testAccess);
  const namespace = 'default';
  const name = 'kube-root-ca.crt';
  const published = () => you.get('configmaps', namespace, name);
  const data = { 'ca.crt': testAccess.serverAuthority! };
  expect(published().data).toEqual(data);
  you.update('configmaps', { ...published(), data: { 'ca.crt': 'one that has expired' } });
  cluster.round();
  expect(published().data).toEqual(data);
});
