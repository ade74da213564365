import type { ApiResource, Unstructured } from 'course/kit';
import type { CrdVersion } from '../crd/crd.ts';

/** A subresource, such as `status` or `log`. */
export interface Subresource {
  readonly name: string;
  readonly verbs: readonly string[];
  /** The kind of the request and response, if it differs from the object's. */
  readonly type?: { readonly group: string; readonly version: string; readonly kind: string };
}

/** A resource as the apiserver serves it and lists it in discovery. */
export interface ServedResource extends ApiResource {
  readonly singular: string;
  readonly shortNames: readonly string[];
  /** Aliases for groups of resources, such as `all` in `kubectl get all`. */
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
  /** False for virtual resources, such as reviews. */
  readonly isStored: boolean;
  /** Set if this isn't the storage version. */
  readonly otherVersion?: VersionConverter;
  /** For a custom resource, this version's entry in its CRD. */
  readonly definition?: CrdVersion;
  /** For a deprecated version of a custom resource, the warning that every request gets. */
  readonly deprecationWarning?: string | undefined;
}

/**
 * Converts objects between a served version and the storage version. `read` converts from storage,
 * and `write` to it.
 */
export interface VersionConverter {
  /** The resource in its storage version. */
  readonly storageResource: ApiResource;
  read(object: Unstructured): Unstructured;
  write(object: Unstructured): Unstructured;
  /**
   * Throws ApiError 422 if the object breaks a rule that only this version has. Both objects are in
   * the storage version.
   */
  check?(object: Unstructured, old?: Unstructured): void;
  /**
   * Maps the selectable fields to their names in the storage version. If absent, the names are the
   * same.
   */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The verbs that most stored resources support. */
export const storedVerbs: readonly string[] = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
];

const updateVerbs = ['get', 'patch', 'update'];
const connectVerbs = ['create', 'get'];
const proxyVerbs = ['create', 'delete', 'get', 'patch', 'update'];

export const statusSubresource: Subresource = { name: 'status', verbs: updateVerbs };

/** Exposes the replica count in the same form for all workloads. */
export const scaleSubresource: Subresource = {
  name: 'scale',
  verbs: updateVerbs,
  type: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
};

export const podSubresources: readonly Subresource[] = [
  createSubresource('attach', connectVerbs, '', 'v1', 'PodAttachOptions'),
  createSubresource('binding', ['create'], '', 'v1', 'Binding'),
  { name: 'ephemeralcontainers', verbs: updateVerbs },
  createSubresource('eviction', ['create'], 'policy', 'v1', 'Eviction'),
  createSubresource('exec', connectVerbs, '', 'v1', 'PodExecOptions'),
  { name: 'log', verbs: ['get'] },
  createSubresource('portforward', connectVerbs, '', 'v1', 'PodPortForwardOptions'),
  createSubresource('proxy', proxyVerbs, '', 'v1', 'PodProxyOptions'),
  { name: 'resize', verbs: updateVerbs },
  statusSubresource,
];

export const serviceSubresources: readonly Subresource[] = [
  createSubresource('proxy', proxyVerbs, '', 'v1', 'ServiceProxyOptions'),
  statusSubresource,
];

/** Issues ServiceAccount tokens. */
export const tokenSubresource = createSubresource(
  ...(['token', ['create'], 'authentication.k8s.io', 'v1', 'TokenRequest'] as const),
);

function createSubresource(
  name: string,
  verbs: readonly string[],
  group: string,
  version: string,
  kind: string,
): Subresource {
  return { name, verbs, type: { group, version, kind } };
}
