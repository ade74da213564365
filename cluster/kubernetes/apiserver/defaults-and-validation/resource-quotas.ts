import { deepEqual, type FieldError, type ResourceQuota, type ResourceStrategy } from 'course/kit';
import { immutableFieldMessage, invalidValue } from '#apimachinery';
import { asGoValue } from './fields/go-struct.ts';
import type { ResourceList } from './fields/quantities.ts';
import { errorIf, invalidIf, requiredIf } from './fields/validators.ts';
import {
  isQuotaResource,
  validateResourceName,
  validateResourceQuantity,
} from './resource-names.ts';

type Spec = NonNullable<ResourceQuota['spec']>;
type Requirement = NonNullable<NonNullable<Spec['scopeSelector']>['matchExpressions']>[number];

const podResources = /^(pods|((requests|limits)\.)?(cpu|memory))$/;

/** The resources that a quota can limit, by scope. */
const resourcesByScope: ReadonlyMap<string, RegExp> = new Map([
  ['Terminating', podResources],
  ['NotTerminating', podResources],
  ['BestEffort', /^pods$/],
  ['NotBestEffort', podResources],
  ['PriorityClass', podResources],
  ['CrossNamespacePodAffinity', podResources],
  ['VolumeAttributesClass', /^(persistentvolumeclaims|requests\.storage)$/],
]);

/**
 * Validates ResourceQuotas. `hard` holds the limits, and `scopes` or `scopeSelector` restricts
 * which objects count toward them.
 * Upstream: ValidateResourceQuota and ValidateResourceQuotaUpdate.
 */
export const quotaStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { spec = {} } = object as ResourceQuota;
    const oldScopes = (old as ResourceQuota | undefined)?.spec?.scopes;
    return [
      ...validateQuotaAmounts('spec.hard', spec.hard),
      ...validateScopes(spec),
      ...validateScopeSelector(spec),
      ...invalidIf(
        old && !deepEqual(oldScopes?.toSorted(), spec.scopes?.toSorted()),
        'spec.scopes',
        spec.scopes ?? null,
        immutableFieldMessage,
      ),
    ];
  },
};

/** Validates a quota's `hard` or `used` amounts. */
export function validateQuotaAmounts(path: string, amounts: ResourceList = {}): FieldError[] {
  return Object.entries(amounts).flatMap(([name, amount]) => [
    ...validateResourceName(`${path}[${name}]`, name),
    ...invalidIf(
      !name.includes('/') && !isQuotaResource(name),
      `${path}[${name}]`,
      name,
      'must be a standard resource for quota',
    ),
    ...validateResourceQuantity(`${path}[${name}]`, name, amount),
  ]);
}

function validateScopes({ scopes: names = [], hard }: Spec): FieldError[] {
  const invalidScopes = (message: string) => invalidValue('spec.scopes', names, message);
  return [
    ...names.flatMap((name) => [
      ...errorIf(!resourcesByScope.has(name), invalidScopes('unsupported scope')),
      ...errorIf(!canLimit(name, hard), invalidScopes('unsupported scope applied to resource')),
    ]),
    ...errorIf(areConflicting(names), invalidScopes('conflicting scopes')),
  ];
}

function validateScopeSelector({ scopeSelector, hard }: Spec): FieldError[] {
  const path = 'spec.scopeSelector.matchExpressions';
  const { matchExpressions = [] } = scopeSelector ?? {};
  const goSelector = asGoValue({ matchExpressions }, 'v1.ScopeSelector');
  return [
    ...matchExpressions.flatMap(({ scopeName = '', ...rest }) => [
      ...invalidIf(
        !resourcesByScope.has(scopeName),
        `${path}.scopeName`,
        scopeName,
        'unsupported scope',
      ),
      ...invalidIf(
        !canLimit(scopeName, hard),
        path,
        goSelector,
        'unsupported scope applied to resource',
      ),
      ...validateOperator(path, { scopeName, ...rest } as Requirement),
    ]),
    ...invalidIf(
      areConflicting(matchExpressions.map(({ scopeName }) => scopeName)),
      path,
      goSelector,
      'conflicting scopes',
    ),
  ];
}

function validateOperator(path: string, requirement: Requirement): FieldError[] {
  const { scopeName, operator = '', values = [] } = requirement;
  const takesValues = ['In', 'NotIn'].includes(operator);
  const takesNone = ['Exists', 'DoesNotExist'].includes(operator);
  const mustBeExistsMessage =
    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
  const needsValuesMessage =
    "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
  const noValuesMessage =
    "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
  return [
    ...invalidIf(
      resourcesByScope.has(scopeName) && !scopeName.endsWith('Class') && operator !== 'Exists',
      `${path}.operator`,
      operator,
      mustBeExistsMessage,
    ),
    ...requiredIf(takesValues && values.length === 0, `${path}.values`, needsValuesMessage),
    ...invalidIf(takesNone && values.length > 0, `${path}.values`, values, noValuesMessage),
    ...invalidIf(
      !takesValues && !takesNone,
      `${path}.operator`,
      operator,
      'not a valid selector operator',
    ),
  ];
}

function canLimit(scope: string, hard: ResourceList = {}): boolean {
  return Object.keys(hard)
    .filter(isQuotaResource)
    .every((name) => resourcesByScope.get(scope)?.test(name) ?? true);
}

/**
 * Returns true if a scope appears together with its opposite, such as `BestEffort` and
 * `NotBestEffort`.
 */
function areConflicting(names: readonly string[]): boolean {
  return names.some((name) => resourcesByScope.has(`Not${name}`) && names.includes(`Not${name}`));
}
