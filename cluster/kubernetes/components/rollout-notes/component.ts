import {
  controllerOf,
  type Deployment,
  deepEqual,
  type PodTemplateSpec,
  type ReplicaSet,
  type Stored,
  splitKey,
} from 'course/kit';
import { enqueueOwnersOnChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

const revision = 'deployment.kubernetes.io/revision';

/** Of these, each ReplicaSet has its own, or none. */
const notCopied = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  revision,
  'deployment.kubernetes.io/revision-history',
  'deprecated.deployment.rollback.to',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
]);

/**
 * Writes on each Deployment which revision it has, and on that revision what people noted: `kubectl rollout history` shows it as
 * the cause of the change. The real deployment controller does it itself; the exercise leaves it out.
 * Upstream: kubernetes pkg/controller/deployment/util/deployment_util.go, SetNewReplicaSetAnnotations.
 */
export const component = defineController({
  name: 'rollout notes',
  parts: [],
  rank: 12,
  role: controllerRole(
    'deployment-controller',
    allow([...readVerbs, 'patch'], 'apps', 'deployments', 'replicasets'),
  ),
  tells: {},
  start({ client, queue, informer }) {
    const [deployments, sets] = [informer('deployments'), informer('replicasets')];
    enqueueOwnersOnChange(queue, 'Deployment', deployments, sets);
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const deployment = deployments.get(namespace, name);
      const newest = deployment && findNewest(deployment, sets.list(namespace));
      if (!newest || deployment.metadata.deletionTimestamp) return undefined;
      const note = (resource: 'deployments' | 'replicasets', to: Stored, notes: object) => {
        const old = to.metadata.annotations ?? {};
        if (Object.entries(notes).every(([about, text]) => old[about] === text)) return;
        const patch = { metadata: { annotations: notes } };
        client.patch(resource, namespace, to.metadata.name, { type: 'merge', patch });
      };
      const number = countExactly(newest, sets.list(namespace));
      note('deployments', deployment, { [revision]: number });
      const own = Object.entries(deployment.metadata.annotations ?? {});
      const copied = own.filter(([about]) => !notCopied.has(about));
      note('replicasets', newest, { ...Object.fromEntries(copied), [revision]: number });
      return undefined;
    };
    return { controller: { sync } };
  },
});

/** The ReplicaSet with the Deployment's present template; undefined as long as there is none. */
function findNewest(deployment: Stored<Deployment>, sets: readonly Stored<ReplicaSet>[]) {
  const wanted = forgetHash(deployment.spec?.template);
  return sets.find(
    (set) =>
      controllerOf(set)?.uid === deployment.metadata.uid &&
      set.metadata.annotations?.[revision] !== undefined &&
      deepEqual(forgetHash(set.spec?.template), wanted),
  );
}

/**
 * The revision of the newest ReplicaSet. An adopted one can bring along a number that is too large to count on from it as the
 * exercise does: its last digits would be lost.
 */
function countExactly(newest: Stored<ReplicaSet>, sets: readonly Stored<ReplicaSet>[]): string {
  const readRevision = ({ metadata }: Stored<ReplicaSet>) => metadata.annotations?.[revision] ?? '';
  const counted = readRevision(newest);
  if (Number.isSafeInteger(Number(counted))) return counted;
  const owner = controllerOf(newest)?.uid;
  const others = sets
    .filter((set) => set !== newest && controllerOf(set)?.uid === owner)
    .map(readRevision)
    .filter((text) => /^\d+$/.test(text))
    .map(BigInt);
  return String(others.reduce((highest, each) => (each > highest ? each : highest), 0n) + 1n);
}

function forgetHash({ metadata, spec }: PodTemplateSpec = {}): PodTemplateSpec {
  const { 'pod-template-hash': _, ...labels } = metadata?.labels ?? {};
  return { metadata: { ...metadata, labels }, spec };
}
