import { deepEqual, isPodReady, type ResourceName } from 'course/kit';
import type { Json } from '../../../client/cluster-client.ts';
import { namespaces } from './chaos.ts';
import { nameOf, type Session } from './session.ts';

/** The objects of a cluster at one moment, by resource. */
type Snapshot = Record<string, Json[]>;

/** The checks for one object: an actual and an expected value for each label. */
type Checks = Record<string, readonly [actual: unknown, expected: unknown]>;

/**
 * What must hold for each object once the cluster has converged, by resource. A resource with no
 * checks is listed so that it's in the snapshot and gets the general checks: none of its objects
 * may be terminating or have a missing owner.
 */
const invariants = {
  nodes: ({ spec, status }) => ({
    taints: [spec.taints ?? [], []],
    Ready: [hasCondition(status, 'Ready'), true],
  }),
  namespaces: () => ({}),
  configmaps: () => ({}),
  controllerrevisions: () => ({}),
  endpointslices: () => ({}),
  endpoints: () => ({}),
  pods: (pod) => ({
    finalizers: [pod.metadata.finalizers ?? [], []],
    ...(isFinished(pod)
      ? { 'running containers': [countRunning(pod), 0], Ready: [isPodReady(pod), false] }
      : {
          phase: [pod.status.phase, 'Running'],
          Ready: [isPodReady(pod), true],
          'still running its task': [pod.spec.restartPolicy !== 'Always', false],
        }),
  }),
  replicationcontrollers: (owner, all) => replicaChecks(owner, activePods(owner, all)),
  replicasets: (owner, all) => replicaChecks(owner, activePods(owner, all)),
  deployments(owner, all) {
    const pods = dependents(owner, all.replicasets!).flatMap((set) => activePods(set, all));
    return {
      ...replicaChecks(owner, pods),
      ...statusChecks(owner, { updatedReplicas: pods.length, unavailableReplicas: 0 }),
      Available: [hasCondition(owner.status, 'Available'), true],
    };
  },
  statefulsets(owner, all) {
    const { metadata, spec, status } = owner;
    const pods = dependents(owner, all.pods!);
    const names = Array.from({ length: spec.replicas }, (_, index) => `${metadata.name}-${index}`);
    const updated = pods.filter((pod) => revisionOf(pod) === status?.updateRevision);
    const { partition = spec.replicas } = spec.updateStrategy.rollingUpdate ?? {};
    const outdated = names.slice(partition).filter((name) => !namesOf(updated).includes(name));
    return {
      ...replicaChecks(owner, pods),
      ...statusChecks(owner, { updatedReplicas: updated.length }),
      Pods: [namesOf(pods), names],
      'outdated Pods': [outdated, []],
    };
  },
  daemonsets(owner, all) {
    const pods = dependents(owner, all.pods!);
    const count = all.nodes!.length;
    return {
      nodes: [pods.map(({ spec }) => spec.nodeName).sort(), namesOf(all.nodes!)],
      ...statusChecks(owner, {
        observedGeneration: owner.metadata.generation,
        desiredNumberScheduled: count,
        currentNumberScheduled: count,
        numberReady: count,
        numberAvailable: count,
        numberMisscheduled: 0,
        ...(owner.spec.updateStrategy.type !== 'OnDelete' && { updatedNumberScheduled: count }),
      }),
    };
  },
  jobs(job, all) {
    const { spec, status = {} } = job;
    const isComplete = hasCondition(status, 'Complete');
    const { completions = 1, successPolicy } = spec;
    const needed = successPolicy?.rules[0].succeededCount ?? completions;
    return {
      'either Complete or Failed': [isComplete !== hasCondition(status, 'Failed'), true],
      'active Pods': [namesOf(activePods(job, all)), []],
      'uncounted Pods': [Object.values(status.uncountedTerminatedPods ?? {}).flat(), []],
      ...statusChecks(job, { active: 0, ready: 0, terminating: 0 }),
      ...(isComplete && { 'enough successes': [status.succeeded >= needed, true] }),
      ...(isComplete &&
        spec.completionMode === 'Indexed' &&
        !successPolicy &&
        statusChecks(job, { succeeded: completions, completedIndexes: `0-${completions - 1}` })),
    };
  },
  cronjobs: ({ status }) => ({ 'status.active': [status?.active ?? [], []] }),
  services(service, all) {
    const { name } = service.metadata;
    const ready = selectPods(service, service.spec.selector, all).filter(isPodReady);
    const expected = ready.map(({ status }) => status.podIP).sort();
    const inSlices = dependents(service, all.endpointslices!)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap(({ addresses }) => addresses);
    const inEndpoints = inSameNamespace(service, all.endpoints!)
      .filter(({ metadata }) => metadata.name === name)
      .flatMap(({ subsets }) => subsets ?? [])
      .flatMap(({ addresses }) => addresses ?? [])
      .map(({ ip }) => ip);
    return {
      EndpointSlices: [inSlices.sort(), expected],
      Endpoints: [inEndpoints.sort(), expected],
    };
  },
  poddisruptionbudgets(budget, all) {
    const pods = selectPods(budget, budget.spec.selector.matchLabels, all);
    return statusChecks(budget, {
      currentHealthy: pods.filter(isPodReady).length,
      disruptedPods: 0,
    });
  },
  resourcequotas(quota, all) {
    const pods = inSameNamespace(quota, all.pods!).filter((pod) => !isFinished(pod));
    return { 'status.used.pods': [quota.status?.used?.pods, String(pods.length)] };
  },
  horizontalpodautoscalers(autoscaler, all) {
    const { scaleTargetRef, minReplicas, maxReplicas } = autoscaler.spec;
    const targets = inSameNamespace(autoscaler, all[`${scaleTargetRef.kind.toLowerCase()}s`]!);
    const target = targets.find(({ metadata }) => metadata.name === scaleTargetRef.name);
    // An autoscaler doesn't scale a workload that has zero replicas.
    if (!target?.spec.replicas) return {};
    const { replicas } = target.spec;
    return {
      replicas: [replicas, Math.min(Math.max(replicas, minReplicas), maxReplicas)],
      ...statusChecks(autoscaler, { currentReplicas: replicas }),
    };
  },
  resourceclaims(claim, all) {
    const deviceOf = ({ status }: Json) => status?.allocation?.devices.results[0].device;
    const users = all.pods!.filter(
      (pod) => !isFinished(pod) && dependents(pod, [claim]).length > 0,
    );
    const holders = all.resourceclaims!.filter(
      (each) => deviceOf(each) && deviceOf(each) === deviceOf(claim),
    );
    return {
      reservedFor: [claim.status?.reservedFor?.map(({ name }: Json) => name) ?? [], namesOf(users)],
      'claims on its device': [holders.length, users.length],
    };
  },
  persistentvolumeclaims: () => ({}),
  persistentvolumes: (volume) => statusChecks(volume, { phase: 'Bound' }),
} satisfies Partial<Record<ResourceName, (object: Json, all: Snapshot) => Checks>>;

