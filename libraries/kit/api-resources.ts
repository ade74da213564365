import type { APIService } from './apiserver/api-service.ts';
import type { CertificateSigningRequest } from './apiserver/certificate-signing-request.ts';
import type {
  MutatingWebhookConfiguration,
  ValidatingWebhookConfiguration,
} from './apiserver/webhook-configuration.ts';
import type {
  DeviceClass,
  ResourceClaimObject,
  ResourceClaimTemplate,
  ResourceSlice,
} from './devices.ts';
import type * as k8s from './kubernetes.ts';

/** A range of ClusterIPs. */
export interface ServiceCIDR extends k8s.KubernetesObject {
  spec: { cidrs: string[] };
  status?: { conditions?: k8s.Condition[] };
}

/** Records which object uses the address in its name. */
export interface IPAddress extends k8s.KubernetesObject {
  spec: { parentRef: { group?: string; resource: string; namespace?: string; name: string } };
}

/** Volume settings that a CSI driver can change later, such as IOPS. */
export interface VolumeAttributesClass extends k8s.KubernetesObject {
  driverName: string;
  parameters: Record<string, string>;
}

/** Maps each resource name, as it appears in URLs (lowercase plural), to the type of its objects. */
export interface ResourceTypes {
  configmaps: k8s.ConfigMap;
  endpoints: k8s.Endpoints;
  events: k8s.Event;
  limitranges: k8s.LimitRange;
  namespaces: k8s.Namespace;
  nodes: k8s.Node;
  persistentvolumeclaims: k8s.PersistentVolumeClaim;
  persistentvolumes: k8s.PersistentVolume;
  pods: k8s.Pod;
  podtemplates: k8s.PodTemplate;
  replicationcontrollers: k8s.ReplicationController;
  resourcequotas: k8s.ResourceQuota;
  secrets: k8s.Secret;
  serviceaccounts: k8s.ServiceAccount;
  services: k8s.Service;
  apiservices: APIService;
  controllerrevisions: k8s.ControllerRevision;
  daemonsets: k8s.DaemonSet;
  deployments: k8s.Deployment;
  replicasets: k8s.ReplicaSet;
  statefulsets: k8s.StatefulSet;
  horizontalpodautoscalers: k8s.HorizontalPodAutoscaler;
  cronjobs: k8s.CronJob;
  jobs: k8s.Job;
  certificatesigningrequests: CertificateSigningRequest;
  leases: k8s.Lease;
  endpointslices: k8s.EndpointSlice;
  flowschemas: k8s.Unstructured;
  prioritylevelconfigurations: k8s.Unstructured;
  ingresses: k8s.Ingress;
  ingressclasses: k8s.IngressClass;
  networkpolicies: k8s.NetworkPolicy;
  ipaddresses: IPAddress;
  servicecidrs: ServiceCIDR;
  runtimeclasses: k8s.RuntimeClass;
  poddisruptionbudgets: k8s.PodDisruptionBudget;
  clusterrolebindings: k8s.ClusterRoleBinding;
  clusterroles: k8s.ClusterRole;
  rolebindings: k8s.RoleBinding;
  roles: k8s.Role;
  mutatingwebhookconfigurations: MutatingWebhookConfiguration;
  validatingadmissionpolicies: k8s.ValidatingAdmissionPolicy;
  validatingadmissionpolicybindings: k8s.ValidatingAdmissionPolicyBinding;
  validatingwebhookconfigurations: ValidatingWebhookConfiguration;
  deviceclasses: DeviceClass;
  resourceclaims: ResourceClaimObject;
  resourceclaimtemplates: ResourceClaimTemplate;
  resourceslices: ResourceSlice;
  priorityclasses: k8s.PriorityClass;
  csidrivers: k8s.CSIDriver;
  csinodes: k8s.CSINode;
  csistoragecapacities: k8s.CSIStorageCapacity;
  storageclasses: k8s.StorageClass;
  volumeattachments: k8s.VolumeAttachment;
  volumeattributesclasses: VolumeAttributesClass;
}

