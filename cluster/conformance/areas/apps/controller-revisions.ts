import type { ControllerRevision, Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { makeWorkload } from '../../workloads.ts';

/** Upstream: test/e2e/apps/controller_revision.go. */
export const controllerRevisionChecks: readonly ConformanceCheck[] = [
  {
    name: 'ControllerRevision should manage the lifecycle of a ControllerRevision',
    suspect: 'controllers/daemonset',
    async run(cluster) {
      const url = cluster.url('controllerrevisions');
      const listRevisions = (label = 'name=web') => cluster.list('controllerrevisions', label);
      const countRevisions = async () => (await listRevisions()).length;
      await cluster.create('daemonsets', makeWorkload('web'));
      await cluster.eventually(countRevisions, 1);
      const [first] = (await listRevisions()) as [Stored<ControllerRevision>];
      const labelPatch = { metadata: { labels: { [first.metadata.name]: 'patched' } } };
      await cluster.request('PATCH', `${url}/${first.metadata.name}`, labelPatch);
      cluster.expect((await listRevisions(`${first.metadata.name}=patched`)).length, 1);

      const { labels, ownerReferences } = first.metadata;
      await cluster.create('controllerrevisions', {
        metadata: { name: 'second', labels, ownerReferences },
        data: first.data,
        revision: first.revision + 1,
      });
      cluster.expect(await countRevisions(), 2);
      await cluster.request('DELETE', `${url}/${first.metadata.name}`);
      await cluster.eventually(countRevisions, 1);
      await cluster.update(`${url}/second`, ({ metadata }) => {
        metadata.labels.second = 'updated';
      });
      cluster.expect((await listRevisions('second=updated')).length, 1);

      const template = { spec: { terminationGracePeriodSeconds: 1 } };
      await cluster.request('PATCH', cluster.url('daemonsets', 'web'), { spec: { template } });
      await cluster.eventually(countRevisions, 2);
      await cluster.request('DELETE', `${url}?labelSelector=second%3Dupdated`);
      await cluster.eventually(
        async () => (await listRevisions()).map(({ revision }) => revision),
        [3],
      );
    },
  },
];
