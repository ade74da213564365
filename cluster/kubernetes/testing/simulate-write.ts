import {
  ApiError,
  apiResources,
  type Client,
  type FieldError,
  invalid,
  manualClock,
  type Namespace,
  type ResourceName,
  type ResourceStrategy,
  type ResourceTypes,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { SmallServer } from '../../../libraries/small-cluster/store/small-server.ts';
import { ExpressionCompiler } from '../apiserver/admission/cel/expression-compiler.ts';
import { expressions } from '../apiserver/cel/compile.ts';
import { getStrategy } from '../apiserver/defaults-and-validation/strategies.ts';
import type { ClusterParts } from '../parts.ts';

const namespace = { metadata: { name: 'default' } } as Stored<Namespace>;
const lifecycle = { defaultTolerations: (own = []) => own } as unknown;

/**
 * Runs an object through defaulting, admission and validation, and returns what a registry would
 * store. Throws ApiError if it's rejected. `old` is the stored version, and `others` provides the
 * server's other objects.
 */
export function simulateWrite<R extends ResourceName>(
  resource: R,
  object: ResourceTypes[R],
  old?: ResourceTypes[R],
  others: Client = new SmallServer(manualClock()),
): ResourceTypes[R] {
  const strategy = createStrategy(others, resource);
  const before = old as Stored<Unstructured> | undefined;
  const defaulted = strategy.default!(object as Unstructured);
  const admitted = strategy.admit!(defaulted, before);
  const errors = strategy.validate!(admitted, before);
  const { name = '' } = admitted.metadata ?? {};
  if (errors.length > 0) throw invalid(apiResources[resource], name, errors);
  return admitted as unknown as ResourceTypes[R];
}

/** Returns the validation message after `is invalid:`, or `taken` if the object is accepted. */
export function rejectionOf<R extends ResourceName>(...args: Parameters<typeof simulateWrite<R>>) {
  try {
    simulateWrite(...args);
  } catch (error) {
    if (error instanceof ApiError) return error.message.replace(/^.*? is invalid: /, '');
    throw error;
  }
  return 'taken';
}

/**
 * Validates an object that's already stored, so admission is skipped. Throws ApiError if it can't
 * be decoded.
 */
export function findErrors(resource: ResourceName, object: Unstructured): readonly FieldError[] {
  const strategy =
    strategies.get(resource) ?? createStrategy(new SmallServer(manualClock()), resource);
  strategies.set(resource, strategy);
  return strategy.validate!(strategy.default!(object), undefined);
}

const strategies = new Map<ResourceName, ResourceStrategy>();

function createStrategy(others: Client, resource: ResourceName): ResourceStrategy {
  return getStrategy(resource, {
    lifecycle: lifecycle as ClusterParts['controllers/node-lifecycle'],
    registries: () => others,
    findNamespace: () => namespace,
    clock: manualClock(),
    serviceNetwork: '10.0.0.0/24',
    compiler: new ExpressionCompiler(() => expressions),
  });
}
