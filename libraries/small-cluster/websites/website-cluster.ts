import {
  type Client,
  type Condition,
  type ConfigMap,
  type Deployment,
  type DeploymentStatus,
  keyOf,
  type ManualClock,
  manualClock,
  type OperatorClient,
  type OperatorResource,
  type OperatorTypes,
  type OwnerReference,
  type Stored,
  type Website,
  websiteDirectory,
  websiteLabel,
} from 'course/kit';
import { findObject, gcFinalizers } from '#kubernetes-logic';
import { SmallServer, type SmallServerOptions } from '../store/small-server.ts';
import { strategies } from './strategies.ts';

/** The resource name that clients use for Websites. */
export const websites = 'websites.course.example';

/** The resources that the operator creates for each Website. */
export const childResources = ['configmaps', 'deployments', 'services'] as const;

export type ChildResource = (typeof childResources)[number];

/** A Website's namespace and name. */
export interface SiteName {
  readonly namespace?: string | undefined;
  readonly name: string;
}

/**
 * An in-memory cluster for testing an operator. For each Website, a custom resource, the operator
 * maintains a ConfigMap, a Deployment, a Service and an entry in a shared ConfigMap called the
 * directory. The garbage collector and the Deployment controller run only when you call their
 * methods.
 */
export class WebsiteCluster {
  readonly clock: ManualClock = manualClock();
  readonly server: SmallServer;
  /** The same server, for acting as a user or another controller. */
  readonly api: OperatorClient;
  /** The template and number of each Deployment's available Pods, by uid. */
  readonly #running = new Map<string, { template: string; pods: number }>();

  constructor(patches?: SmallServerOptions['patches']) {
    this.server = new SmallServer(this.clock, { strategies, patches });
    this.api = this.server as Client as OperatorClient;
  }

  all<R extends OperatorResource>(resource: R): Stored<OperatorTypes[R]>[] {
    return this.api.list(resource).items;
  }

  find<R extends OperatorResource>(
    resource: R,
    { namespace = 'default', name }: SiteName,
  ): Stored<OperatorTypes[R]> | undefined {
    return findObject(this.server, resource as never, namespace, name);
  }

  directory(): Stored<ConfigMap> | undefined {
    return this.find('configmaps', websiteDirectory);
  }

  /** Returns the objects that have this Website's label. */
  children<R extends ChildResource>(resource: R, site: SiteName): Stored<OperatorTypes[R]>[] {
    const labelSelector = `${websiteLabel}=${site.name}`;
    return this.api.list(resource, site.namespace, { labelSelector }).items;
  }

  /**
   * Runs the garbage collector, which deletes the objects whose owners are all gone. Returns the
   * deleted objects.
   */
  collectGarbage(): Stored[] {
    const resources = [websites, ...childResources] as const;
    const all = resources.flatMap((resource) =>
      this.all(resource).map((object: Stored) => ({ resource, object })),
    );
    const objects = all.map(({ object }) => object);
    const garbage = all.filter(({ object }) => isGarbage(object, objects));
    for (const { resource, object } of garbage) {
      const { namespace = '', name } = object.metadata;
      this.api.delete(resource, namespace, name, { propagationPolicy: 'Background' });
    }
    return garbage.map(({ object }) => object);
  }

  /**
   * Runs the Deployment controller, which updates each Deployment's status. Returns the ones that
   * changed.
   */
  rollOut(canPodsStart = true): Stored<Deployment>[] {
    return this.all('deployments').flatMap((deployment) => {
      const status = this.#nextStatus(deployment, canPodsStart);
      if (JSON.stringify(status) === JSON.stringify(deployment.status)) return [];
      const annotations = {
        'deployment.kubernetes.io/revision': '1',
        ...deployment.metadata.annotations,
      };
      const metadata = { ...deployment.metadata, annotations };
      const annotated = this.api.update('deployments', { ...deployment, metadata });
      return [this.api.updateStatus('deployments', { ...annotated, status })];
    });
  }

  /** Old Pods stay while new ones can't start. As in the real API, a count of 0 is omitted. */
  #nextStatus({ metadata, spec }: Stored<Deployment>, canPodsStart: boolean): DeploymentStatus {
    const desired = spec?.replicas ?? 1;
    const template = JSON.stringify(spec?.template);
    if (canPodsStart) this.#running.set(metadata.uid, { template, pods: desired });
    const running = this.#running.get(metadata.uid) ?? { template, pods: 0 };
    const available = Math.min(running.pods, desired);
    const old = running.template === template ? 0 : available;
    const updated = old > 0 ? 1 : desired;
    return {
      observedGeneration: metadata.generation,
      replicas: old + updated || undefined,
      updatedReplicas: updated || undefined,
      readyReplicas: available || undefined,
      availableReplicas: available || undefined,
    };
  }
}

/** Returns a Website's `Ready` condition. */
export function getReadyCondition(site: Website | undefined): Condition | undefined {
  return site?.status?.conditions?.find(({ type }) => type === 'Ready');
}

/** Returns a Website's key in the directory ConfigMap. */
export function entryKey({ namespace, name }: SiteName): string {
  return `${namespace}.${name}`;
}

/** Formats an object's kind and key, such as `Deployment shop/blog`. */
export function formatObject(object: Stored): string {
  return `${object.kind} ${keyOf(object)}`;
}

/**
 * Reports whether an object should be collected. Owners are looked up only in its namespace, and an
 * owner of an unknown kind never counts as gone.
 */
function isGarbage({ metadata }: Stored, all: readonly Stored[]): boolean {
  const { namespace, ownerReferences = [], finalizers = [], deletionTimestamp } = metadata;
  if (deletionTimestamp)
    return Object.values(gcFinalizers).some((finalizer) => finalizers.includes(finalizer));
  const isGone = ({ apiVersion, kind, name, uid }: OwnerReference) =>
    Object.values(strategies).some(
      ({ resource }) => resource.apiVersion === apiVersion && resource.kind === kind,
    ) &&
    !all.some(
      ({ metadata: candidate }) =>
        candidate.uid === uid && candidate.name === name && candidate.namespace === namespace,
    );
  return ownerReferences.length > 0 && ownerReferences.every(isGone);
}
