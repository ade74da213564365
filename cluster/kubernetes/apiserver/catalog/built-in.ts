import { type ApiResource, apiResources, type ResourceName } from 'course/kit';
import { autoscalingV1Converter } from './autoscaling-v1.ts';
import { eventsV1Converter } from './events-v1.ts';
import {
  podSubresources,
  type ServedResource,
  scaleSubresource,
  serviceSubresources,
  statusSubresource,
  storedVerbs,
  tokenSubresource,
} from './served-resource.ts';

type DiscoveryInfo = Partial<Omit<ServedResource, keyof ApiResource>>;

const withStatus = { subresources: [statusSubresource] };
const withScale = { subresources: [scaleSubresource, statusSubresource] };
const inAllCategory = { categories: ['all'] };

/** Discovery information for the built-in resources, as in Kubernetes 1.34. */
const discoveryInfo: Readonly<Record<ResourceName, DiscoveryInfo>> = {
  configmaps: withShortNames('cm'),
  endpoints: withShortNames('ep'),
  events: withShortNames('ev'),
  limitranges: withShortNames('limits'),
  namespaces: {
    ...withShortNames('ns'),
    verbs: storedVerbs.filter((verb) => verb !== 'deletecollection'),
    subresources: [{ name: 'finalize', verbs: ['update'] }, statusSubresource],
  },
  nodes: { ...withShortNames('no'), ...withStatus },
  persistentvolumeclaims: { ...withShortNames('pvc'), ...withStatus },
  persistentvolumes: { ...withShortNames('pv'), ...withStatus },
  pods: { ...withShortNames('po'), ...inAllCategory, subresources: podSubresources },
  podtemplates: {},
  replicationcontrollers: { ...withShortNames('rc'), ...inAllCategory, ...withScale },
  resourcequotas: { ...withShortNames('quota'), ...withStatus },
  secrets: {},
  serviceaccounts: { ...withShortNames('sa'), subresources: [tokenSubresource] },
  services: { ...withShortNames('svc'), ...inAllCategory, subresources: serviceSubresources },
  apiservices: { categories: ['api-extensions'], ...withStatus },
  controllerrevisions: {},
  daemonsets: { ...withShortNames('ds'), ...inAllCategory, ...withStatus },
  deployments: { ...withShortNames('deploy'), ...inAllCategory, ...withScale },
  replicasets: { ...withShortNames('rs'), ...inAllCategory, ...withScale },
  statefulsets: { ...withShortNames('sts'), ...inAllCategory, ...withScale },
  horizontalpodautoscalers: { ...withShortNames('hpa'), ...inAllCategory, ...withStatus },
  cronjobs: { ...withShortNames('cj'), ...inAllCategory, ...withStatus },
  jobs: { ...inAllCategory, ...withStatus },
  certificatesigningrequests: {
    ...withShortNames('csr'),
    subresources: [{ ...statusSubresource, name: 'approval' }, statusSubresource],
  },
  leases: {},
  endpointslices: {},
  flowschemas: withStatus,
  prioritylevelconfigurations: withStatus,
  ingresses: { ...withShortNames('ing'), ...withStatus },
  ingressclasses: {},
  networkpolicies: withShortNames('netpol'),
  ipaddresses: withShortNames('ip'),
  servicecidrs: withStatus,
  runtimeclasses: {},
  poddisruptionbudgets: { ...withShortNames('pdb'), ...withStatus },
  clusterrolebindings: {},
  clusterroles: {},
  rolebindings: {},
  roles: {},
  mutatingwebhookconfigurations: { categories: ['api-extensions'] },
  validatingadmissionpolicies: { categories: ['api-extensions'], ...withStatus },
  validatingadmissionpolicybindings: { categories: ['api-extensions'] },
  validatingwebhookconfigurations: { categories: ['api-extensions'] },
  deviceclasses: {},
  resourceclaims: withStatus,
  resourceclaimtemplates: {},
  resourceslices: {},
  priorityclasses: withShortNames('pc'),
  csidrivers: {},
  csinodes: {},
  csistoragecapacities: {},
  storageclasses: withShortNames('sc'),
  volumeattachments: withStatus,
  volumeattributesclasses: withShortNames('vac'),
};

