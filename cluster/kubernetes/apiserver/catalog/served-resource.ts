import type { ApiResource, Unstructured } from 'course/kit';
import type { DefinedVersion } from '../crd/definition.ts';

/** What stands behind an object's name: `status`, `log`. */
export interface Subresource {
  readonly name: string;
  readonly verbs: readonly string[];
  /** The kind that is sent and answered, where it is not that of the object. */
  readonly type?: { readonly group: string; readonly version: string; readonly kind: string };
}

/** A resource as the apiserver serves it and tells people about it. */
export interface ServedResource extends ApiResource {
  readonly singular: string;
  readonly shortNames: readonly string[];
  /** Words that mean several resources at once: `kubectl get all`. */
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
  /** False for what is only asked and answered, such as reviews. */
  readonly isStored: boolean;
  /** In a version that is not the stored one. */
  readonly otherVersion?: OtherVersion;
  /** What people have said about a resource that they have defined. */
  readonly definition?: DefinedVersion;
}

/** How objects are read and written in another version than that in which they are stored. */
export interface OtherVersion {
  /** The stored one. */
  readonly of: ApiResource;
  read(object: Unstructured): Unstructured;
  write(object: Unstructured): Unstructured;
  /** Throws ApiError 422 for what only this version refuses. Both objects are in the stored version. */
  check?(object: Unstructured, old?: Unstructured): void;
  /** By which fields objects can be selected, and what these are called in the stored version. Absent: the same. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The verbs of most stored resources. */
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

const changing = ['get', 'patch', 'update'];
const connecting = ['create', 'get'];
const passing = ['create', 'delete', 'get', 'patch', 'update'];

/** `status`, which nearly every resource has. */
export const statusSubresource: Subresource = { name: 'status', verbs: changing };

/** How many Pods a workload wants, in one form for all workloads. */
export const scaleSubresource: Subresource = {
  name: 'scale',
  verbs: changing,
  type: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
};

/** The subresources of which Pods consist besides. */
export const podSubresources: readonly Subresource[] = [
  makeSubresource('attach', connecting, '', 'v1', 'PodAttachOptions'),
  makeSubresource('binding', ['create'], '', 'v1', 'Binding'),
  { name: 'ephemeralcontainers', verbs: changing },
  makeSubresource('eviction', ['create'], 'policy', 'v1', 'Eviction'),
  makeSubresource('exec', connecting, '', 'v1', 'PodExecOptions'),
  { name: 'log', verbs: ['get'] },
  makeSubresource('portforward', connecting, '', 'v1', 'PodPortForwardOptions'),
  makeSubresource('proxy', passing, '', 'v1', 'PodProxyOptions'),
  statusSubresource,
];

/** The subresources of Services. */
export const serviceSubresources: readonly Subresource[] = [
  makeSubresource('proxy', passing, '', 'v1', 'ServiceProxyOptions'),
  statusSubresource,
];

/** Where tokens of ServiceAccounts are made. */
export const tokenSubresource = makeSubresource(
  ...(['token', ['create'], 'authentication.k8s.io', 'v1', 'TokenRequest'] as const),
);

function makeSubresource(
  name: string,
  verbs: readonly string[],
  group: string,
  version: string,
  kind: string,
): Subresource {
  return { name, verbs, type: { group, version, kind } };
}
