import {
  apiResources,
  badRequest,
  type Client,
  type ResourceName,
  type ResourceStrategy,
  type Unstructured,
} from 'course/kit';
import { findResourceType } from '#apimachinery';
import { checkObject } from '../../objects/decoding/check-object.ts';
import type { ClusterParts } from '../../parts.ts';
import type { ExpressionBook } from '../admission/cel/expression-book.ts';
import { hasHabit } from '../catalog/habits.ts';
import { bindingStrategy, roleStrategy } from './access.ts';
import { apiServiceStrategy } from './api-services.ts';
import { certificateRequestStrategy } from './certificate-requests.ts';
import { checkMetadata, checkShortFinalizers } from './fields/metadata.ts';
import { findNewErrors } from './fields/new-errors.ts';
import { limitRangeStrategy } from './limit-ranges.ts';
import { nameFormatOf } from './names.ts';
import { type FindNamespace, namespaceStrategy, requireNamespace } from './namespaces.ts';
import { endpointSliceStrategy } from './network/endpoint-slices.ts';
import { ingressStrategy } from './network/ingresses.ts';
import { serviceStrategy } from './network/service-strategy.ts';
import { nodeStrategy } from './nodes.ts';
import { podStrategy } from './pods/pod-strategy.ts';
import { policyBindingStrategy } from './policies/binding-strategy.ts';
import { policyStrategy } from './policies/policy-strategy.ts';
import { priorityClassStrategy } from './priority-classes.ts';
import { runtimeClassStrategy } from './runtime-classes.ts';
import { configMapStrategy, secretStrategy } from './settings.ts';
import {
  attachmentStrategy,
  claimStrategy,
  csiDriverStrategy,
  storageClassStrategy,
  volumeStrategy,
} from './storage.ts';
import { dropGeneration } from './uncounted.ts';
import { webhookStrategy } from './webhooks.ts';
import { daemonSetStrategy } from './workloads/daemonsets.ts';
import { deploymentStrategy } from './workloads/deployments.ts';
import { cronJobStrategy, jobStrategy } from './workloads/jobs.ts';
import { replicaSetStrategy } from './workloads/replicasets.ts';
import { replicationControllerStrategy } from './workloads/replicationcontrollers.ts';
import { autoscalerStrategy, budgetStrategy } from './workloads/scaling.ts';
import { statefulSetStrategy } from './workloads/statefulsets.ts';

/** What strategies have to know of the cluster around them. */
export interface StrategySurroundings {
  readonly lifecycle: ClusterParts['controllers/node-lifecycle'];
  /** The registries, without guards. */
  readonly registries: () => Client;
  readonly findNamespace: FindNamespace;
  /** Where the addresses of Services are taken from: `10.96.0.0/16`. */
  readonly serviceNetwork: string;
  /** Reads the expressions that objects have. */
  readonly book: ExpressionBook;
}

/** What is special about a resource, as far as this cluster needs it. */
export function strategyOf(resource: ResourceName, given: StrategySurroundings): ResourceStrategy {
  const { default: fill, admit, validate, ...own } = findSpecial(resource, given);
  const type = apiResources[resource];
  return {
    resource: type,
    ...own,
    default(object) {
      const typed = dropGeneration(resource, requireType(resource, object));
      return fill?.(typed) ?? typed;
    },
    admit(object, old) {
      if (type.namespaced && !old) requireNamespace(type, object, given.findNamespace);
      return admit?.(object, old) ?? object;
    },
    validate(object, old) {
      const check = (each: Unstructured) => [
        ...checkMetadata(each, nameFormatOf(resource), !old),
        ...(hasHabit(type, 'takesShortFinalizers') ? [] : checkShortFinalizers(each)),
        ...(validate?.(each, old) ?? []),
      ];
      return findNewErrors(check, object, old);
    },
  };
}

function findSpecial(
  resource: ResourceName,
  { lifecycle, registries, serviceNetwork, book }: StrategySurroundings,
): Partial<ResourceStrategy> {
  const special: Partial<Record<ResourceName, Partial<ResourceStrategy>>> = {
    apiservices: apiServiceStrategy,
    certificatesigningrequests: certificateRequestStrategy,
    clusterrolebindings: bindingStrategy,
    clusterroles: roleStrategy,
    configmaps: configMapStrategy,
    cronjobs: cronJobStrategy,
    csidrivers: csiDriverStrategy,
    daemonsets: daemonSetStrategy,
    deployments: deploymentStrategy,
    endpointslices: endpointSliceStrategy,
    horizontalpodautoscalers: autoscalerStrategy,
    ingresses: ingressStrategy(registries),
    jobs: jobStrategy,
    limitranges: limitRangeStrategy,
    mutatingwebhookconfigurations: webhookStrategy(book),
    namespaces: namespaceStrategy,
    nodes: nodeStrategy,
    persistentvolumeclaims: claimStrategy,
    persistentvolumes: volumeStrategy,
    poddisruptionbudgets: budgetStrategy,
    pods: podStrategy(lifecycle, registries),
    priorityclasses: priorityClassStrategy,
    runtimeclasses: runtimeClassStrategy,
    replicasets: replicaSetStrategy,
    replicationcontrollers: replicationControllerStrategy,
    rolebindings: bindingStrategy,
    roles: roleStrategy,
    secrets: secretStrategy,
    validatingadmissionpolicies: policyStrategy(book),
    validatingadmissionpolicybindings: policyBindingStrategy,
    validatingwebhookconfigurations: webhookStrategy(book),
    services: serviceStrategy(() => registries().list('services').items, serviceNetwork),
    statefulsets: statefulSetStrategy,
    storageclasses: storageClassStrategy,
    volumeattachments: attachmentStrategy,
  };
  return special[resource] ?? {};
}

/** Controllers and patches write objects that nobody has decoded. */
function requireType(resource: ResourceName, object: Unstructured): Unstructured {
  try {
    return checkObject(object, findResourceType(resource), 'Ignore').object;
  } catch (error) {
    throw badRequest((error as Error).message);
  }
}