/** The name of a built-in resource, such as `pods` or `deployments`. */
export type ResourceName = keyof ResourceTypes;

/** Describes a resource's place in the API. `apiVersion` is `v1` or `<group>/<version>`. */
export interface ApiResource<R extends string = string> {
  readonly resource: R;
  readonly group: string;
  readonly version: string;
  readonly apiVersion: string;
  readonly kind: string;
  /** Whether its objects belong to a namespace. */
  readonly namespaced: boolean;
}

/** All built-in resources that the course uses, with their group, version and kind in Kubernetes 1.34. */
export const apiResources: { readonly [R in ResourceName]: ApiResource<R> } = {
  configmaps: namespaced('', 'v1', 'configmaps', 'ConfigMap'),
  endpoints: namespaced('', 'v1', 'endpoints', 'Endpoints'),
  events: namespaced('', 'v1', 'events', 'Event'),
  limitranges: namespaced('', 'v1', 'limitranges', 'LimitRange'),
  namespaces: clusterWide('', 'v1', 'namespaces', 'Namespace'),
  nodes: clusterWide('', 'v1', 'nodes', 'Node'),
  persistentvolumeclaims: namespaced('', 'v1', 'persistentvolumeclaims', 'PersistentVolumeClaim'),
  persistentvolumes: clusterWide('', 'v1', 'persistentvolumes', 'PersistentVolume'),
  pods: namespaced('', 'v1', 'pods', 'Pod'),
  podtemplates: namespaced('', 'v1', 'podtemplates', 'PodTemplate'),
  replicationcontrollers: namespaced('', 'v1', 'replicationcontrollers', 'ReplicationController'),
  resourcequotas: namespaced('', 'v1', 'resourcequotas', 'ResourceQuota'),
  secrets: namespaced('', 'v1', 'secrets', 'Secret'),
  serviceaccounts: namespaced('', 'v1', 'serviceaccounts', 'ServiceAccount'),
  services: namespaced('', 'v1', 'services', 'Service'),
  apiservices: clusterWide('apiregistration.k8s.io', 'v1', 'apiservices', 'APIService'),
  controllerrevisions: namespaced('apps', 'v1', 'controllerrevisions', 'ControllerRevision'),
  daemonsets: namespaced('apps', 'v1', 'daemonsets', 'DaemonSet'),
  deployments: namespaced('apps', 'v1', 'deployments', 'Deployment'),
  replicasets: namespaced('apps', 'v1', 'replicasets', 'ReplicaSet'),
  statefulsets: namespaced('apps', 'v1', 'statefulsets', 'StatefulSet'),
  horizontalpodautoscalers: namespaced(
    'autoscaling',
    'v2',
    'horizontalpodautoscalers',
    'HorizontalPodAutoscaler',
  ),
  cronjobs: namespaced('batch', 'v1', 'cronjobs', 'CronJob'),
  jobs: namespaced('batch', 'v1', 'jobs', 'Job'),
  certificatesigningrequests: clusterWide(
    'certificates.k8s.io',
    'v1',
    'certificatesigningrequests',
    'CertificateSigningRequest',
  ),
  leases: namespaced('coordination.k8s.io', 'v1', 'leases', 'Lease'),
  endpointslices: namespaced('discovery.k8s.io', 'v1', 'endpointslices', 'EndpointSlice'),
  flowschemas: clusterWide('flowcontrol.apiserver.k8s.io', 'v1', 'flowschemas', 'FlowSchema'),
  prioritylevelconfigurations: clusterWide(
    'flowcontrol.apiserver.k8s.io',
    'v1',
    'prioritylevelconfigurations',
    'PriorityLevelConfiguration',
  ),
  ingresses: namespaced('networking.k8s.io', 'v1', 'ingresses', 'Ingress'),
  ingressclasses: clusterWide('networking.k8s.io', 'v1', 'ingressclasses', 'IngressClass'),
  networkpolicies: namespaced('networking.k8s.io', 'v1', 'networkpolicies', 'NetworkPolicy'),
  ipaddresses: clusterWide('networking.k8s.io', 'v1', 'ipaddresses', 'IPAddress'),
  servicecidrs: clusterWide('networking.k8s.io', 'v1', 'servicecidrs', 'ServiceCIDR'),
  runtimeclasses: clusterWide('node.k8s.io', 'v1', 'runtimeclasses', 'RuntimeClass'),
  poddisruptionbudgets: namespaced('policy', 'v1', 'poddisruptionbudgets', 'PodDisruptionBudget'),
  clusterrolebindings: clusterWide(
    'rbac.authorization.k8s.io',
    'v1',
    'clusterrolebindings',
    'ClusterRoleBinding',
  ),
  clusterroles: clusterWide('rbac.authorization.k8s.io', 'v1', 'clusterroles', 'ClusterRole'),
  rolebindings: namespaced('rbac.authorization.k8s.io', 'v1', 'rolebindings', 'RoleBinding'),
  roles: namespaced('rbac.authorization.k8s.io', 'v1', 'roles', 'Role'),
  mutatingwebhookconfigurations: clusterWide(
    'admissionregistration.k8s.io',
    'v1',
    'mutatingwebhookconfigurations',
    'MutatingWebhookConfiguration',
  ),
  validatingadmissionpolicies: clusterWide(
    'admissionregistration.k8s.io',
    'v1',
    'validatingadmissionpolicies',
    'ValidatingAdmissionPolicy',
  ),
  validatingadmissionpolicybindings: clusterWide(
    'admissionregistration.k8s.io',
    'v1',
    'validatingadmissionpolicybindings',
    'ValidatingAdmissionPolicyBinding',
  ),
  validatingwebhookconfigurations: clusterWide(
    'admissionregistration.k8s.io',
    'v1',
    'validatingwebhookconfigurations',
    'ValidatingWebhookConfiguration',
  ),
  deviceclasses: clusterWide('resource.k8s.io', 'v1', 'deviceclasses', 'DeviceClass'),
  resourceclaims: namespaced('resource.k8s.io', 'v1', 'resourceclaims', 'ResourceClaim'),
  resourceclaimtemplates: namespaced(
    'resource.k8s.io',
    'v1',
    'resourceclaimtemplates',
    'ResourceClaimTemplate',
  ),
  resourceslices: clusterWide('resource.k8s.io', 'v1', 'resourceslices', 'ResourceSlice'),
  priorityclasses: clusterWide('scheduling.k8s.io', 'v1', 'priorityclasses', 'PriorityClass'),
  csidrivers: clusterWide('storage.k8s.io', 'v1', 'csidrivers', 'CSIDriver'),
  csinodes: clusterWide('storage.k8s.io', 'v1', 'csinodes', 'CSINode'),
  csistoragecapacities: namespaced(
    'storage.k8s.io',
    'v1',
    'csistoragecapacities',
    'CSIStorageCapacity',
  ),
  storageclasses: clusterWide('storage.k8s.io', 'v1', 'storageclasses', 'StorageClass'),
  volumeattachments: clusterWide('storage.k8s.io', 'v1', 'volumeattachments', 'VolumeAttachment'),
  volumeattributesclasses: clusterWide(
    'storage.k8s.io',
    'v1',
    'volumeattributesclasses',
    'VolumeAttributesClass',
  ),
};

function namespaced<R extends string>(
  group: string,
  version: string,
  resource: R,
  kind: string,
): ApiResource<R> {
  const apiVersion = group === '' ? version : `${group}/${version}`;
  return { resource, group, version, apiVersion, kind, namespaced: true };
}

function clusterWide<R extends string>(
  group: string,
  version: string,
  resource: R,
  kind: string,
): ApiResource<R> {
  return { ...namespaced(group, version, resource, kind), namespaced: false };
}
