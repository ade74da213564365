import type { FieldError, ResourceStrategy } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { mandatoryLevels } from '../../flow-control/bootstrap.ts';
import { errorIf } from '../fields/validators.ts';
import { checkMandatory } from './mandatory.ts';

interface Shares {
  readonly nominalConcurrencyShares?: number;
  readonly lendablePercent?: number;
  readonly borrowingLimitPercent?: number;
}

type Queuing = Readonly<Record<keyof typeof usualQueuing, number>>;

interface Limited extends Shares {
  readonly limitResponse?: { readonly type?: string; readonly queuing?: Partial<Queuing> };
}

interface LevelSpec {
  readonly type?: string;
  readonly limited?: Limited;
  readonly exempt?: Shares;
}

const keepsZero = 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares';
const usualQueuing = { queueLengthLimit: 50, queues: 64, handSize: 8 };

/** Upstream: kubernetes pkg/apis/flowcontrol/v1/defaults.go and validation/validation.go, ValidatePriorityLevelConfiguration. */
export const priorityLevelStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { limited, exempt, ...rest } = (object.spec ?? {}) as LevelSpec;
    const spec = {
      ...rest,
      ...(limited && { limited: fillLimited(limited) }),
      ...(exempt && { exempt: { nominalConcurrencyShares: 0, lendablePercent: 0, ...exempt } }),
    };
    return { ...object, spec };
  },
  validate({ metadata, spec = {} }) {
    const { type = '', limited, exempt } = spec as LevelSpec;
    const onlyExempt = "must be 'Exempt' if and only if `name` is 'exempt'";
    const isLimited = type === 'Limited';
    return [
      ...errorIf(
        metadata?.annotations?.[keepsZero] !== undefined,
        forbiddenValue('metadata.annotations', `annotation '${keepsZero}' is forbidden`),
      ),
      ...errorIf(
        (metadata?.name === 'exempt') !== (type === 'Exempt'),
        invalidValue('spec.type', type, onlyExempt),
      ),
      ...validateEnum('spec.type', type, ['Exempt', 'Limited']),
      ...errorIf(
        type === 'Exempt' && limited,
        forbiddenValue('spec.limited', 'must be nil if the type is not Limited'),
      ),
      ...errorIf(
        isLimited && exempt,
        forbiddenValue('spec.exempt', 'must be nil if the type is Limited'),
      ),
      ...errorIf(
        isLimited && !limited,
        requiredValue('spec.limited', 'must not be empty when type is Limited'),
      ),
      ...(isLimited && limited ? checkLimited('spec.limited', limited) : []),
      ...(type === 'Exempt' && exempt ? checkShares('spec.exempt', exempt) : []),
      ...checkMandatory(mandatoryLevels, metadata?.name, spec as LevelSpec),
    ];
  },
};

/** With its defaults. */
export function fillLimited({ limitResponse = {}, ...shares }: Limited): Limited {
  const named = Object.entries(limitResponse.queuing ?? {}).filter(([, number]) => number !== 0);
  const queuing = limitResponse.queuing && { ...usualQueuing, ...Object.fromEntries(named) };
  return {
    nominalConcurrencyShares: 30,
    lendablePercent: 0,
    ...shares,
    limitResponse: { ...limitResponse, ...(queuing && { queuing }) },
  };
}

/** The real server tells `between` after the first number. */
function checkShares(field: string, given: Shares, between: FieldError[] = []): FieldError[] {
  const { nominalConcurrencyShares: shares = 0, lendablePercent: lent = 0 } = given;
  const { borrowingLimitPercent: borrowed = 0 } = given;
  const refuse = (name: keyof Shares, why: string) =>
    invalidValue(`${field}.${name}`, given[name], why);
  return [
    ...errorIf(shares < 0, refuse('nominalConcurrencyShares', 'must be a non-negative integer')),
    ...between,
    ...errorIf(
      lent < 0 || lent > 100,
      refuse('lendablePercent', 'must be between 0 and 100, inclusive'),
    ),
    ...errorIf(
      borrowed < 0,
      refuse('borrowingLimitPercent', 'if specified, must be a non-negative integer'),
    ),
  ];
}

function checkLimited(field: string, limited: Limited): FieldError[] {
  const { type = '', queuing } = limited.limitResponse ?? {};
  const at = `${field}.limitResponse.queuing`;
  return checkShares(field, limited, [
    ...validateEnum(`${field}.limitResponse.type`, type, ['Queue', 'Reject']),
    ...errorIf(
      type === 'Reject' && queuing,
      forbiddenValue(at, 'must be nil if limited.limitResponse.type is not Limited'),
    ),
    ...errorIf(
      type === 'Queue' && !queuing,
      requiredValue(at, 'must not be empty if limited.limitResponse.type is Limited'),
    ),
    ...(type === 'Queue' && queuing ? checkQueuing(at, queuing as Queuing) : []),
  ]);
}

function checkQueuing(field: string, queuing: Queuing): FieldError[] {
  const { queueLengthLimit, queues, handSize } = queuing;
  const refuse = (name: keyof Queuing, why: string) =>
    invalidValue(`${field}.${name}`, queuing[name], why);
  const bits = Math.ceil(Math.log2(queues) * handSize);
  const entropy = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than 60`;
  return [
    ...errorIf(queueLengthLimit <= 0, refuse('queueLengthLimit', 'must be positive')),
    ...errorIf(queues <= 0, refuse('queues', 'must be positive')),
    ...errorIf(queues > 1e7, refuse('queues', 'must not be greater than 10000000')),
    ...errorIf(handSize <= 0, refuse('handSize', 'must be positive')),
    ...errorIf(
      handSize > 0 && handSize > queues,
      refuse('handSize', `should not be greater than queues (${queues})`),
    ),
    ...errorIf(handSize <= queues && bits > 60, refuse('handSize', entropy)),
  ];
}
