import { randomBytes } from 'node:crypto';
import {
  apiResources,
  conflict,
  formatTime,
  type KubernetesObject,
  notFound,
  type Pod,
  type Stored,
} from 'course/kit';
import { blockedError, type CallOf, parseCall, pathOf } from './allowed-calls.ts';
import { WriteRateLimiter } from './write-rate-limiter.ts';

/** The `spec.schedulerName` of Pods that should use the learner's scheduler. */
export const schedulerName = 'course-scheduler';

/** The label that a namespace must have to opt in to the learner's scheduler. */
export const consentLabel = { key: 'course/join', value: 'allowed' } as const;

/** An apiserver request that the host has built. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PATCH';
  /** Includes the query string. */
  readonly path: string;
  readonly contentType?: string;
  /** Sent as JSON. */
  readonly body?: object;
}

export interface RequestFilterOptions {
  readonly namespace: string;
  /**
   * Fetches an object directly from the apiserver. Resolves to undefined on a 404, and rejects on
   * any other failure.
   */
  readonly read: (path: string) => Promise<KubernetesObject | undefined>;
  readonly now: () => number;
}

/**
 * Thrown when the namespace hasn't opted in, or has since opted out. It's fatal, and is never
 * returned to the sandbox.
 */
export class NoConsentError extends Error {
  override readonly name = 'NoConsentError';
  readonly lacks: 'namespace' | 'label';

  constructor(namespace: string, lacks: 'namespace' | 'label') {
    const label = `doesn't have the label ${consentLabel.key}=${consentLabel.value}`;
    const reason = lacks === 'label' ? label : "doesn't exist or is being deleted";
    super(`The namespace ${namespace} ${reason}.`);
    this.lacks = lacks;
  }
}

interface PodRef {
  readonly namespace: string;
  readonly name: string;
  readonly uid?: string;
}

const maxRememberedBindings = 4096;

/**
 * Turns untrusted calls from the learner's sandboxed scheduler into requests to a real apiserver,
 * or rejects them. The scheduler may list and watch, bind a Pod, mark it unschedulable and create
 * Events. Writes are limited to Pods that ask for this scheduler, in one namespace that has opted
 * in. Before each write, the filter reads the namespace and the Pod itself, and pins the write to
 * the UID that it read.
 */
export class RequestFilter {
  readonly #options: RequestFilterOptions;
  readonly #perPodLimiter = new WriteRateLimiter(25, 10_000);
  readonly #globalLimiter = new WriteRateLimiter(1000, 200);
  /** The node that each Pod was bound to, by Pod UID. */
  readonly #bound = new Map<string, string>();
  #consent: 'unknown' | 'given' | NoConsentError = 'unknown';

  constructor(options: RequestFilterOptions) {
    this.#options = options;
  }

