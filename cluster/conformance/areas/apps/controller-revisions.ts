import type { ControllerRevision, Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { change, makeWorkload } from './workloads.ts';

/** Upstream: test/e2e/apps/controller_revision.go. */
export const controllerRevisionChecks: readonly ConformanceCheck[] = [
  {
    name: 'ControllerRevision should manage the lifecycle of a ControllerRevision',
    suspect: 'controllers/daemonset',
    async run(cluster) {
      const url = cluster.url('controllerrevisions');
      const list = async (label = 'name=web'): Promise<Stored<ControllerRevision>[]> =>
        (await cluster.get(`${url}?labelSelector=${encodeURIComponent(label)}`)).items;
      const count = async () => (await list()).length;
      await cluster.create('daemonsets', makeWorkload('web'));
      await cluster.eventually(count, 1);
      const [first] = (await list()) as [Stored<ControllerRevision>];
      const patched = { metadata: { labels: { [first.metadata.name]: 'patched' } } };
      await cluster.request('PATCH', `${url}/${first.metadata.name}`, patched);
      cluster.expect((await list(`${first.metadata.name}=patched`)).length, 1);

      const { labels, ownerReferences } = first.metadata;
      await cluster.create('controllerrevisions', {
        metadata: { name: 'second', labels, ownerReferences },
        data: first.data,
        revision: first.revision + 1,
      });
      cluster.expect(await count(), 2);
      await cluster.request('DELETE', `${url}/${first.metadata.name}`);
      await cluster.eventually(count, 1);
      await change(cluster, `${url}/second`, ({ metadata }) => {
        metadata.labels.second = 'updated';
      });
      cluster.expect((await list('second=updated')).length, 1);

      const template = { spec: { terminationGracePeriodSeconds: 1 } };
      await cluster.request('PATCH', cluster.url('daemonsets', 'web'), { spec: { template } });
      await cluster.eventually(count, 2);
      await cluster.request('DELETE', `${url}?labelSelector=second%3Dupdated`);
      await cluster.eventually(async () => (await list()).map(({ revision }) => revision), [3]);
    },
  },
];
