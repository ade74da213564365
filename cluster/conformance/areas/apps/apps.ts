import type { ConformanceArea } from '../../conformance-check.ts';
import { controllerRevisionChecks } from './controller-revisions.ts';
import { cronJobChecks } from './cron-jobs.ts';
import { daemonSetChecks } from './daemon-sets.ts';
import { deploymentChecks } from './deployments.ts';
import { disruptionChecks } from './disruption.ts';
import { indexedJobChecks } from './indexed-jobs.ts';
import { jobChecks } from './jobs.ts';
import { replicaSetChecks } from './replica-sets.ts';
import { replicationControllerChecks } from './replication-controllers.ts';
import { statefulSetChecks } from './stateful-sets.ts';

export const apps: ConformanceArea = {
  name: 'sig-apps',
  // The CronJob checks go first because they have to wait for the next minute.
  checks: [
    ...cronJobChecks,
    ...controllerRevisionChecks,
    ...daemonSetChecks,
    ...deploymentChecks,
    ...disruptionChecks,
    ...jobChecks,
    ...indexedJobChecks,
    ...replicaSetChecks,
    ...replicationControllerChecks,
    ...statefulSetChecks,
  ],
  leftOut: [],
};