  /**
   * Checks that the namespace has opted in. Call it at startup and periodically. Once it rejects
   * with NoConsentError, it always does.
   */
  async checkConsent(): Promise<void> {
    const { namespace, read } = this.#options;
    const namespaceObject = await read(pathOf('namespaces', '', namespace));
    if (!namespaceObject || namespaceObject.metadata?.deletionTimestamp)
      this.#consent = new NoConsentError(namespace, 'namespace');
    else if (namespaceObject.metadata?.labels?.[consentLabel.key] !== consentLabel.value)
      this.#consent = new NoConsentError(namespace, 'label');
    if (this.#consent instanceof NoConsentError) throw this.#consent;
    this.#consent = 'given';
  }

  /**
   * Validates a call from the sandbox (a verb, a resource, and a body or query) and builds its
   * request. Rejects with an ApiError to return to the sandbox, with NoConsentError, or with an
   * error from `read`.
   */
  async admit(untrusted: unknown): Promise<ApiRequest> {
    if (this.#consent instanceof NoConsentError) throw this.#consent;
    const call = parseCall(untrusted);
    const isRead = ['list', 'watch'].includes(call.verb);
    if (!isRead || this.#consent === 'unknown') await this.checkConsent();
    switch (call.verb) {
      case 'bind':
        return this.#bind(call);
      case 'updateStatus':
        return this.#markUnscheduled(call);
      case 'create':
        return this.#createEvent(call);
      default:
        return listOrWatch(call);
    }
  }

  async #bind({ namespace, name, body: node }: CallOf<'bind'>): Promise<ApiRequest> {
    const { uid } = requirePending(await this.#readPod({ namespace, name })).metadata;
    if (!(await this.#options.read(pathOf('nodes', '', node))))
      throw notFound(apiResources.nodes, node);
    remember(this.#bound, uid, node);
    return post(`${pathOf('pods', namespace, name)}/binding`, {
      kind: 'Binding',
      metadata: { namespace, name, uid },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    });
  }

  async #markUnscheduled({ body }: CallOf<'updateStatus'>): Promise<ApiRequest> {
    const { metadata, status } = requirePending(await this.#readPod(body.metadata));
    const { namespace, name, uid, resourceVersion } = metadata;
    this.#takeToken(`condition ${uid}`);
    const previous = status?.conditions?.find(({ type }) => type === 'PodScheduled');
    const since = previous?.status === 'False' && previous.lastTransitionTime;
    const condition = { ...body.status.conditions, lastTransitionTime: since || this.#timestamp() };
    // The resourceVersion makes the patch fail if the Pod has been bound in the meantime.
    return patch(`${pathOf('pods', namespace, name)}/status`, {
      metadata: { uid, resourceVersion },
      status: { conditions: [condition] },
    });
  }

  async #createEvent({ body }: CallOf<'create'>): Promise<ApiRequest> {
    const { involvedObject: pod, reason, message } = body;
    await this.#allowEvent(pod);
    const prefix = pod.name.slice(0, 200).replace(/[.-]+$/, '');
    const name = `${prefix}.${randomBytes(8).toString('hex')}`;
    return post(pathOf('events', pod.namespace), {
      kind: 'Event',
      metadata: { namespace: pod.namespace, name },
      involvedObject: { apiVersion: 'v1', ...pod },
      type: reason === 'Scheduled' ? 'Normal' : 'Warning',
      reason,
      message,
      count: 1,
      firstTimestamp: this.#timestamp(),
      lastTimestamp: this.#timestamp(),
      source: { component: schedulerName },
      reportingComponent: schedulerName,
    });
  }

  async #allowEvent(podRef: PodRef): Promise<void> {
    const pod = await this.#readPod(podRef);
    const { uid } = pod.metadata;
    const node = pod.spec?.nodeName;
    if (!node || node !== this.#bound.get(uid)) requirePending(pod);
    this.#takeToken(`event ${uid}`);
  }

  /** Fetches the current Pod, and throws unless it belongs to this scheduler. */
  async #readPod({ namespace, name, uid }: PodRef): Promise<Stored<Pod>> {
    this.#requireOwnNamespace(namespace);
    const found = await this.#options.read(pathOf('pods', namespace, name));
    const pod = found as Stored<Pod> | undefined;
    if (!pod) throw notFound(apiResources.pods, name);
    if (pod.spec?.schedulerName !== schedulerName)
      throw blockedError(`the Pod ${name} doesn't have schedulerName: ${schedulerName}`);
    if (uid !== undefined && uid !== pod.metadata.uid)
      throw conflict(apiResources.pods, name, 'this name now belongs to another Pod');
    return pod;
  }

  #requireOwnNamespace(namespace: string): void {
    if (namespace !== this.#options.namespace)
      throw blockedError(
        `your scheduler may only work in the ${this.#options.namespace} namespace`,
      );
  }

  #takeToken(key: string): void {
    this.#perPodLimiter.take(key, this.#options.now());
    this.#globalLimiter.take('', this.#options.now());
  }

  #timestamp(): string {
    return formatTime(this.#options.now());
  }
}

/** Pods can be listed in all namespaces, because they all use node capacity. */
function listOrWatch({ verb, resource, namespace, query }: CallOf<'list' | 'watch'>): ApiRequest {
  const search = new URLSearchParams(verb === 'watch' ? { watch: 'true' } : {});
  for (const [key, value] of Object.entries(query)) {
    if (value !== undefined) search.set(key, String(value));
  }
  return {
    method: 'GET',
    path: `${pathOf(resource, namespace)}${search.size ? `?${search}` : ''}`,
  };
}

function requirePending(pod: Stored<Pod>): Stored<Pod> {
  const { metadata, spec } = pod;
  const conflictError = (reason: string) => conflict(apiResources.pods, metadata.name, reason);
  if (spec?.nodeName) throw conflictError(`the Pod is already on node ${spec.nodeName}`);
  if (metadata.deletionTimestamp) throw conflictError('the Pod is being deleted');
  if (spec?.schedulingGates?.length) throw conflictError('the Pod still has a scheduling gate');
  return pod;
}

function post(path: string, object: object): ApiRequest {
  const body = { apiVersion: 'v1', ...object };
  return { method: 'POST', path, contentType: 'application/json', body };
}

function patch(path: string, body: object): ApiRequest {
  return { method: 'PATCH', path, contentType: 'application/strategic-merge-patch+json', body };
}

function remember<T>(map: Map<string, T>, key: string, value: T): void {
  map.set(key, value);
  const [oldest = ''] = map.keys();
  if (map.size > maxRememberedBindings) map.delete(oldest);
}
