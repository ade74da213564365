import { listOf, nonEmptyListOf, object, oneOf, someOf } from './arbitrary.ts';
import { conditions, type Kind, stringMap, word } from './kind.ts';

const labels = { app: 'web' };
const containers = [{ name: 'web', image: 'web:1' }];
const selector = { matchLabels: labels };
const template = { metadata: { labels }, spec: { containers } };
const templateFields = object({
  spec: object({ containers: [{ name: 'web', image: 'web:2' }] }, { nodeSelector: stringMap }),
});

const statefulSet: Kind = {
  name: 'StatefulSet',
  apiVersions: ['apps/v1'],
  subresources: ['status', 'scale'],
  required: { spec: { selector, template } },
  fields: object({
    spec: someOf({
      replicas: oneOf(0, 1, 2),
      template: templateFields,
      updateStrategy: oneOf({}, { type: 'OnDelete' }, { rollingUpdate: { partition: 1 } }),
    }),
  }),
  status: someOf({ replicas: oneOf(0, 1), currentRevision: word, conditions }),
};

const daemonSet: Kind = {
  name: 'DaemonSet',
  apiVersions: ['apps/v1'],
  subresources: ['status'],
  required: { spec: { selector, template } },
  fields: object({ spec: someOf({ minReadySeconds: oneOf(0, 5), template: templateFields }) }),
  status: someOf({ numberReady: oneOf(0, 1), conditions }),
};

const cronJob: Kind = {
  name: 'CronJob',
  apiVersions: ['batch/v1'],
  subresources: ['status'],
  required: {
    spec: {
      schedule: '0 * * * *',
      jobTemplate: { spec: { template: { spec: { containers, restartPolicy: 'Never' } } } },
    },
  },
  fields: object({
    spec: someOf({ suspend: oneOf(true, false), successfulJobsHistoryLimit: oneOf(0, 3) }),
  }),
  status: someOf({ lastScheduleTime: '2020-01-01T00:00:00Z', active: listOf({ name: 'a' }) }),
};

const claim: Kind = {
  name: 'PersistentVolumeClaim',
  apiVersions: ['v1'],
  subresources: ['status'],
  required: {
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'slow',
      resources: { requests: { storage: '1Gi' } },
    },
  },
  fields: object({ spec: someOf({ volumeName: 'a', volumeMode: 'Filesystem' }) }),
  status: someOf({ phase: oneOf('Pending', 'Bound'), capacity: someOf({ storage: '1Gi' }) }),
};

const disruptionBudget: Kind = {
  name: 'PodDisruptionBudget',
  apiVersions: ['policy/v1'],
  subresources: ['status'],
  required: {},
  fields: object({
    spec: someOf({
      minAvailable: oneOf(0, 1, '50%'),
      selector: someOf({ matchLabels: stringMap }),
    }),
  }),
  status: someOf({ disruptionsAllowed: oneOf(0, 1), conditions }),
};

const lease: Kind = {
  name: 'Lease',
  apiVersions: ['coordination.k8s.io/v1'],
  subresources: [],
  required: {},
  fields: object({
    spec: someOf({ holderIdentity: oneOf('a', 'b', ''), leaseTransitions: oneOf(0, 1) }),
  }),
};

const serviceAccount: Kind = {
  name: 'ServiceAccount',
  apiVersions: ['v1'],
  subresources: [],
  required: {},
  fields: someOf({
    automountServiceAccountToken: oneOf(true, false),
    secrets: listOf({ name: 'a' }, { name: 'b' }),
    imagePullSecrets: listOf({ name: 'a' }, { name: 'b' }),
  }),
};

const role: Kind = {
  name: 'Role',
  apiVersions: ['rbac.authorization.k8s.io/v1'],
  subresources: [],
  required: {},
  fields: object({
    rules: listOf(
      object({ apiGroups: [''], resources: ['pods'], verbs: nonEmptyListOf('get', 'list') }),
    ),
  }),
};

/** More kinds that charts and operators write, with a few fields each. */
export const otherKinds: readonly Kind[] = [
  statefulSet,
  daemonSet,
  cronJob,
  claim,
  disruptionBudget,
  lease,
  serviceAccount,
  role,
];
