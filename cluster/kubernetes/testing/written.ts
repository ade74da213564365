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
import { SmallServer } from '../../../exercises/small-cluster/store/small-server.ts';
import { ExpressionCompiler } from '../apiserver/admission/cel/expression-compiler.ts';
import { strategyOf } from '../apiserver/defaults-and-validation/strategies.ts';
import type { ClusterParts } from '../parts.ts';

const namespace = { metadata: { name: 'default' } } as Stored<Namespace>;
const lifecycle = { defaultTolerations: (own = []) => own } as unknown;

/** What a registry would store of an object; throws ApiError. `old` is what is there, `others` what else the server has. */
export function writeObject<R extends ResourceName>(
  resource: R,
  object: ResourceTypes[R],
  old?: ResourceTypes[R],
  others: Client = new SmallServer(manualClock()),
): ResourceTypes[R] {
  const strategy = strategyAmong(others, resource);
  const before = old as Stored<Unstructured> | undefined;
  const filled = strategy.default!(object as Unstructured);
  const admitted = strategy.admit!(filled, before);
  const errors = strategy.validate!(admitted, before);
  const { name = '' } = admitted.metadata ?? {};
  if (errors.length > 0) throw invalid(apiResources[resource], name, errors);
  return admitted as unknown as ResourceTypes[R];
}

/** Why a registry would not take an object: the text behind `is invalid:`, or `taken`. */
export function refusalOf<R extends ResourceName>(...args: Parameters<typeof writeObject<R>>) {
  try {
    writeObject(...args);
  } catch (error) {
    if (error instanceof ApiError) return error.message.replace(/^.*? is invalid: /, '');
    throw error;
  }
  return 'taken';
}

/** What is invalid in an object that is stored already, so that admission has no say; throws ApiError if it cannot be decoded. */
export function findErrors(resource: ResourceName, object: Unstructured): readonly FieldError[] {
  const strategy =
    strategies.get(resource) ?? strategyAmong(new SmallServer(manualClock()), resource);
  strategies.set(resource, strategy);
  return strategy.validate!(strategy.default!(object), undefined);
}

const strategies = new Map<ResourceName, ResourceStrategy>();

function strategyAmong(others: Client, resource: ResourceName): ResourceStrategy {
  return strategyOf(resource, {
    lifecycle: lifecycle as ClusterParts['controllers/node-lifecycle'],
    registries: () => others,
    findNamespace: () => namespace,
    clock: manualClock(),
    serviceNetwork: '10.0.0.0/24',
    compiler: new ExpressionCompiler(),
  });
}
