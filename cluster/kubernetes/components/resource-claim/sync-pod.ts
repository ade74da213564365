import {
  ApiError,
  type Client,
  type EventRecorder,
  type Lister,
  type Pod,
  type ResourceClaimObject,
  type ResourceClaimTemplate,
  type Stored,
} from 'course/kit';
import { findObject, isActive, newControllerRef } from '#kubernetes-logic';
import {
  getClaimName,
  isOwnedBy,
  isReservedFor,
  type PodClaim,
  resolveClaims,
  type StoredClaim,
  withReservation,
} from './pod-claims.ts';

/** Records which entry of the Pod's `spec.resourceClaims` a claim was created for. */
const podClaimAnnotation = 'resource.kubernetes.io/pod-claim-name';

interface SyncContext {
  readonly client: Client;
  readonly events: EventRecorder;
  readonly templates: Lister<ResourceClaimTemplate>;
}

/** Creates a Pod's missing claims. If it bypassed the scheduler, also reserves its allocated claims. */
export function syncPod(context: SyncContext, namespace: string, name: string): void {
  const { client } = context;
  const pod = findObject(client, 'pods', namespace, name);
  if (!pod || !isActive(pod)) return;
  const created = (pod.spec?.resourceClaims ?? [])
    .filter((entry) => needsClaim(client, pod, entry))
    .flatMap((entry) => {
      const claim = findUnrecorded(client, pod, entry) ?? createClaim(context, pod, entry);
      return claim ? [{ name: entry.name, resourceClaimName: claim.metadata.name }] : [];
    });
  if (created.length > 0) {
    const kept = (pod.status?.resourceClaimStatuses ?? []).filter(
      (old) => !created.some((each) => each.name === old.name),
    );
    const status = { ...pod.status, resourceClaimStatuses: [...kept, ...created] };
    client.updateStatus('pods', { ...pod, status });
  } else if (pod.spec?.nodeName) reserveClaims(client, pod);
}

function needsClaim(client: Client, pod: Stored<Pod>, entry: PodClaim): boolean {
  if (!entry.resourceClaimTemplateName) return false;
  const name = getClaimName(pod, entry.name);
  const claim = name && findObject(client, 'resourceclaims', pod.metadata.namespace ?? '', name);
  return !claim || !isOwnedBy(claim, pod);
}

/** Finds a claim that an earlier sync created, but failed to record in the Pod's status. */
function findUnrecorded(
  client: Client,
  pod: Stored<Pod>,
  { name }: PodClaim,
): StoredClaim | undefined {
  return client
    .list('resourceclaims', pod.metadata.namespace)
    .items.find(
      (claim) => isOwnedBy(claim, pod) && claim.metadata.annotations?.[podClaimAnnotation] === name,
    );
}

/** Returns undefined if the template is missing. Creating it triggers another sync. */
function createClaim(
  { client, events, templates }: SyncContext,
  pod: Stored<Pod>,
  { name, resourceClaimTemplateName: templateName = '' }: PodClaim,
): StoredClaim | undefined {
  const warn = (message: string) =>
    events.event(
      pod,
      'Warning',
      'FailedResourceClaimCreation',
      `PodResourceClaim ${name}: ${message}`,
    );
  const template = templates.get(pod.metadata.namespace ?? '', templateName);
  if (!template) {
    warn(
      `resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`,
    );
    return undefined;
  }
  try {
    return client.create('resourceclaims', buildClaim(pod, name, template));
  } catch (error) {
    if (error instanceof ApiError) warn(`create ResourceClaim: ${error.message}`);
    throw error;
  }
}

function buildClaim(
  pod: Stored<Pod>,
  name: string,
  { spec }: ResourceClaimTemplate,
): ResourceClaimObject {
  const { labels, annotations } = spec.metadata ?? {};
  const metadata = {
    namespace: pod.metadata.namespace,
    generateName: `${pod.metadata.name}-${name}-`,
    ownerReferences: [newControllerRef(pod)],
    annotations: { ...annotations, [podClaimAnnotation]: name },
    ...(labels && { labels }),
  };
  return { metadata, spec: spec.spec };
}

function reserveClaims(client: Client, pod: Pod): void {
  const claims = resolveClaims(pod, (...key) => findObject(client, 'resourceclaims', ...key));
  if (typeof claims === 'string') return;
  for (const claim of claims) {
    if (claim.status?.allocation && !isReservedFor(claim, pod))
      client.updateStatus('resourceclaims', withReservation(claim, pod));
  }
}
