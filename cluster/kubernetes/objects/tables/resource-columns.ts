import { type ApiResource, apiResources, type ResourceName, type ResourceTypes } from 'course/kit';
import type { Column } from './column.ts';
import { bindingColumns, defaultColumns } from './resources/access.ts';
import { apiServiceColumns } from './resources/api-services.ts';
import { certificateRequestColumns } from './resources/certificates.ts';
import * as core from './resources/core.ts';
import { resourceClaimColumns, resourceSliceColumns } from './resources/devices.ts';
import { flowSchemaColumns, priorityLevelColumns } from './resources/flow-control.ts';
import { cronJobColumns, jobColumns } from './resources/jobs.ts';
import * as network from './resources/network.ts';
import { nodeColumns } from './resources/nodes.ts';
import { podColumns } from './resources/pods.ts';
import { policyBindingColumns, policyColumns } from './resources/policies.ts';
import { autoscalerColumns, disruptionBudgetColumns, scaleColumns } from './resources/scaling.ts';
import * as storage from './resources/storage.ts';
import * as workloads from './resources/workloads.ts';

/**
 * Each resource's columns, as in Kubernetes 1.34.
 * Upstream: pkg/printers/internalversion/printers.go.
 */
const resourceColumns: { readonly [R in ResourceName]: readonly Column<ResourceTypes[R]>[] } = {
  configmaps: core.configMapColumns,
  endpoints: network.endpointsColumns,
  events: core.eventColumns,
  limitranges: defaultColumns,
  namespaces: core.namespaceColumns,
  nodes: nodeColumns,
  persistentvolumeclaims: storage.claimColumns,
  persistentvolumes: storage.volumeColumns,
  pods: podColumns,
  podtemplates: workloads.podTemplateColumns,
  replicationcontrollers: workloads.replicationControllerColumns,
  resourcequotas: core.quotaColumns,
  secrets: core.secretColumns,
  serviceaccounts: core.serviceAccountColumns,
  services: network.serviceColumns,
  apiservices: apiServiceColumns,
  controllerrevisions: workloads.controllerRevisionColumns,
  daemonsets: workloads.daemonSetColumns,
  deployments: workloads.deploymentColumns,
  replicasets: workloads.replicaSetColumns,
  statefulsets: workloads.statefulSetColumns,
  horizontalpodautoscalers: autoscalerColumns,
  cronjobs: cronJobColumns,
  jobs: jobColumns,
  certificatesigningrequests: certificateRequestColumns,
  leases: core.leaseColumns,
  endpointslices: network.endpointSliceColumns,
  flowschemas: flowSchemaColumns,
  prioritylevelconfigurations: priorityLevelColumns,
  ingresses: network.ingressColumns,
  ingressclasses: network.ingressClassColumns,
  networkpolicies: network.networkPolicyColumns,
  ipaddresses: network.ipAddressColumns,
  servicecidrs: network.serviceCidrColumns,
  poddisruptionbudgets: disruptionBudgetColumns,
  clusterrolebindings: bindingColumns,
  clusterroles: defaultColumns,
  rolebindings: bindingColumns,
  roles: defaultColumns,
  mutatingwebhookconfigurations: core.webhookColumns,
  validatingadmissionpolicies: policyColumns,
  validatingadmissionpolicybindings: policyBindingColumns,
  validatingwebhookconfigurations: core.webhookColumns,
  deviceclasses: core.nameAndAge,
  resourceclaims: resourceClaimColumns,
  resourceclaimtemplates: core.nameAndAge,
  resourceslices: resourceSliceColumns,
  priorityclasses: core.priorityClassColumns,
  runtimeclasses: core.runtimeClassColumns,
  csidrivers: storage.csiDriverColumns,
  csinodes: storage.csiNodeColumns,
  csistoragecapacities: storage.csiCapacityColumns,
  storageclasses: storage.storageClassColumns,
  volumeattachments: storage.attachmentColumns,
  volumeattributesclasses: storage.attributesClassColumns,
};

/** Columns for the kinds that aren't in `resourceColumns`. */
const columnsByKind: Readonly<Record<string, readonly Column[]>> = {
  ComponentStatus: core.componentStatusColumns,
  CustomResourceDefinition: defaultColumns,
  Scale: scaleColumns,
};

/** Returns a built-in resource's columns, or undefined for a custom resource. */
export function findColumns({ group, resource, kind }: ApiResource): readonly Column[] | undefined {
  if (Object.hasOwn(columnsByKind, kind)) return columnsByKind[kind];
  if (!Object.hasOwn(resourceColumns, resource)) return undefined;
  const resourceName = resource as ResourceName;
  return apiResources[resourceName].group === group ? resourceColumns[resourceName] : undefined;
}
