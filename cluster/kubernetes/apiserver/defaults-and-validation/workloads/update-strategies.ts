import type { FieldError } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { checkAtMostAll, checkCountOrShare, readCount } from '../fields/counts.ts';
import { asGoStruct } from '../fields/go-struct.ts';
import { errorIf } from '../fields/rule-lists.ts';

/** How many Pods may be missing or too many during a rollout: numbers, or shares of all. */
interface Leeway {
  readonly maxSurge?: number | string;
  readonly maxUnavailable?: number | string;
}

/** How a Deployment or a DaemonSet replaces its Pods. */
interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: Leeway;
}

/** A strategy is a rolling update with the usual leeway, as far as it says nothing else. */
export function fillStrategy(strategy: UpdateStrategy | undefined, usual: Leeway): UpdateStrategy {
  const type = strategy?.type || 'RollingUpdate';
  const rollingUpdate = { ...usual, ...strategy?.rollingUpdate };
  return { ...strategy, type, ...(type === 'RollingUpdate' && { rollingUpdate }) };
}

/** Upstream: upstream ValidateDeploymentStrategy. */
export function checkDeploymentStrategy(strategy: UpdateStrategy = {}): FieldError[] {
  const field = 'spec.strategy.rollingUpdate';
  const { type, rollingUpdate } = strategy;
  const onlyRolling = "may not be specified when strategy `type` is 'Recreate'";
  if (type === 'Recreate') return errorIf(rollingUpdate, forbiddenValue(field, onlyRolling));
  if (type !== 'RollingUpdate')
    return refuseType('spec.strategy', strategy, ['Recreate', 'RollingUpdate']);
  const { maxSurge, maxUnavailable } = rollingUpdate ?? {};
  return [
    ...checkCountOrShare(`${field}.maxUnavailable`, maxUnavailable),
    ...checkCountOrShare(`${field}.maxSurge`, maxSurge),
    ...errorIf(
      !readCount(maxSurge) && !readCount(maxUnavailable),
      invalidValue(`${field}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0'),
    ),
    ...checkAtMostAll(`${field}.maxUnavailable`, maxUnavailable),
  ];
}

/** On a node, the old Pod goes first or the new one comes first. Upstream: upstream ValidateDaemonSetUpdateStrategy. */
export function checkDaemonSetStrategy(strategy: UpdateStrategy = {}): FieldError[] {
  if (strategy.type === 'OnDelete') return [];
  if (strategy.type !== 'RollingUpdate')
    return refuseType('spec.updateStrategy', strategy, ['RollingUpdate', 'OnDelete']);
  const { maxSurge, maxUnavailable } = strategy.rollingUpdate ?? {};
  const surge = 'spec.updateStrategy.rollingUpdate.maxSurge';
  const unavailable = 'spec.updateStrategy.rollingUpdate.maxUnavailable';
  return [
    ...checkCountOrShare(unavailable, maxUnavailable),
    ...checkCountOrShare(surge, maxSurge),
    ...checkAtMostAll(unavailable, maxUnavailable),
    ...checkAtMostAll(surge, maxSurge),
    ...errorIf(
      readCount(maxSurge) && readCount(maxUnavailable),
      invalidValue(surge, maxSurge, 'may not be set when maxUnavailable is non-zero'),
    ),
    ...errorIf(
      !readCount(maxSurge) && !readCount(maxUnavailable),
      requiredValue(unavailable, 'cannot be 0 when maxSurge is 0'),
    ),
  ];
}

function refuseType(field: string, strategy: UpdateStrategy, types: readonly string[]) {
  const { type, rollingUpdate: leeway } = strategy;
  const rollingUpdate =
    leeway &&
    asGoStruct({ maxUnavailable: 0, maxSurge: 0, ...leeway }, ['maxUnavailable', 'maxSurge']);
  const badValue = asGoStruct({ type, rollingUpdate }, ['type', 'rollingUpdate']);
  return validateEnum(field, type, types).map((error) => ({ ...error, badValue }));
}
