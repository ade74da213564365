import type { FieldError, ResourceStrategy } from 'course/kit';
import type {
  PriorityLevelConfigurationSpec as LevelSpec,
  LimitedPriorityLevelConfiguration as Limited,
  LimitResponse,
} from 'kubernetes-types/flowcontrol/v1';
import { invalidValue, validateEnum } from '#apimachinery';
import { mandatoryLevels } from '../../flow-control/bootstrap.ts';
import { errorIf, forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { validateMandatorySpec } from './mandatory.ts';

type Shares = Omit<Limited, 'limitResponse'>;

type Queuing = Readonly<Record<keyof typeof defaultQueuing, number>>;

const preserveZeroAnnotation = 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares';
const defaultQueuing = { queueLengthLimit: 50, queues: 64, handSize: 8 };

/**
 * Defaults and validates PriorityLevelConfigurations. A `Limited` level gets a share of the
 * apiserver's concurrency and queues or rejects the excess, while an `Exempt` one has no limit.
 * Upstream: kubernetes pkg/apis/flowcontrol/v1/defaults.go and validation/validation.go,
 * ValidatePriorityLevelConfiguration.
 */
export const priorityLevelStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { limited, exempt, ...rest } = (object.spec ?? {}) as LevelSpec;
    const spec = {
      ...rest,
      ...(limited && { limited: defaultLimited(limited) }),
      ...(exempt && { exempt: { nominalConcurrencyShares: 0, lendablePercent: 0, ...exempt } }),
    };
    return { ...object, spec };
  },
  validate({ metadata, spec = {} }) {
    const { type = '', limited, exempt } = spec as LevelSpec;
    const exemptMessage = "must be 'Exempt' if and only if `name` is 'exempt'";
    const isLimited = type === 'Limited';
    return [
      ...forbiddenIf(
        metadata?.annotations?.[preserveZeroAnnotation] !== undefined,
        'metadata.annotations',
        `annotation '${preserveZeroAnnotation}' is forbidden`,
      ),
      ...invalidIf(
        (metadata?.name === 'exempt') !== (type === 'Exempt'),
        'spec.type',
        type,
        exemptMessage,
      ),
      ...validateEnum('spec.type', type, ['Exempt', 'Limited']),
      ...forbiddenIf(
        type === 'Exempt' && limited,
        'spec.limited',
        'must be nil if the type is not Limited',
      ),
      ...forbiddenIf(isLimited && exempt, 'spec.exempt', 'must be nil if the type is Limited'),
      ...requiredIf(
        isLimited && !limited,
        'spec.limited',
        'must not be empty when type is Limited',
      ),
      ...(isLimited && limited ? validateLimited('spec.limited', limited) : []),
      ...(type === 'Exempt' && exempt ? validateShares('spec.exempt', exempt) : []),
      ...validateMandatorySpec(mandatoryLevels, metadata?.name, spec as LevelSpec),
    ];
  },
};

/** Applies the defaults for `spec.limited`. */
export function defaultLimited({
  limitResponse = {} as LimitResponse,
  ...shares
}: Limited): Limited {
  const nonZero = Object.entries(limitResponse.queuing ?? {}).filter(([, number]) => number !== 0);
  const queuing = limitResponse.queuing && { ...defaultQueuing, ...Object.fromEntries(nonZero) };
  return {
    nominalConcurrencyShares: 30,
    lendablePercent: 0,
    ...shares,
    limitResponse: { ...limitResponse, ...(queuing && { queuing }) },
  };
}

/**
 * Validates the concurrency shares. `responseErrors` are inserted after the first check to match
 * the real apiserver's order.
 */
function validateShares(
  path: string,
  config: Shares,
  responseErrors: FieldError[] = [],
): FieldError[] {
  const { nominalConcurrencyShares: shares = 0, lendablePercent: lendable = 0 } = config;
  const { borrowingLimitPercent: borrowingLimit = 0 } = config;
  const invalidField = (name: keyof Shares, message: string) =>
    invalidValue(`${path}.${name}`, config[name], message);
  return [
    ...errorIf(
      shares < 0,
      invalidField('nominalConcurrencyShares', 'must be a non-negative integer'),
    ),
    ...responseErrors,
    ...errorIf(
      lendable < 0 || lendable > 100,
      invalidField('lendablePercent', 'must be between 0 and 100, inclusive'),
    ),
    ...errorIf(
      borrowingLimit < 0,
      invalidField('borrowingLimitPercent', 'if specified, must be a non-negative integer'),
    ),
  ];
}

function validateLimited(path: string, limited: Limited): FieldError[] {
  const { type = '', queuing } = limited.limitResponse ?? {};
  const queuingPath = `${path}.limitResponse.queuing`;
  return validateShares(path, limited, [
    ...validateEnum(`${path}.limitResponse.type`, type, ['Queue', 'Reject']),
    ...forbiddenIf(
      type === 'Reject' && queuing,
      queuingPath,
      'must be nil if limited.limitResponse.type is not Limited',
    ),
    ...requiredIf(
      type === 'Queue' && !queuing,
      queuingPath,
      'must not be empty if limited.limitResponse.type is Limited',
    ),
    ...(type === 'Queue' && queuing ? validateQueuing(queuingPath, queuing as Queuing) : []),
  ]);
}

/**
 * Validates the shuffle sharding settings: each flow is dealt `handSize` of the `queues`, using at
 * most 60 bits of its hash.
 */
function validateQueuing(path: string, queuing: Queuing): FieldError[] {
  const { queueLengthLimit, queues, handSize } = queuing;
  const invalidField = (name: keyof Queuing, message: string) =>
    invalidValue(`${path}.${name}`, queuing[name], message);
  const entropyBits = Math.ceil(Math.log2(queues) * handSize);
  const entropyMessage = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than 60`;
  return [
    ...errorIf(queueLengthLimit <= 0, invalidField('queueLengthLimit', 'must be positive')),
    ...errorIf(queues <= 0, invalidField('queues', 'must be positive')),
    ...errorIf(queues > 1e7, invalidField('queues', 'must not be greater than 10000000')),
    ...errorIf(handSize <= 0, invalidField('handSize', 'must be positive')),
    ...errorIf(
      handSize > 0 && handSize > queues,
      invalidField('handSize', `should not be greater than queues (${queues})`),
    ),
    ...errorIf(handSize <= queues && entropyBits > 60, invalidField('handSize', entropyMessage)),
  ];
}