/** Describes every way in which the cluster hasn't converged yet. */
export async function findViolations(session: Session): Promise<string[]> {
  const all: Snapshot = {};
  for (const resource of Object.keys(invariants) as ResourceName[])
    all[resource] = (await session.list(resource)).filter(
      ({ metadata }) => !metadata.namespace || namespaces.includes(metadata.namespace),
    );
  const uids = new Set(Object.values(all).flatMap((list) => list.map((each) => each.metadata.uid)));
  const violations = Object.entries(invariants).flatMap(([resource, getChecks]) =>
    all[resource]!.flatMap((object) => {
      const { deletionTimestamp, finalizers = [], ownerReferences = [] } = object.metadata;
      const subject = `${resource} ${nameOf(object)}`;
      if (deletionTimestamp) return [`${subject} is Terminating, with finalizers [${finalizers}]`];
      const missing = ownerReferences.filter(({ uid }: Json) => !uids.has(uid));
      return formatViolations(subject, {
        'missing owners': [missing, []],
        ...getChecks(object, all),
      });
    }),
  );
  const onMachines = Object.entries(session.backend.machines).flatMap(([node, { running }]) => {
    const pods = all.pods!.filter(({ spec }) => spec.nodeName === node);
    const reported = pods.reduce((sum, pod) => sum + countRunning(pod), 0);
    return formatViolations(node, { 'running containers': [running.length, reported] });
  });
  return [...violations, ...onMachines];
}

function formatViolations(subject: string, checks: Checks): string[] {
  return Object.entries(checks)
    .filter(([, [actual, expected]]) => !deepEqual(actual, expected))
    .map(
      ([label, [actual, expected]]) =>
        `${subject}: ${label} is ${JSON.stringify(actual)}, expected ${JSON.stringify(expected)}`,
    );
}

function replicaChecks(owner: Json, pods: readonly Json[]): Checks {
  return {
    'number of Pods': [pods.length, owner.spec.replicas],
    ...statusChecks(owner, {
      observedGeneration: owner.metadata.generation,
      replicas: pods.length,
      readyReplicas: pods.length,
      availableReplicas: pods.length,
    }),
  };
}

/** A missing field counts as 0. */
function statusChecks({ status }: Json, expected: object): Checks {
  return Object.fromEntries(
    Object.entries(expected).map(([field, value]) => [
      `status.${field}`,
      [status?.[field] ?? 0, value],
    ]),
  );
}

function dependents(owner: Json, objects: readonly Json[]): Json[] {
  return objects.filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid }: Json) => uid === owner.metadata.uid),
  );
}

function inSameNamespace(object: Json, objects: readonly Json[]): Json[] {
  return objects.filter(({ metadata }) => metadata.namespace === object.metadata.namespace);
}

function activePods(owner: Json, all: Snapshot): Json[] {
  return dependents(owner, all.pods!).filter((pod) => !isFinished(pod));
}

function selectPods(object: Json, { app }: Json, all: Snapshot): Json[] {
  return inSameNamespace(object, all.pods!).filter(({ metadata }) => metadata.labels?.app === app);
}

function namesOf(objects: readonly Json[]): string[] {
  return objects.map(({ metadata }) => metadata.name).sort();
}

function revisionOf({ metadata }: Json): string | undefined {
  return metadata.labels?.['controller-revision-hash'];
}

function isFinished({ status }: Json): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed';
}

function countRunning({ status }: Json): number {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses].filter(({ state }) => state.running)
    .length;
}

function hasCondition(status: Json, type: string): boolean {
  return (
    status?.conditions?.some((each: Json) => each.type === type && each.status === 'True') ?? false
  );
}
