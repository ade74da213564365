import { deepEqual, type FieldError, type ResourceQuota, type ResourceStrategy } from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue } from '#apimachinery';
import type { ResourceList } from './fields/quantities.ts';
import { errorIf } from './fields/rule-lists.ts';
import { checkAmount, checkResourceName, isQuotaResource } from './resource-names.ts';

type Spec = NonNullable<ResourceQuota['spec']>;
type Requirement = NonNullable<NonNullable<Spec['scopeSelector']>['matchExpressions']>[number];

const ofPods = /^(pods|((requests|limits)\.)?(cpu|memory))$/;

/** What a quota with a scope can limit. */
const scopes: ReadonlyMap<string, RegExp> = new Map([
  ['Terminating', ofPods],
  ['NotTerminating', ofPods],
  ['BestEffort', /^pods$/],
  ['NotBestEffort', ofPods],
  ['PriorityClass', ofPods],
  ['CrossNamespacePodAffinity', ofPods],
  ['VolumeAttributesClass', /^(persistentvolumeclaims|requests\.storage)$/],
]);

/** Upstream: upstream ValidateResourceQuota and ValidateResourceQuotaUpdate. */
export const quotaStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { spec = {} } = object as ResourceQuota;
    const before = (old as ResourceQuota | undefined)?.spec?.scopes;
    return [
      ...checkQuotaAmounts('spec.hard', spec.hard),
      ...checkScopes(spec),
      ...checkScopeSelector(spec),
      ...errorIf(
        old && !deepEqual(before?.toSorted(), spec.scopes?.toSorted()),
        invalidValue('spec.scopes', spec.scopes ?? null, immutableFieldMessage),
      ),
    ];
  },
};

/** What is wrong with what a quota allows, or with what is used of it. */
export function checkQuotaAmounts(field: string, amounts: ResourceList = {}): FieldError[] {
  return Object.entries(amounts).flatMap(([name, amount]) => [
    ...checkResourceName(`${field}[${name}]`, name),
    ...errorIf(
      !name.includes('/') && !isQuotaResource(name),
      invalidValue(`${field}[${name}]`, name, 'must be a standard resource for quota'),
    ),
    ...checkAmount(`${field}[${name}]`, name, amount),
  ]);
}

function checkScopes({ scopes: names = [], hard }: Spec): FieldError[] {
  const refuse = (why: string) => invalidValue('spec.scopes', names, why);
  return [
    ...names.flatMap((name) => [
      ...errorIf(!scopes.has(name), refuse('unsupported scope')),
      ...errorIf(!canLimit(name, hard), refuse('unsupported scope applied to resource')),
    ]),
    ...errorIf(areConflicting(names), refuse('conflicting scopes')),
  ];
}

function checkScopeSelector({ scopeSelector, hard }: Spec): FieldError[] {
  const field = 'spec.scopeSelector.matchExpressions';
  const { matchExpressions = [] } = scopeSelector ?? {};
  const quoted = {
    MatchExpressions: matchExpressions.map(({ scopeName = '', operator = '', values = null }) => ({
      ScopeName: scopeName,
      Operator: operator,
      Values: values,
    })),
  };
  return [
    ...matchExpressions.flatMap(({ scopeName = '', ...rest }) => [
      ...errorIf(
        !scopes.has(scopeName),
        invalidValue(`${field}.scopeName`, scopeName, 'unsupported scope'),
      ),
      ...errorIf(
        !canLimit(scopeName, hard),
        invalidValue(field, quoted, 'unsupported scope applied to resource'),
      ),
      ...checkOperator(field, { scopeName, ...rest } as Requirement),
    ]),
    ...errorIf(
      areConflicting(matchExpressions.map(({ scopeName }) => scopeName)),
      invalidValue(field, quoted, 'conflicting scopes'),
    ),
  ];
}

function checkOperator(field: string, requirement: Requirement): FieldError[] {
  const { scopeName, operator = '', values = [] } = requirement;
  const takesValues = ['In', 'NotIn'].includes(operator);
  const takesNone = ['Exists', 'DoesNotExist'].includes(operator);
  const onlyExists =
    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
  const some = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
  const none = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
  return [
    ...errorIf(
      scopes.has(scopeName) && !scopeName.endsWith('Class') && operator !== 'Exists',
      invalidValue(`${field}.operator`, operator, onlyExists),
    ),
    ...errorIf(takesValues && values.length === 0, requiredValue(`${field}.values`, some)),
    ...errorIf(takesNone && values.length > 0, invalidValue(`${field}.values`, values, none)),
    ...errorIf(
      !takesValues && !takesNone,
      invalidValue(`${field}.operator`, operator, 'not a valid selector operator'),
    ),
  ];
}

function canLimit(scope: string, hard: ResourceList = {}): boolean {
  return Object.keys(hard)
    .filter(isQuotaResource)
    .every((name) => scopes.get(scope)?.test(name) ?? true);
}

function areConflicting(names: readonly string[]): boolean {
  return names.some((name) => scopes.has(`Not${name}`) && names.includes(`Not${name}`));
}
