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
import { WriteBudget } from './fence-budget.ts';
import { type CallOf, parseCall, pathOf, refusal } from './fence-calls.ts';

/** What a Pod has in `spec.schedulerName` if it wants the learner's scheduler. */
export const schedulerName = 'course-scheduler';

/** The label with which a namespace consents. */
export const consentLabel = { key: 'course/join', value: 'allowed' } as const;

/** A request to the apiserver that the host has built. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PATCH';
  /** With its query. */
  readonly path: string;
  readonly contentType?: string;
  /** Is sent as JSON. */
  readonly body?: object;
}

/** What a fence is given. */
export interface FenceSurroundings {
  readonly namespace: string;
  /** GETs one object from the apiserver, as it is there. Undefined for a 404; rejects for each other failure. */
  readonly read: (path: string) => Promise<KubernetesObject | undefined>;
  readonly now: () => number;
}

/** The namespace does not consent, or no longer. It ends the work, and is no answer for the box. */
export class NoConsentError extends Error {
  override readonly name = 'NoConsentError';
  readonly lacks: 'namespace' | 'label';

  constructor(namespace: string, lacks: 'namespace' | 'label') {
    const label = `doesn't have the label ${consentLabel.key}=${consentLabel.value}`;
    const why = lacks === 'label' ? label : "doesn't exist or is being deleted";
    super(`The namespace ${namespace} ${why}.`);
    this.lacks = lacks;
  }
}

interface PodName {
  readonly namespace: string;
  readonly name: string;
  readonly uid?: string;
}

/** So many bound Pods are remembered. */
const mostKnown = 4096;

/**
 * Turns the calls of the box into requests to a real apiserver, or refuses them. Before each write, it reads the
 * namespace and the Pod itself, and the write carries the uid that it has read.
 */
export class Fence {
  readonly #given: FenceSurroundings;
  readonly #perPod = new WriteBudget(25, 10_000);
  readonly #inAll = new WriteBudget(1000, 200);
  /** The node that each Pod was sent to, by uid. */
  readonly #bound = new Map<string, string>();
  #consent: 'unknown' | 'given' | NoConsentError = 'unknown';

  constructor(given: FenceSurroundings) {
    this.#given = given;
  }

