import { JobControl } from 'course/kit';
import {
  claimObjects,
  enqueueOwnersOnChange,
  onAnyChange,
  selectsObject,
  summarizePodWrite,
} from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { IndexedJobClient } from './indexed-job-client.ts';
import { applyPolicies, hasPolicies } from './job-policies.ts';
import { OrphanPods } from './orphan-pods.ts';
import { summarizeJobWrite } from './summarize-job-write.ts';
import { removeSurplusPods } from './surplus-pods.ts';
import { TerminatingPodsClient } from './terminating-pods-client.ts';

/** Keeps a Pod in the apiserver until its Job has counted it. */
const jobFinalizer = 'batch.kubernetes.io/job-tracking';
/** The default for `spec.managedBy`. Jobs with any other value are left to another controller. */
const jobControllerName = 'kubernetes.io/job-controller';

export const component = defineController({
  name: 'job controller',
  parts: ['controllers/job'],
  rank: 22,
  queueName: 'job',
  role: controllerRole(
    'job-controller',
    allow([...readVerbs, 'patch', 'update'], 'batch', 'jobs'),
    allow(['update'], 'batch', 'jobs/status'),
    allow([...readVerbs, 'create', 'delete', 'patch'], '', 'pods'),
  ),
  summarizers: { jobs: summarizeJobWrite, pods: summarizePodWrite },
  start({ parts, client, clock, events, queue, informer }) {
    const jobs = informer('jobs');
    const pods = informer('pods');
    const terminatingAwareClient = new TerminatingPodsClient(client);
    const control = new JobControl({ client: terminatingAwareClient, clock, events });
    const orphans = new OrphanPods({ client, clock, events, pods });
    enqueueOwnersOnChange(queue, 'Job', jobs, pods);
    onAnyChange(pods, (pod) => {
      const key = orphans.keyFor(pod);
      const { namespace, deletionTimestamp } = pod.metadata;
      const isAdoptable =
        !deletionTimestamp &&
        jobs
          .list(namespace)
          .some((job) => !job.metadata.deletionTimestamp && selectsObject(job, pod));
      if (key && !isAdoptable) queue.add(key);
    });
    const { JobController } = parts['controllers/job'];
    const indexedClient = new IndexedJobClient(terminatingAwareClient, clock);
    const indexedControl = new JobControl({ client: indexedClient, clock, events });
    const controller = new JobController({ client: indexedClient, clock, events });
    const sync = (key: string) => {
      orphans.release(key);
      const job = control.find(key);
      if (!job) return controller.sync(key);
      if ((job.spec?.managedBy ?? jobControllerName) !== jobControllerName) return undefined;
      claimObjects(client, 'pods', job, pods.list(job.metadata.namespace), jobFinalizer);
      removeSurplusPods(control, job);
      if (hasPolicies(job)) applyPolicies(indexedControl, job, control.pods(job), clock.now());
      return indexedClient.requeueForRetry(job, controller.sync(key));
    };
    return { controller: { sync } };
  },
});
