import { isObject } from 'course/kit';
import type { ApiField } from '#apimachinery';

/** Numeric fields where 0 means unset. Elsewhere it's a real value, as in `replicas: 0`. */
const unsetWhenZero: ReadonlySet<string> = new Set([
  'generation',
  'minReadySeconds',
  'hostPort',
  'nodePort',
  // Every Go client sends this one.
  'targetPort',
  'healthCheckNodePort',
  'number',
  'initialDelaySeconds',
  'timeoutSeconds',
  'periodSeconds',
  'successThreshold',
  'failureThreshold',
]);

/**
 * Boolean fields where false means unset. Elsewhere it's a real value, as in
 * `enableServiceLinks: false`.
 */
const unsetWhenFalse: ReadonlySet<string> = new Set([
  'hostNetwork',
  'hostPID',
  'hostIPC',
  'stdin',
  'stdinOnce',
  'tty',
  'readOnly',
  'paused',
  'unschedulable',
  'publishNotReadyAddresses',
  'globalDefault',
]);

/** Maps that are dropped when empty, because `kubectl diff` would show them. */
const unsetWhenEmpty: ReadonlySet<string> = new Set(['labels', 'annotations']);

/**
 * Returns true if a value is equivalent to omitting the field. Protobuf sends such values, and so
 * do some JSON clients.
 * Upstream: the non-pointer fields in kubernetes api types.go.
 */
export function isUnset({ name, type, isPointer }: ApiField, value: unknown): boolean {
  if (isPointer || type === 'JSON') return false;
  if (value === '') return true;
  // A resourceVersion of "0" requests an unconditional update.
  if (value === '0') return name === 'resourceVersion';
  if (value === 0) return unsetWhenZero.has(name);
  if (value === false) return unsetWhenFalse.has(name);
  return unsetWhenEmpty.has(name) && isObject(value) && Object.keys(value).length === 0;
}