  /** Call it at the start, and now and then. Rejects with NoConsentError, and from then on always. */
  async checkConsent(): Promise<void> {
    const { namespace, read } = this.#given;
    const found = await read(pathOf('namespaces', '', namespace));
    if (!found || found.metadata?.deletionTimestamp)
      this.#consent = new NoConsentError(namespace, 'namespace');
    else if (found.metadata?.labels?.[consentLabel.key] !== consentLabel.value)
      this.#consent = new NoConsentError(namespace, 'label');
    if (this.#consent instanceof NoConsentError) throw this.#consent;
    this.#consent = 'given';
  }

  /**
   * The request for a call of the box: a ClientRequest, with the options of a list or a watch in `query`.
   * Rejects with ApiError, which is the answer for the box; with NoConsentError; or with what `read` rejects with.
   */
  async admit(untrusted: unknown): Promise<ApiRequest> {
    if (this.#consent instanceof NoConsentError) throw this.#consent;
    const call = parseCall(untrusted);
    const reads = ['list', 'watch'].includes(call.verb);
    if (!reads || this.#consent === 'unknown') await this.checkConsent();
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
    const { uid } = requireWaiting(await this.#readPod({ namespace, name })).metadata;
    if (!(await this.#given.read(pathOf('nodes', '', node))))
      throw notFound(apiResources.nodes, node);
    remember(this.#bound, uid, node);
    return post(`${pathOf('pods', namespace, name)}/binding`, {
      kind: 'Binding',
      metadata: { namespace, name, uid },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    });
  }

  async #markUnscheduled({ body }: CallOf<'updateStatus'>): Promise<ApiRequest> {
    const { metadata, status } = requireWaiting(await this.#readPod(body.metadata));
    const { namespace, name, uid, resourceVersion } = metadata;
    this.#spend(`condition ${uid}`);
    const before = status?.conditions?.find(({ type }) => type === 'PodScheduled');
    const since = before?.status === 'False' && before.lastTransitionTime;
    const condition = { ...body.status.conditions, lastTransitionTime: since || this.#time() };
    // With the resourceVersion, the patch fails if the Pod has got a node in the meantime.
    return patch(`${pathOf('pods', namespace, name)}/status`, {
      metadata: { uid, resourceVersion },
      status: { conditions: [condition] },
    });
  }

  async #createEvent({ body }: CallOf<'create'>): Promise<ApiRequest> {
    const { involvedObject: pod, reason, message } = body;
    await this.#allowEvent(pod);
    const stem = pod.name.slice(0, 200).replace(/[.-]+$/, '');
    const name = `${stem}.${randomBytes(8).toString('hex')}`;
    return post(pathOf('events', pod.namespace), {
      kind: 'Event',
      metadata: { namespace: pod.namespace, name },
      involvedObject: { apiVersion: 'v1', ...pod },
      type: reason === 'Scheduled' ? 'Normal' : 'Warning',
      reason,
      message,
      count: 1,
      firstTimestamp: this.#time(),
      lastTimestamp: this.#time(),
      source: { component: schedulerName },
      reportingComponent: schedulerName,
    });
  }

  async #allowEvent(about: PodName): Promise<void> {
    const pod = await this.#readPod(about);
    const { uid } = pod.metadata;
    const node = pod.spec?.nodeName;
    if (!node || node !== this.#bound.get(uid)) requireWaiting(pod);
    this.#spend(`event ${uid}`);
  }

  /** The Pod as it is now, if it is one for this scheduler. */
  async #readPod({ namespace, name, uid }: PodName): Promise<Stored<Pod>> {
    this.#requireOurs(namespace);
    const found = await this.#given.read(pathOf('pods', namespace, name));
    const pod = found as Stored<Pod> | undefined;
    if (!pod) throw notFound(apiResources.pods, name);
    if (pod.spec?.schedulerName !== schedulerName)
      throw refusal(`the Pod ${name} doesn't have schedulerName: ${schedulerName}`);
    if (uid !== undefined && uid !== pod.metadata.uid)
      throw conflict(apiResources.pods, name, 'this name now belongs to another Pod');
    return pod;
  }

  #requireOurs(namespace: string): void {
    if (namespace !== this.#given.namespace)
      throw refusal(`your scheduler may only work in the ${this.#given.namespace} namespace`);
  }

  #spend(key: string): void {
    this.#perPod.spend(key, this.#given.now());
    this.#inAll.spend('', this.#given.now());
  }

  #time(): string {
    return formatTime(this.#given.now());
  }
}

/** Pods of all namespaces can be listed, because they all take room on the nodes. */
function listOrWatch({ verb, resource, namespace, query }: CallOf<'list' | 'watch'>): ApiRequest {
  const search = new URLSearchParams(verb === 'watch' ? { watch: 'true' } : {});
  for (const [key, value] of Object.entries(query))
    if (value !== undefined) search.set(key, String(value));
  return {
    method: 'GET',
    path: `${pathOf(resource, namespace)}${search.size ? `?${search}` : ''}`,
  };
}

function requireWaiting(pod: Stored<Pod>): Stored<Pod> {
  const { metadata, spec } = pod;
  const refuse = (why: string) => conflict(apiResources.pods, metadata.name, why);
  if (spec?.nodeName) throw refuse(`the Pod is already on node ${spec.nodeName}`);
  if (metadata.deletionTimestamp) throw refuse('the Pod is being deleted');
  if (spec?.schedulingGates?.length) throw refuse('the Pod still has a scheduling gate');
  return pod;
}

function post(path: string, object: object): ApiRequest {
  const body = { apiVersion: 'v1', ...object };
  return { method: 'POST', path, contentType: 'application/json', body };
}

function patch(path: string, body: object): ApiRequest {
  return { method: 'PATCH', path, contentType: 'application/strategic-merge-patch+json', body };
}

function remember<T>(known: Map<string, T>, key: string, value: T): void {
  known.set(key, value);
  const [oldest = ''] = known.keys();
  if (known.size > mostKnown) known.delete(oldest);
}
