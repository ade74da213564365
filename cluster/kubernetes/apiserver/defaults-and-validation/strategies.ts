import {
  apiResources,
  badRequest,
  type Client,
  type Clock,
  type ResourceName,
  type Unstructured,
} from 'course/kit';
import { findResourceType } from '#apimachinery';
import { checkObject } from '../../objects/decoding/check-object.ts';
import type { ClusterParts } from '../../parts.ts';
import type { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import { hasRestBehavior } from '../catalog/rest-behaviors.ts';
import { apiServiceStrategy } from './api-services.ts';
import { certificateRequestStrategy } from './certificate-requests.ts';
import type { ClusterStrategy } from './cluster-strategy.ts';
import { configMapStrategy, secretStrategy } from './configmaps-and-secrets.ts';
import { deviceClassStrategy } from './devices/device-classes.ts';
import { claimTemplateStrategy, resourceClaimStrategy } from './devices/resource-claims.ts';
import { resourceSliceStrategy } from './devices/resource-slices.ts';
import { dropDisabledFields } from './drop-disabled-fields.ts';
import { dropGeneration } from './drop-generation.ts';
import { eventStrategy } from './events.ts';
import { validateObjectMeta, validateQualifiedFinalizers } from './fields/metadata.ts';
import { findNewErrors } from './fields/new-errors.ts';
import { flowSchemaStrategy } from './flow-control/flow-schemas.ts';
import { priorityLevelStrategy } from './flow-control/priority-levels.ts';
import { leaseStrategy } from './leases.ts';
import { limitRangeStrategy } from './limit-ranges.ts';
import { getNameFormat } from './names.ts';
import { type FindNamespace, namespaceStrategy, requireNamespace } from './namespaces.ts';
import { endpointSliceStrategy } from './network/endpoint-slices.ts';
import { endpointsStrategy } from './network/endpoints.ts';
import { ingressClassStrategy } from './network/ingress-classes.ts';
import { ingressStrategy } from './network/ingresses.ts';
import { networkPolicyStrategy } from './network/network-policies.ts';
import { ipAddressStrategy, serviceCidrStrategy } from './network/service-cidrs.ts';
import { serviceStrategy } from './network/service-strategy.ts';
import { nodeStrategy } from './nodes.ts';
import { dropInheritedErrors } from './pods/inherited-errors.ts';
import { podStrategy } from './pods/pod-strategy.ts';
import { podTemplateStrategy } from './pods/pod-templates.ts';
import { policyBindingStrategy } from './policies/binding-strategy.ts';
import { policyStrategy } from './policies/policy-strategy.ts';
import { priorityClassStrategy } from './priority-classes.ts';
import { roleBindingStrategy, roleStrategy } from './rbac.ts';
import { quotaStrategy } from './resource-quotas.ts';
import { runtimeClassStrategy } from './runtime-classes.ts';
import { claimStrategy } from './storage/claims.ts';
import {
  attachmentStrategy,
  csiDriverStrategy,
  csiNodeStrategy,
  storageCapacityStrategy,
} from './storage/csi.ts';
import { storageClassStrategy } from './storage/storage-classes.ts';
import { volumeAttributesClassStrategy } from './storage/volume-attributes-classes.ts';
import { volumeStrategy } from './storage/volumes.ts';
import { webhookStrategy } from './webhooks.ts';
import { autoscalerStrategy } from './workloads/autoscalers.ts';
import { revisionStrategy } from './workloads/controller-revisions.ts';
import { cronJobStrategy } from './workloads/cronjobs.ts';
import { daemonSetStrategy } from './workloads/daemonsets.ts';
import { deploymentStrategy } from './workloads/deployments.ts';
import { disruptionBudgetStrategy } from './workloads/disruption-budgets.ts';
import { jobStrategy } from './workloads/jobs.ts';
import { replicaSetStrategy } from './workloads/replicasets.ts';
import { replicationControllerStrategy } from './workloads/replicationcontrollers.ts';
import { statefulSetStrategy } from './workloads/statefulsets.ts';

/** The cluster state and services that strategies depend on. */
export interface StrategyContext {
  readonly lifecycle: ClusterParts['controllers/node-lifecycle'];
  /** Returns a client that bypasses authentication and authorization. */
  readonly registries: () => Client;
  readonly findNamespace: FindNamespace;
  readonly clock: Clock;
  /** The CIDR that ClusterIPs are allocated from, such as `10.96.0.0/16`. */
  readonly serviceNetwork: string;
  /** Compiles the CEL expressions in webhooks and policies. */
  readonly compiler: ExpressionCompiler;
}

/**
 * Returns a built-in resource's strategy: the hooks that the registry runs on each write, in the
 * order `default`, `admit`, `validate`. They combine the resource's own rules with those for all
 * resources. An update is only rejected for errors that the stored object doesn't already have.
 */
export function getStrategy(resource: ResourceName, context: StrategyContext): ClusterStrategy {
  const { default: setDefaults, admit, validate, ...rest } = getResourceRules(resource, context);
  const type = apiResources[resource];
  return {
    resource: type,
    defaultDecoded: (object) => setDefaults?.(object) ?? object,
    ...rest,
    default(object) {
      const typed = dropGeneration(resource, requireType(resource, object));
      return setDefaults?.(typed) ?? typed;
    },
    admit(object, old) {
      if (type.namespaced && !old) requireNamespace(type, object, context.findNamespace);
      return dropDisabledFields(resource, admit?.(object, old) ?? object, old);
    },
    validate(object, stored) {
      // Default the stored object too, so that a newly introduced default doesn't count as a
      // change.
      const old = stored && ((setDefaults?.(stored) ?? stored) as typeof stored);
      const validateAll = (candidate: Unstructured) => [
        ...validateObjectMeta(candidate, getNameFormat(resource), !old),
        ...(hasRestBehavior(type, 'takesShortFinalizers')
          ? []
          : validateQualifiedFinalizers(candidate)),
        ...(validate?.(candidate, old) ?? []),
      ];
      if (old) return findNewErrors(validateAll, object, old);
      return dropInheritedErrors(validateAll(object), object, context.registries);
    },
  };
}

function getResourceRules(
  resource: ResourceName,
  { lifecycle, registries, serviceNetwork, compiler, clock, findNamespace }: StrategyContext,
): Partial<ClusterStrategy> {
  const strategies: Partial<Record<ResourceName, Partial<ClusterStrategy>>> = {
    apiservices: apiServiceStrategy,
    certificatesigningrequests: certificateRequestStrategy,
    clusterrolebindings: roleBindingStrategy('cluster'),
    clusterroles: roleStrategy('cluster'),
    configmaps: configMapStrategy,
    controllerrevisions: revisionStrategy,
    cronjobs: cronJobStrategy,
    csidrivers: csiDriverStrategy,
    csinodes: csiNodeStrategy,
    csistoragecapacities: storageCapacityStrategy,
    daemonsets: daemonSetStrategy,
    deployments: deploymentStrategy,
    deviceclasses: deviceClassStrategy(compiler),
    endpoints: endpointsStrategy,
    endpointslices: endpointSliceStrategy,
    events: eventStrategy,
    flowschemas: flowSchemaStrategy,
    horizontalpodautoscalers: autoscalerStrategy,
    ingressclasses: ingressClassStrategy,
    ingresses: ingressStrategy(registries),
    ipaddresses: ipAddressStrategy,
    jobs: jobStrategy,
    leases: leaseStrategy,
    limitranges: limitRangeStrategy,
    mutatingwebhookconfigurations: webhookStrategy(compiler),
    namespaces: namespaceStrategy,
    networkpolicies: networkPolicyStrategy,
    nodes: nodeStrategy,
    persistentvolumeclaims: claimStrategy(registries),
    persistentvolumes: volumeStrategy(clock),
    poddisruptionbudgets: disruptionBudgetStrategy,
    pods: podStrategy(lifecycle, registries),
    podtemplates: podTemplateStrategy,
    priorityclasses: priorityClassStrategy(registries),
    prioritylevelconfigurations: priorityLevelStrategy,
    runtimeclasses: runtimeClassStrategy,
    replicasets: replicaSetStrategy,
    replicationcontrollers: replicationControllerStrategy,
    resourceclaims: resourceClaimStrategy(compiler, findNamespace),
    resourceclaimtemplates: claimTemplateStrategy(compiler, findNamespace),
    resourcequotas: quotaStrategy,
    resourceslices: resourceSliceStrategy,
    rolebindings: roleBindingStrategy('namespace'),
    roles: roleStrategy('namespace'),
    secrets: secretStrategy,
    validatingadmissionpolicies: policyStrategy(compiler),
    validatingadmissionpolicybindings: policyBindingStrategy,
    validatingwebhookconfigurations: webhookStrategy(compiler),
    servicecidrs: serviceCidrStrategy,
    services: serviceStrategy(() => registries().list('services').items, serviceNetwork),
    statefulsets: statefulSetStrategy,
    storageclasses: storageClassStrategy,
    volumeattachments: attachmentStrategy,
    volumeattributesclasses: volumeAttributesClassStrategy,
  };
  return strategies[resource] ?? {};
}

/**
 * Checks the object's field types, because controllers and patches write objects that were never
 * decoded.
 */
function requireType(resource: ResourceName, object: Unstructured): Unstructured {
  try {
    return checkObject(object, findResourceType(resource), 'Ignore').object;
  } catch (error) {
    throw badRequest((error as Error).message);
  }
}
