import {
  controllerOf,
  type Deployment,
  findNewReplicaSet,
  type ReplicaSet,
  type Stored,
  splitKey,
} from 'course/kit';
import { enqueueOwnersOnChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

const revisionAnnotation = 'deployment.kubernetes.io/revision';

/** These annotations aren't copied from a Deployment to its ReplicaSet. */
const annotationsToSkip = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  revisionAnnotation,
  'deployment.kubernetes.io/revision-history',
  'deprecated.deployment.rollback.to',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
]);

/**
 * Annotates each Deployment with its current revision, and copies the Deployment's annotations to
 * that revision's ReplicaSet, where `kubectl rollout history` finds the change cause. The real
 * Deployment controller does this itself, but the exercise leaves it out.
 * Upstream: kubernetes pkg/controller/deployment/util/deployment_util.go,
 * SetNewReplicaSetAnnotations.
 */
export const component = defineController({
  name: 'rollout notes',
  parts: [],
  rank: 12,
  role: controllerRole(
    'deployment-controller',
    allow([...readVerbs, 'patch'], 'apps', 'deployments', 'replicasets'),
  ),
  start({ client, queue, informer }) {
    const deployments = informer('deployments');
    const replicaSets = informer('replicasets');
    enqueueOwnersOnChange(queue, 'Deployment', deployments, replicaSets);
    const sync = (key: string) => {
      const { namespace, name } = splitKey(key);
      const deployment = deployments.get(namespace, name);
      if (!deployment || deployment.metadata.deletionTimestamp) return undefined;
      const revisions = listRevisions(deployment, replicaSets.list(namespace));
      const newest = findNewReplicaSet(deployment, revisions);
      if (!newest) return undefined;
      const annotate = (
        resource: 'deployments' | 'replicasets',
        target: Stored,
        annotations: object,
      ) => {
        const old = target.metadata.annotations ?? {};
        if (Object.entries(annotations).every(([annotation, value]) => old[annotation] === value))
          return;
        const patch = { metadata: { annotations } };
        client.patch(resource, namespace, target.metadata.name, { type: 'merge', patch });
      };
      const currentRevision = getExactRevision(newest, revisions);
      annotate('deployments', deployment, { [revisionAnnotation]: currentRevision });
      const deploymentAnnotations = Object.entries(deployment.metadata.annotations ?? {});
      const copied = deploymentAnnotations.filter(
        ([annotation]) => !annotationsToSkip.has(annotation),
      );
      annotate('replicasets', newest, {
        ...Object.fromEntries(copied),
        [revisionAnnotation]: currentRevision,
      });
      return undefined;
    };
    return { controller: { sync } };
  },
});

/** Returns the Deployment's ReplicaSets that have been given a revision. */
function listRevisions(
  { metadata }: Stored<Deployment>,
  replicaSets: readonly Stored<ReplicaSet>[],
): Stored<ReplicaSet>[] {
  return replicaSets.filter(
    (set) =>
      controllerOf(set)?.uid === metadata.uid &&
      set.metadata.annotations?.[revisionAnnotation] !== undefined,
  );
}

/**
 * Returns the newest ReplicaSet's revision. An adopted ReplicaSet may have a revision so large that
 * the exercise loses precision when incrementing it, so in that case it's recomputed with BigInt.
 */
function getExactRevision(
  newest: Stored<ReplicaSet>,
  replicaSets: readonly Stored<ReplicaSet>[],
): string {
  const readRevision = ({ metadata }: Stored<ReplicaSet>) =>
    metadata.annotations?.[revisionAnnotation] ?? '';
  const storedRevision = readRevision(newest);
  if (Number.isSafeInteger(Number(storedRevision))) return storedRevision;
  const others = replicaSets
    .filter((set) => set !== newest)
    .map(readRevision)
    .filter((value) => /^\d+$/.test(value))
    .map(BigInt);
  return String(others.reduce((highest, each) => (each > highest ? each : highest), 0n) + 1n);
}
