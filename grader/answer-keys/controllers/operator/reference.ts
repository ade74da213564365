import {
  type Clock,
  type ConfigMap,
  type Controller,
  controllerOf,
  type Deployment,
  deepEqual,
  formatTime,
  type Informer,
  type KubernetesObject,
  keyOf,
  type OperatorClient,
  type OperatorTypes,
  type Service,
  type Stored,
  type SyncResult,
  splitKey,
  type Website,
  type WorkQueue,
  websiteDirectory,
  websiteLabel,
} from 'course/kit';

/** The operator's dependencies. A restart replaces all of them. */
export interface OperatorDependencies {
  /** Sends requests directly to the apiserver. */
  readonly client: OperatorClient;
  /** Caches covering all namespaces. They're filled before the first `sync`, but any of them may lag. */
  readonly informers: {
    readonly websites: Informer<Website>;
    readonly configmaps: Informer<ConfigMap>;
    readonly deployments: Informer<Deployment>;
    readonly services: Informer<Service>;
  };
  /** `sync` is called for each key you add. You decide what a key means. */
  readonly queue: WorkQueue;
  readonly clock: Clock;
}

type Child = 'configmaps' | 'deployments' | 'services';

const websites = 'websites.course.example';
const finalizer = 'course.example/directory';

/**
 * Makes the cluster match its Websites. This is one design of many. Each key stands for one Website. The children share its
 * name, so the apiserver rejects duplicates. Owner references clean up the children, and a finalizer cleans up the entry.
 */
export class WebsiteOperator implements Controller {
  readonly #deps: OperatorDependencies;

  constructor(given: OperatorDependencies) {
    this.#deps = given;
    const { informers, queue } = given;
    // An object with a Website's name is the Website itself, its child, or someone else's object that's in the way.
    for (const informer of Object.values(informers))
      onChange(informer, (object) => queue.add(keyOf(object)));
    onChange(informers.configmaps, (object) => {
      if (keyOf(object) !== keyOf({ metadata: websiteDirectory })) return;
      for (const site of informers.websites.list()) queue.add(keyOf(site));
    });
  }

  /** If this throws an ApiError, it's retried later with the same key. */
  sync(key: string): SyncResult {
    const { namespace, name } = splitKey(key);
    const site = this.#deps.informers.websites.get(namespace, name);
    if (!site) return;
    if (site.metadata.deletionTimestamp) this.#release(site);
    else this.#run(this.#hold(site));
  }

