import type { Json } from '../../../client/cluster-client.ts';
import type { Chance } from './chance.ts';

/** The images that a healthy machine can pull. */
export const images = ['web:1', 'web:2', 'web:3', 'tool:1'];

/**
 * Generates a random spec for each kind of workload, for the convergence tests. Its Pods have the
 * label `app`. `chance.oneIn(n, fields)` includes the fields once in n times.
 */
export const workloadSpecs = {
  pods(chance) {
    const restartPolicy = chance.pick(['Always', 'OnFailure', 'Never']);
    return {
      ...podSpec(chance, restartPolicy),
      ...chance.oneIn(4, { activeDeadlineSeconds: 40 }),
      // Only the scheduler allocates claims.
      ...chance.oneIn(4, { nodeName: 'node-1', resourceClaims: [] }),
    };
  },
  replicationcontrollers: (chance, app) => ({ ...replicatedSpec(chance, app), selector: { app } }),
  replicasets: replicatedSpec,
  deployments: (chance, app) => ({
    ...replicatedSpec(chance, app),
    ...policies.deployments(chance),
  }),
  statefulsets: (chance, app) => ({
    ...replicatedSpec(chance, app),
    ...policies.statefulsets(chance),
    serviceName: app,
    podManagementPolicy: chance.pick(['OrderedReady', 'Parallel']),
    ...chance.oneIn(2, { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }] }),
  }),
  daemonsets: (chance, app) => ({
    ...selectorAndTemplate(chance, app),
    ...policies.daemonsets(chance),
  }),
  jobs: jobSpec,
  cronjobs: (chance, app) => ({
    schedule: '* * * * *',
    jobTemplate: { spec: jobSpec(chance, app) },
    ...policies.cronjobs(chance),
  }),
} satisfies Record<string, (chance: Chance, app: string) => Json>;

/** The resource name of a kind of workload. */
export type Workload = keyof typeof workloadSpecs;

/** Generates random values for a spec's mutable fields, as a merge patch. */
export const policies = {
  deployments: (chance: Chance) => ({
    revisionHistoryLimit: chance.pick([0, 10]),
    strategy: chance.pick([
      { type: 'Recreate', rollingUpdate: null },
      { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
      { type: 'RollingUpdate', rollingUpdate: { maxSurge: '50%', maxUnavailable: 0 } },
    ]),
  }),
  statefulsets: (chance: Chance) => ({
    updateStrategy: chance.pick([
      { type: 'OnDelete', rollingUpdate: null },
      { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      { type: 'RollingUpdate', rollingUpdate: { partition: 1 } },
    ]),
  }),
  daemonsets: (chance: Chance) => ({
    revisionHistoryLimit: chance.pick([0, 10]),
    updateStrategy: chance.pick([
      { type: 'OnDelete', rollingUpdate: null },
      { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
      { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
    ]),
  }),
  jobs: (chance: Chance) => ({
    parallelism: chance.pick([1, 2, 3]),
    ...chance.oneIn(5, { activeDeadlineSeconds: 60 }),
    ...chance.oneIn(5, { ttlSecondsAfterFinished: 20 }),
  }),
  cronjobs: (chance: Chance) => ({
    concurrencyPolicy: chance.pick(['Allow', 'Forbid', 'Replace']),
    successfulJobsHistoryLimit: chance.pick([0, 2]),
  }),
};

function replicatedSpec(chance: Chance, app: string): object {
  return { ...selectorAndTemplate(chance, app), replicas: chance.pick([1, 2, 3]) };
}

function selectorAndTemplate(chance: Chance, app: string): object {
  return {
    selector: { matchLabels: { app } },
    template: { metadata: { labels: { app } }, spec: podSpec(chance, 'Always') },
    ...chance.oneIn(4, { minReadySeconds: 10 }),
  };
}

function jobSpec(chance: Chance, app: string): object {
  const action = chance.pick(['Ignore', 'Count', 'FailJob']);
  const rule = chance.pick([
    { action, onExitCodes: { operator: 'In', values: [42, 137] } },
    { action, onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  ]);
  const failureHandling = chance.pick([
    {},
    { podReplacementPolicy: 'Failed' },
    { podFailurePolicy: { rules: [rule] } },
  ]);
  const indexed = { completions: 3, completionMode: 'Indexed' };
  const restartPolicy =
    'podFailurePolicy' in failureHandling ? 'Never' : chance.pick(['Never', 'OnFailure']);
  return {
    template: { metadata: { labels: { app } }, spec: podSpec(chance, restartPolicy) },
    backoffLimit: chance.pick([0, 2, 6, 6]),
    ...chance.pick<object>([
      {},
      { completions: 3 },
      indexed,
      { ...indexed, successPolicy: { rules: [{ succeededCount: 1 }] } },
      restartPolicy === 'Never' ? { ...indexed, backoffLimitPerIndex: 1 } : indexed,
    ]),
    ...failureHandling,
    ...policies.jobs(chance),
  };
}

/** Enough devices for all Pods, and a template that requests one of them. */
export const deviceSpecs = {
  slice: {
    driver: 'example.com',
    pool: { name: 'all', generation: 1, resourceSliceCount: 1 },
    allNodes: true,
    devices: Array.from({ length: 80 }, (_, index) => ({ name: `d${index}` })),
  },
  template: {
    spec: { devices: { requests: [{ name: 'one', exactly: { deviceClassName: 'any' } }] } },
  },
};

const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const probe = { httpGet: { port: 80 }, periodSeconds: 5 };
const setup = { name: 'setup', image: 'tool:1', command: ['sleep', '3'] };
const sidecar = { name: 'sidecar', image: 'tool:1', restartPolicy: 'Always' };

/**
 * Unless the restart policy is Always, the Pod runs a task that finishes. The ConfigMap `settings`
 * may be missing.
 */
function podSpec(chance: Chance, restartPolicy: string): object {
  const main = {
    name: 'main',
    image: chance.pick(['web:1', 'web:2']),
    resources: { requests: { cpu: '50m' } },
    ...(restartPolicy !== 'Always' && { command: ['sleep', chance.pick(['2', '20', '60'])] }),
    ...chance.oneIn(2, { args: [chance.pick(['ignore-sigterm', 'trap-sigterm'])] }),
    ...chance.oneIn(2, {
      [chance.pick(['readinessProbe', 'livenessProbe', 'startupProbe'])]: probe,
    }),
    ...chance.oneIn(6, { envFrom: [{ configMapRef: { name: 'settings' } }] }),
    ...chance.oneIn(6, {
      lifecycle: { [chance.pick(['postStart', 'preStop'])]: { httpGet: probe.httpGet } },
    }),
  };
  const volume = chance.pick([{ emptyDir: {} }, { configMap: { name: 'settings' } }]);
  const initContainers = chance.pick([[setup], [sidecar], [setup, sidecar], [sidecar, setup]]);
  return {
    restartPolicy,
    containers: [main],
    terminationGracePeriodSeconds: chance.pick([0, 10, 30]),
    ...chance.oneIn(3, { initContainers }),
    ...chance.oneIn(3, { volumes: [{ name: 'files', ...volume }] }),
    ...chance.oneIn(3, {
      resourceClaims: [{ name: 'device', resourceClaimTemplateName: 'device' }],
    }),
  };
}
