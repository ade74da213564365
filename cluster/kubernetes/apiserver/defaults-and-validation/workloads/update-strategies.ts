import type { FieldError } from 'course/kit';
import { validateEnum } from '#apimachinery';
import {
  parseIntOrPercent,
  validateAtMost100Percent,
  validateIntOrPercent,
} from '../fields/counts.ts';
import { asGoStruct } from '../fields/go-struct.ts';
import { forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';

/** How many extra or unavailable Pods a rollout allows, as counts or percentages. */
interface RollingUpdateLimits {
  readonly maxSurge?: number | string;
  readonly maxUnavailable?: number | string;
}

/** How a Deployment or a DaemonSet replaces its Pods. */
interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: RollingUpdateLimits;
}

/**
 * Defaults the type to RollingUpdate and, for that type, fills in missing limits from `defaults`.
 */
export function defaultUpdateStrategy(
  strategy: UpdateStrategy | undefined,
  defaults: RollingUpdateLimits,
): UpdateStrategy {
  const type = strategy?.type || 'RollingUpdate';
  const rollingUpdate = { ...defaults, ...strategy?.rollingUpdate };
  return { ...strategy, type, ...(type === 'RollingUpdate' && { rollingUpdate }) };
}

/** Upstream: ValidateDeploymentStrategy. */
export function validateDeploymentStrategy(strategy: UpdateStrategy = {}): FieldError[] {
  const field = 'spec.strategy.rollingUpdate';
  const { type, rollingUpdate } = strategy;
  const onlyRollingDetail = "may not be specified when strategy `type` is 'Recreate'";
  if (type === 'Recreate') return forbiddenIf(rollingUpdate, field, onlyRollingDetail);
  if (type !== 'RollingUpdate')
    return unsupportedTypeErrors('spec.strategy', strategy, ['Recreate', 'RollingUpdate']);
  const { maxSurge, maxUnavailable } = rollingUpdate ?? {};
  return [
    ...validateIntOrPercent(`${field}.maxUnavailable`, maxUnavailable),
    ...validateIntOrPercent(`${field}.maxSurge`, maxSurge),
    ...invalidIf(
      !parseIntOrPercent(maxSurge) && !parseIntOrPercent(maxUnavailable),
      `${field}.maxUnavailable`,
      maxUnavailable,
      'may not be 0 when `maxSurge` is 0',
    ),
    ...validateAtMost100Percent(`${field}.maxUnavailable`, maxUnavailable),
  ];
}

/**
 * Validates a DaemonSet's strategy. On each node, either the old Pod stops first or the new one
 * starts first, so exactly one limit must be non-zero.
 * Upstream: ValidateDaemonSetUpdateStrategy.
 */
export function validateDaemonSetUpdateStrategy(strategy: UpdateStrategy = {}): FieldError[] {
  if (strategy.type === 'OnDelete') return [];
  if (strategy.type !== 'RollingUpdate')
    return unsupportedTypeErrors('spec.updateStrategy', strategy, ['RollingUpdate', 'OnDelete']);
  const { maxSurge, maxUnavailable } = strategy.rollingUpdate ?? {};
  const surgeField = 'spec.updateStrategy.rollingUpdate.maxSurge';
  const unavailableField = 'spec.updateStrategy.rollingUpdate.maxUnavailable';
  return [
    ...validateIntOrPercent(unavailableField, maxUnavailable),
    ...validateIntOrPercent(surgeField, maxSurge),
    ...validateAtMost100Percent(unavailableField, maxUnavailable),
    ...validateAtMost100Percent(surgeField, maxSurge),
    ...invalidIf(
      parseIntOrPercent(maxSurge) && parseIntOrPercent(maxUnavailable),
      surgeField,
      maxSurge,
      'may not be set when maxUnavailable is non-zero',
    ),
    ...requiredIf(
      !parseIntOrPercent(maxSurge) && !parseIntOrPercent(maxUnavailable),
      unavailableField,
      'cannot be 0 when maxSurge is 0',
    ),
  ];
}

function unsupportedTypeErrors(field: string, strategy: UpdateStrategy, types: readonly string[]) {
  const { type, rollingUpdate: limits } = strategy;
  const rollingUpdate =
    limits &&
    asGoStruct({ maxUnavailable: 0, maxSurge: 0, ...limits }, ['maxUnavailable', 'maxSurge']);
  const badValue = asGoStruct({ type, rollingUpdate }, ['type', 'rollingUpdate']);
  return validateEnum(field, type, types).map((error) => ({ ...error, badValue }));
}
