import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestCluster } from '../testing/test-cluster.ts';

it("replaces a default ServiceCIDR that has another cluster's range", async () => {
  const cluster = new TestCluster(await loadReferences(), testAccess);
  const { you } = cluster;
  const { spec } = you.get('servicecidrs', '', 'kubernetes');
  you.delete('servicecidrs', '', 'kubernetes');
  you.create('servicecidrs', {
    metadata: { name: 'kubernetes' },
    spec: { cidrs: ['10.1.0.0/24'] },
  });
  cluster.advance(11);
  expect(you.list('servicecidrs').items).toMatchObject([
    { spec, status: { conditions: [{ type: 'Ready' }] } },
  ]);
});