  /** The finalizer is added before the entry, so that no entry can outlive its Website. */
  #hold(site: Stored<Website>): Stored<Website> {
    const { finalizers = [] } = site.metadata;
    if (finalizers.includes(finalizer)) return site;
    return this.#setFinalizers(site, [...finalizers, finalizer]);
  }

  #release(site: Stored<Website>): void {
    const others = site.metadata.finalizers?.filter((each) => each !== finalizer);
    this.#setEntry(site, undefined);
    if (!deepEqual(others, site.metadata.finalizers)) this.#setFinalizers(site, others);
  }

  #setFinalizers(site: Stored<Website>, finalizers: string[] | undefined): Stored<Website> {
    const metadata = { ...site.metadata, finalizers };
    return this.#deps.client.update(websites, { ...site, metadata });
  }

  #run(site: Stored<Website>): void {
    const { namespace, name } = site.metadata;
    const page = this.#ensure('configmaps', site, { data: { 'index.html': site.spec.html } });
    const deployment = page && this.#ensure('deployments', site, deploymentFor(site));
    const service = deployment && this.#ensure('services', site, serviceFor(site));
    const url = service && `http://${name}.${namespace}`;
    this.#setEntry(site, url);
    if (!service) this.#report(site, url, 'NameTaken');
    else this.#report(site, url, this.#isServing(site) ? 'Available' : 'Progressing');
  }

  /** Asks the apiserver, because a stale cache may show an old Deployment that happens to match the new spec. */
  #isServing(site: Stored<Website>): boolean {
    const { namespace = '', name } = site.metadata;
    const deployment = this.#deps.client.get('deployments', namespace, name);
    return contains(deployment, deploymentFor(site)) && isRolledOut(deployment);
  }

  /** Creates or repairs a child. Returns undefined if another object has its name. */
  #ensure<R extends Child>(resource: R, site: Stored<Website>, wanted: OperatorTypes[R]) {
    const { client, informers } = this.#deps;
    const { namespace = '', name, uid } = site.metadata;
    const found = informers[resource].get(namespace, name) as Stored<OperatorTypes[R]> | undefined;
    if (!found) return client.create(resource, { ...wanted, metadata: childMetadata(site) });
    if (controllerOf(found)?.uid !== uid) return undefined;
    if (contains(found, wanted)) return found;
    return client.update(resource, { ...found, ...wanted });
  }

  /** Asks the apiserver, because a stale cache may hide an entry that needs removing. */
  #setEntry({ metadata }: Stored<Website>, url: string | undefined): void {
    const { client } = this.#deps;
    const key = `${metadata.namespace}.${metadata.name}`;
    const selection = { fieldSelector: `metadata.name=${websiteDirectory.name}` };
    const [directory] = client.list('configmaps', websiteDirectory.namespace, selection).items;
    const { [key]: entry, ...others } = directory?.data ?? {};
    if (entry === url) return;
    const data = url ? { ...others, [key]: url } : others;
    if (directory) client.update('configmaps', { ...directory, data });
    else client.create('configmaps', { metadata: websiteDirectory, data });
  }

  #report(site: Stored<Website>, url: string | undefined, reason: string): void {
    const { client, clock } = this.#deps;
    const before = site.status?.conditions?.find(({ type }) => type === 'Ready');
    const status = reason === 'Available' ? 'True' : 'False';
    const lastTransitionTime =
      before?.status === status ? before.lastTransitionTime : formatTime(clock.now());
    const observedGeneration = site.metadata.generation;
    const ready = { type: 'Ready', status, reason, message: '', observedGeneration };
    const next = { url, conditions: [{ ...ready, lastTransitionTime }] };
    if (!deepEqual(next, site.status)) client.updateStatus(websites, { ...site, status: next });
  }
}

function onChange(informer: Informer, handle: (object: KubernetesObject) => void): void {
  informer.addEventHandler({
    onAdd: handle,
    onUpdate: (_, after) => handle(after),
    onDelete: (gone) => handle('lastKnown' in gone ? gone.lastKnown : gone),
  });
}

function labelsFor({ metadata }: Stored<Website>): Record<string, string> {
  return { [websiteLabel]: metadata.name };
}

function childMetadata(site: Stored<Website>): KubernetesObject['metadata'] {
  const { namespace, name, uid } = site.metadata;
  const owner = { apiVersion: 'course.example/v1', kind: 'Website', name, uid, controller: true };
  return { namespace, name, labels: labelsFor(site), ownerReferences: [owner] };
}

function deploymentFor(site: Stored<Website>): Deployment {
  const { replicas, image } = site.spec;
  const labels = labelsFor(site);
  const volumeMounts = [{ name: 'page', mountPath: '/usr/share/nginx/html' }];
  const volumes = [{ name: 'page', configMap: { name: site.metadata.name } }];
  const spec = { containers: [{ name: 'web', image, volumeMounts }], volumes };
  const template = { metadata: { labels }, spec };
  return { spec: { replicas, selector: { matchLabels: labels }, template } };
}

function serviceFor(site: Stored<Website>): Service {
  const ports = [{ protocol: 'TCP', port: 80, targetPort: 80 } as const];
  return { spec: { selector: labelsFor(site), ports } };
}

/** The apiserver adds defaults, so `found` may have extra fields. But an extra label in a selector changes what it selects. */
function contains(found: unknown, wanted: unknown): boolean {
  if (typeof wanted !== 'object' || !wanted) return found === wanted;
  return Object.entries(wanted).every(([field, value]) => {
    const has = (found as Record<string, unknown> | undefined)?.[field];
    return field === 'selector' ? deepEqual(has, value) : contains(has, value);
  });
}

function isRolledOut({ metadata, spec, status = {} }: Stored<Deployment>): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.availableReplicas];
  if (status.observedGeneration !== metadata.generation) return false;
  return counts.every((count = 0) => count === spec?.replicas);
}
