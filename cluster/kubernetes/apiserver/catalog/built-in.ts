import { type ApiResource, apiResources, type ResourceName } from 'course/kit';
import { scalerInV1 } from './autoscaling-v1.ts';
import { eventInOwnGroup } from './events-v1.ts';
import {
  podSubresources,
  type ServedResource,
  scaleSubresource,
  serviceSubresources,
  statusSubresource,
  storedVerbs,
  tokenSubresource,
} from './served-resource.ts';

type Traits = Partial<Omit<ServedResource, keyof ApiResource>>;

const status = { subresources: [statusSubresource] };
const scale = { subresources: [scaleSubresource, statusSubresource] };
const all = { categories: ['all'] };

/** What discovery tells of the built-in resources, as in Kubernetes 1.32. */
const traits: Readonly<Record<ResourceName, Traits>> = {
  configmaps: short('cm'),
  endpoints: short('ep'),
  events: short('ev'),
  limitranges: short('limits'),
  namespaces: {
    ...short('ns'),
    verbs: storedVerbs.filter((verb) => verb !== 'deletecollection'),
    subresources: [{ name: 'finalize', verbs: ['update'] }, statusSubresource],
  },
  nodes: { ...short('no'), ...status },
  persistentvolumeclaims: { ...short('pvc'), ...status },
  persistentvolumes: { ...short('pv'), ...status },
  pods: { ...short('po'), ...all, subresources: podSubresources },
  podtemplates: {},
  replicationcontrollers: { ...short('rc'), ...all, ...scale },
  resourcequotas: { ...short('quota'), ...status },
  secrets: {},
  serviceaccounts: { ...short('sa'), subresources: [tokenSubresource] },
  services: { ...short('svc'), ...all, subresources: serviceSubresources },
  apiservices: { categories: ['api-extensions'], ...status },
  controllerrevisions: {},
  daemonsets: { ...short('ds'), ...all, ...status },
  deployments: { ...short('deploy'), ...all, ...scale },
  replicasets: { ...short('rs'), ...all, ...scale },
  statefulsets: { ...short('sts'), ...all, ...scale },
  horizontalpodautoscalers: { ...short('hpa'), ...all, ...status },
  cronjobs: { ...short('cj'), ...all, ...status },
  jobs: { ...all, ...status },
  certificatesigningrequests: {
    ...short('csr'),
    subresources: [{ ...statusSubresource, name: 'approval' }, statusSubresource],
  },
  leases: {},
  endpointslices: {},
  flowschemas: status,
  prioritylevelconfigurations: status,
  ingresses: { ...short('ing'), ...status },
  ingressclasses: {},
  networkpolicies: short('netpol'),
  runtimeclasses: {},
  poddisruptionbudgets: { ...short('pdb'), ...status },
  clusterrolebindings: {},
  clusterroles: {},
  rolebindings: {},
  roles: {},
  mutatingwebhookconfigurations: { categories: ['api-extensions'] },
  validatingadmissionpolicies: { categories: ['api-extensions'], ...status },
  validatingadmissionpolicybindings: { categories: ['api-extensions'] },
  validatingwebhookconfigurations: { categories: ['api-extensions'] },
  priorityclasses: short('pc'),
  csidrivers: {},
  csinodes: {},
  csistoragecapacities: {},
  storageclasses: short('sc'),
  volumeattachments: status,
};

function short(...shortNames: string[]): Traits {
  return { shortNames };
}

/** Describes a stored resource; what `more` does not say is as for most. */
export function describeStored(type: ApiResource, more: Traits = {}): ServedResource {
  return {
    ...type,
    singular: type.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: storedVerbs,
    subresources: [],
    isStored: true,
    ...more,
  };
}

/** The resource that defines others. */
export const definitions = describeStored(
  {
    resource: 'customresourcedefinitions',
    kind: 'CustomResourceDefinition',
    group: 'apiextensions.k8s.io',
    version: 'v1',
    apiVersion: 'apiextensions.k8s.io/v1',
    namespaced: false,
  },
  { ...short('crd', 'crds'), categories: ['api-extensions'], ...status },
);

/** Describes what is asked and answered, and never stored. */
function describeAsked(apiVersion: string, kind: string, resource: string, more: object = {}) {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const type = { resource, group, version, apiVersion, kind, namespaced: false };
  return describeStored({ ...type, ...more }, { verbs: ['create'], isStored: false, ...more });
}

const inNamespaces = { namespaced: true };
const reads = { verbs: ['get', 'list'], singular: '' };

const asked = [
  describeAsked('v1', 'Binding', 'bindings', inNamespaces),
  describeAsked('v1', 'ComponentStatus', 'componentstatuses', {
    ...reads,
    singular: 'componentstatus',
    ...short('cs'),
  }),
  describeAsked('authentication.k8s.io/v1', 'SelfSubjectReview', 'selfsubjectreviews'),
  describeAsked('authentication.k8s.io/v1', 'TokenReview', 'tokenreviews'),
  ...['SelfSubjectAccessReview', 'SelfSubjectRulesReview', 'SubjectAccessReview'].map((kind) =>
    describeAsked('authorization.k8s.io/v1', kind, `${kind.toLowerCase()}s`),
  ),
  describeAsked(
    ...(['authorization.k8s.io/v1', 'LocalSubjectAccessReview'] as const),
    ...(['localsubjectaccessreviews', inNamespaces] as const),
  ),
  describeAsked('metrics.k8s.io/v1beta1', 'NodeMetrics', 'nodes', reads),
  describeAsked('metrics.k8s.io/v1beta1', 'PodMetrics', 'pods', { ...reads, ...inNamespaces }),
];

/** Every resource that a cluster has from the beginning. */
export const builtInResources: readonly ServedResource[] = [
  ...Object.values(apiResources).map((type) => describeStored(type, traits[type.resource])),
  describeStored(
    { ...apiResources.horizontalpodautoscalers, version: 'v1', apiVersion: 'autoscaling/v1' },
    { ...traits.horizontalpodautoscalers, otherVersion: scalerInV1 },
  ),
  describeStored(
    { ...apiResources.events, group: 'events.k8s.io', apiVersion: 'events.k8s.io/v1' },
    { ...traits.events, otherVersion: eventInOwnGroup },
  ),
  ...asked,
  definitions,
];

/** Says whether a resource is served by the apiserver itself, so that no definition counts. */
export function isBuiltInType({ group, resource }: ApiResource): boolean {
  return builtInResources.some((each) => each.group === group && each.resource === resource);
}
