// The Kubernetes API types, under their upstream names. Nothing here exists at runtime. They come from the
// `kubernetes-types` package, whose latest version is 1.30. The newer fields that the course uses are added below.
import type * as authorization from 'kubernetes-types/authorization/v1';
import type { ListMeta, ObjectMeta } from 'kubernetes-types/meta/v1';

/** ValidatingAdmissionPolicy and its binding. */
export type {
  MatchResources,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from 'kubernetes-types/admissionregistration/v1';
/** A string such as `100m` or `1Gi`, for `parseQuantity`. */
export type { Quantity } from 'kubernetes-types/api/resource';
/** Deployment, ReplicaSet, DaemonSet, StatefulSet, ControllerRevision. */
export type * from 'kubernetes-types/apps/v1';
/** TokenRequest, TokenReview, UserInfo. */
export type * from 'kubernetes-types/authentication/v1';
/** SubjectAccessReview and its attributes. The package omits some permission fields; see ResourceRule. */
export type * from 'kubernetes-types/authorization/v1';
/** HorizontalPodAutoscaler and its metrics. */
export type * from 'kubernetes-types/autoscaling/v2';
/** Job, CronJob. */
export type * from 'kubernetes-types/batch/v1';
/** Lease, used for node heartbeats and leader election. */
export type * from 'kubernetes-types/coordination/v1';
/** Pod, Node, Service, Namespace, Secret, Event and the rest of the core group. */
export type * from 'kubernetes-types/core/v1';
/** This EndpointPort is the one from EndpointSlice. The core group's has only a name, port and protocol. */
export type {
  Endpoint,
  EndpointConditions,
  EndpointHints,
  EndpointPort,
  EndpointSlice,
  EndpointSliceList,
  ForZone,
} from 'kubernetes-types/discovery/v1';
/** `Status` is exported as ApiStatus, because scheduler plugins have their own Status type. */
export type {
  APIGroup,
  APIGroupList,
  APIResource,
  APIResourceList,
  APIVersions,
  Condition,
  DeleteOptions,
  GroupVersionForDiscovery,
  LabelSelector,
  LabelSelectorRequirement,
  ListMeta,
  ManagedFieldsEntry,
  MicroTime,
  ObjectMeta,
  OwnerReference,
  Preconditions,
  Status as ApiStatus,
  StatusCause,
  StatusDetails,
  Time,
} from 'kubernetes-types/meta/v1';
/** Ingress, IngressClass, NetworkPolicy. */
export type * from 'kubernetes-types/networking/v1';
/** RuntimeClass. */
export type { RuntimeClass, RuntimeClassList } from 'kubernetes-types/node/v1';
/** Eviction, PodDisruptionBudget. */
export type * from 'kubernetes-types/policy/v1';
/** Role, ClusterRole, their bindings, PolicyRule, Subject. */
export type * from 'kubernetes-types/rbac/v1';
/** PriorityClass. */
export type * from 'kubernetes-types/scheduling/v1';
/** StorageClass and the volume driver types. The kit's TokenRequest is authentication's, not this group's. */
export type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  StorageClass,
  StorageClassList,
  VolumeAttachment,
} from 'kubernetes-types/storage/v1';

declare module 'kubernetes-types/core/v1' {
  interface PodSpec {
    /** Requests and limits that all of the Pod's containers share. */
    resources?: ResourceRequirements;
  }
  interface PodStatus {
    /** The Pod's `metadata.generation` when this status was computed. */
    observedGeneration?: number;
  }
  interface PodCondition {
    /** The Pod's `metadata.generation` when this condition was set. */
    observedGeneration?: number;
  }
  interface PodResourceClaim {
    /** An existing ResourceClaim. Either this or `resourceClaimTemplateName` is set. */
    resourceClaimName?: string;
    /** The template for a ResourceClaim that belongs to this Pod. */
    resourceClaimTemplateName?: string;
  }
  interface ResourceClaim {
    /** Limits the container to the devices of one of the claim's requests. */
    request?: string;
  }
  interface PodSecurityContext {
    /** `Merge` adds the groups that the image defines for the user, and `Strict` doesn't. */
    supplementalGroupsPolicy?: string;
    /** How volumes get their SELinux label: `MountOption` or `Recursive`. */
    seLinuxChangePolicy?: string;
  }
}

/** What a user may do with resources. The package's own type lacks `verbs` and `resources`. */
export interface ResourceRule extends authorization.ResourceRule {
  /** Such as `get` or `list`. `*` means all. */
  verbs: string[];
  /** Such as `pods`, `pods/log` or `*`. */
  resources?: string[];
}

/** All of a user's known permissions. */
export interface SubjectRulesReviewStatus extends authorization.SubjectRulesReviewStatus {
  resourceRules: ResourceRule[];
}

/** Requests the current user's permissions in a namespace. */
export interface SelfSubjectRulesReview extends authorization.SelfSubjectRulesReview {
  status?: SubjectRulesReviewStatus;
}

/** The fields common to all API objects. */
export interface KubernetesObject {
  apiVersion?: string;
  kind?: string;
  metadata?: ObjectMeta;
}

/** An object as returned by the apiserver, which always sets the metadata fields in StoredMeta. */
export type Stored<T extends KubernetesObject = KubernetesObject> = T & { metadata: StoredMeta };

/** The metadata of a stored object. `namespace` is absent for cluster-scoped kinds. */
export interface StoredMeta extends ObjectMeta {
  name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly creationTimestamp: string;
}

/** An object whose kind isn't known at compile time. It can have any fields, of any type. */
export interface Unstructured extends KubernetesObject {
  [field: string]: unknown;
}

/** A list response from the apiserver: the items and the revision at which they were read. */
export interface KubernetesList<T extends KubernetesObject = KubernetesObject> {
  apiVersion?: string;
  kind?: string;
  metadata: ListMeta & { readonly resourceVersion: string };
  items: T[];
}

/** A string map, for labels and annotations. */
export type StringMap = Record<string, string>;