function withShortNames(...shortNames: string[]): DiscoveryInfo {
  return { shortNames };
}

/**
 * Builds the catalog entry for a stored resource, with defaults for everything not in `overrides`.
 */
export function storedResource(type: ApiResource, overrides: DiscoveryInfo = {}): ServedResource {
  return {
    ...type,
    singular: type.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: storedVerbs,
    subresources: [],
    isStored: true,
    ...overrides,
  };
}

/** The CustomResourceDefinition resource itself. */
export const crdResource = storedResource(
  {
    resource: 'customresourcedefinitions',
    kind: 'CustomResourceDefinition',
    group: 'apiextensions.k8s.io',
    version: 'v1',
    apiVersion: 'apiextensions.k8s.io/v1',
    namespaced: false,
  },
  { ...withShortNames('crd', 'crds'), categories: ['api-extensions'], ...withStatus },
);

/**
 * Builds the catalog entry for a virtual resource: one that's computed for each request and never
 * stored.
 */
function virtualResource(
  apiVersion: string,
  kind: string,
  resource: string,
  overrides: object = {},
) {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const type = { resource, group, version, apiVersion, kind, namespaced: false };
  return storedResource(
    { ...type, ...overrides },
    { verbs: ['create'], isStored: false, ...overrides },
  );
}

const inNamespaces = { namespaced: true };
const readOnly = { verbs: ['get', 'list'], singular: '' };

const virtualResources = [
  virtualResource('v1', 'Binding', 'bindings', inNamespaces),
  virtualResource('v1', 'ComponentStatus', 'componentstatuses', {
    ...readOnly,
    singular: 'componentstatus',
    ...withShortNames('cs'),
  }),
  virtualResource('authentication.k8s.io/v1', 'SelfSubjectReview', 'selfsubjectreviews'),
  virtualResource('authentication.k8s.io/v1', 'TokenReview', 'tokenreviews'),
  ...['SelfSubjectAccessReview', 'SelfSubjectRulesReview', 'SubjectAccessReview'].map((kind) =>
    virtualResource('authorization.k8s.io/v1', kind, `${kind.toLowerCase()}s`),
  ),
  virtualResource(
    ...(['authorization.k8s.io/v1', 'LocalSubjectAccessReview'] as const),
    ...(['localsubjectaccessreviews', inNamespaces] as const),
  ),
  virtualResource('metrics.k8s.io/v1beta1', 'NodeMetrics', 'nodes', readOnly),
  virtualResource('metrics.k8s.io/v1beta1', 'PodMetrics', 'pods', { ...readOnly, ...inNamespaces }),
];

/** Every resource that a cluster serves without any CRDs. */
export const builtInResources: readonly ServedResource[] = [
  ...Object.values(apiResources).map((type) => storedResource(type, discoveryInfo[type.resource])),
  storedResource(
    { ...apiResources.horizontalpodautoscalers, version: 'v1', apiVersion: 'autoscaling/v1' },
    { ...discoveryInfo.horizontalpodautoscalers, otherVersion: autoscalingV1Converter },
  ),
  storedResource(
    { ...apiResources.events, group: 'events.k8s.io', apiVersion: 'events.k8s.io/v1' },
    { ...discoveryInfo.events, otherVersion: eventsV1Converter },
  ),
  ...virtualResources,
  crdResource,
];

/**
 * Returns true if the apiserver serves this resource itself, in which case a CRD for it is ignored.
 */
export function isBuiltInType({ group, resource }: ApiResource): boolean {
  return builtInResources.some((each) => each.group === group && each.resource === resource);
}
