import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const labels = (app: string) => ({ app });
const template = (app: string, restartPolicy = 'Always') => ({
  metadata: { labels: labels(app) },
  spec: { restartPolicy, containers: [{ name: 'web', image: 'web' }] },
});
const workload = (app: string) => ({
  selector: { matchLabels: labels(app) },
  template: template(app),
});

/** Each workload's spec, and a change that makes its controller delete something. */
const workloads = [
  ['replicationcontrollers', { template: template('rc') }, { replicas: 0 }],
  ['replicasets', workload('rs'), { replicas: 0 }],
  ['statefulsets', workload('sts'), { replicas: 0 }],
  ['daemonsets', workload('ds'), { template: { spec: { nodeSelector: { disk: 'none' } } } }],
  ['jobs', { template: template('job', 'Never') }, { parallelism: 0 }],
  [
    'cronjobs',
    { schedule: '* * * * *', jobTemplate: { spec: { template: template('cron', 'Never') } } },
    { concurrencyPolicy: 'Replace' },
  ],
] as const;

it('records a FailedDelete Event for every kind of workload whose deletion is denied', async () => {
  const cluster = new TestCluster(await loadReferences(), testAccess);
  const { you } = cluster;
  cluster.advance(1);
  const metadata = { name: 'keep' };
  const rule = { apiGroups: ['*'], apiVersions: ['*'], resources: ['pods', 'jobs'] };
  you.create('validatingadmissionpolicies', {
    metadata,
    spec: {
      matchConstraints: { resourceRules: [{ ...rule, operations: ['DELETE'] }] },
      validations: [{ expression: 'false', message: 'nothing may be deleted' }],
    },
  });
  const binding = { policyName: 'keep', validationActions: ['Deny'] };
  you.create('validatingadmissionpolicybindings', { metadata, spec: binding });
  for (const [resource, spec] of workloads) you.create(resource, { metadata, spec } as never);
  cluster.advance(10);
  for (const [resource, , spec] of workloads)
    you.patch(resource, 'default', 'keep', { type: 'merge', patch: { spec } });
  cluster.advance(130, 10_000);
  const failures = you
    .list('events')
    .items.filter(({ message }) => /may be deleted/.test(message!));
  expect(new Set(failures.map((each) => `${each.involvedObject.kind} ${each.reason}`))).toEqual(
    new Set(
      ['ReplicationController', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'].map(
        (kind) => `${kind} FailedDelete`,
      ),
    ),
  );
});
