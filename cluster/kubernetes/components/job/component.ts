import { JobControl } from 'course/kit';
import {
  claimObjects,
  enqueueOwnersOnChange,
  onAnyChange,
  selectsObject,
  summarizePodWrite,
} from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { applyFailurePolicy } from './apply-failure-policy.ts';
import { IndexedPods } from './indexed-pods.ts';
import { LeavingPods } from './leaving-pods.ts';
import { OrphanPods } from './orphan-pods.ts';
import { tellJob } from './tell-job.ts';

/** Keeps a Pod in the apiserver until its Job has counted it. */
const jobFinalizer = 'batch.kubernetes.io/job-tracking';
/** Who looks after a Job whose author names nobody else. */
const jobManager = 'kubernetes.io/job-controller';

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
  tells: { jobs: tellJob, pods: summarizePodWrite },
  start({ parts, client, clock, events, queue, informer }) {
    const [jobs, pods] = [informer('jobs'), informer('pods')];
    const server = new LeavingPods(client);
    const control = new JobControl({ client: server, clock, events });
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
    const controller = new JobController({ client: new IndexedPods(server), clock, events });
    const sync = (key: string) => {
      orphans.release(key);
      const job = control.find(key);
      if (job) {
        if ((job.spec?.managedBy ?? jobManager) !== jobManager) return undefined;
        claimObjects(client, 'pods', job, pods.list(job.metadata.namespace), jobFinalizer);
        applyFailurePolicy({ client, clock }, control, job);
      }
      return controller.sync(key);
    };
    return { controller: { sync } };
  },
});
