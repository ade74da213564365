import { isObject } from 'course/kit';
import type { ApiField } from '#apimachinery';

/** Numbers that say nothing when they are 0. Others do: `replicas: 0`. */
const countsFromOne: ReadonlySet<string> = new Set([
  'generation',
  'minReadySeconds',
  'hostPort',
  'nodePort',
  // Each program in Go sends it.
  'targetPort',
  'healthCheckNodePort',
  'number',
  'initialDelaySeconds',
  'timeoutSeconds',
  'periodSeconds',
  'successThreshold',
  'failureThreshold',
]);

/** Switches that are off when nobody names them. For others, `false` is a choice: `enableServiceLinks: false`. */
const offByDefault: ReadonlySet<string> = new Set([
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

/** Maps that are not there when they are empty: `kubectl diff` would show them. */
const maps: ReadonlySet<string> = new Set(['labels', 'annotations']);

/**
 * Whether a field with this value means the same as no field. Protobuf sends such values, and some clients send them in JSON.
 * Upstream: the fields of kubernetes api types.go that are no pointers.
 */
export function saysNothing({ name, type, isPointer }: ApiField, value: unknown): boolean {
  if (isPointer || type === 'JSON') return false;
  if (value === '') return true;
  // A client that writes back what it has, whatever is there now.
  if (value === '0') return name === 'resourceVersion';
  if (value === 0) return countsFromOne.has(name);
  if (value === false) return offByDefault.has(name);
  return maps.has(name) && isObject(value) && Object.keys(value).length === 0;
}
