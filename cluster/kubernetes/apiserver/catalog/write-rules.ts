import type { ServedResource } from './served-resource.ts';

/**
 * What a write to a resource or subresource may change. Fields are paths such as `metadata.labels`.
 * Upstream: GetResetFields and PrepareForUpdate in kubernetes pkg/registry/<group>/<resource>/
 * strategy.go, and in apiextensions-apiserver pkg/registry/customresource.
 */
export interface WriteRules {
  /** The fields that keep their stored values, whatever the client sends. */
  readonly resets: readonly string[];
  /** The fields that the writer can't own. Defaults to `resets`. */
  readonly unowned?: readonly string[];
  /** If set, the only fields that the writer can own. `*` stands for every item of a list. */
  readonly owned?: readonly string[];
  /** The fields that move the generation, besides those outside `metadata` and `status`. */
  readonly generation?: readonly string[];
}

const specAndMetadata: WriteRules = { resets: ['spec', 'metadata'] };
/** Upstream resets the metadata here, but still lets the writer own what it sent. */
const metadataKeepingRules: WriteRules = { ...specAndMetadata, unowned: ['spec'] };

const resizableFields = ['containers', 'initContainers'].flatMap((list) => [
  `spec.${list}.*.resources`,
  `spec.${list}.*.resizePolicy`,
]);

/** The exceptions among built-in resources, by resource and subresource. */
const builtInRules: Readonly<Record<string, WriteRules>> = {
  'apiservices/status': specAndMetadata,
  'certificatesigningrequests/approval': { resets: ['spec', 'status.certificate'] },
  'certificatesigningrequests/status': { resets: ['spec'], unowned: ['spec', 'status.conditions'] },
  'customresourcedefinitions/status': specAndMetadata,
  // A Deployment's annotations are copied to its ReplicaSet, so its controller must see a change.
  deployments: { resets: ['status'], generation: ['metadata.annotations'] },
  'deployments/status': { resets: ['spec', 'metadata.labels'] },
  endpointslices: { resets: [], generation: ['metadata.labels'] },
  'flowschemas/status': specAndMetadata,
  namespaces: { resets: ['spec.finalizers', 'status'], unowned: ['status'] },
  'pods/ephemeralcontainers': {
    resets: ['metadata', 'status'],
    owned: ['spec.ephemeralContainers'],
  },
  'pods/resize': { resets: ['metadata', 'status'], owned: resizableFields },
  'pods/status': { resets: ['spec', 'metadata.deletionTimestamp', 'metadata.ownerReferences'] },
  'prioritylevelconfigurations/status': specAndMetadata,
  'resourceclaims/status': specAndMetadata,
  'servicecidrs/status': metadataKeepingRules,
  'validatingadmissionpolicies/status': specAndMetadata,
  'volumeattachments/status': specAndMetadata,
};

const statusRules: WriteRules = { resets: ['spec'] };
const rulesWithStatus: WriteRules = { resets: ['status'] };
const rulesWithoutStatus: WriteRules = { resets: [], generation: ['status'] };
const scaleRules: WriteRules = { resets: [] };

/** Returns the rules for writing a resource through a subresource, which is '' for none. */
export function getWriteRules(type: ServedResource, subresource: string): WriteRules {
  const key = subresource ? `${type.resource}/${subresource}` : type.resource;
  if (!type.definition && Object.hasOwn(builtInRules, key)) return builtInRules[key]!;
  if (subresource === 'scale') return scaleRules;
  if (subresource === 'status') return type.definition ? metadataKeepingRules : statusRules;
  const hasStatus = type.subresources.some(({ name }) => name === 'status');
  return hasStatus ? rulesWithStatus : rulesWithoutStatus;
}
