// Validation of the downward API, which exposes a Pod's own fields to its containers.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateObjectFieldSelector and
// validateContainerResourceFieldSelector, and pkg/apis/core/pods/helpers.go.

import {
  compareQuantities,
  type FieldError,
  formatQuantity,
  type ObjectFieldSelector,
  parseQuantity,
  type ResourceFieldSelector,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import { invalidIf, requiredIf } from '../fields/validators.ts';

/** How a value is exposed: as an environment variable or as a file in a volume. */
export type Exposure = 'variable' | 'file';

const identityFields = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const mapFields = ['metadata.annotations', 'metadata.labels'];
const addressFields = ['status.hostIP', 'status.hostIPs', 'status.podIP', 'status.podIPs'];
const allowedPaths: Readonly<Record<Exposure, readonly string[]>> = {
  variable: [...identityFields, 'spec.nodeName', 'spec.serviceAccountName', ...addressFields],
  file: [...mapFields, ...identityFields],
};
const knownPaths = [
  ...allowedPaths.variable,
  ...mapFields,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

export function validateFieldRef(
  path: string,
  selector: ObjectFieldSelector,
  exposure: Exposure,
): FieldError[] {
  const { apiVersion = 'v1', fieldPath } = selector;
  const errorPath = `${path}.fieldPath`;
  const conversionError = (reason: string) => [
    invalidValue(errorPath, fieldPath, `error converting fieldPath: ${reason}`),
  ];
  if (!fieldPath) return [requiredValue(errorPath)];
  if (apiVersion !== 'v1') return conversionError(`unsupported pod version: ${apiVersion}`);
  const [, map, key = ''] = /^(.+?)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (map && !mapFields.includes(map))
    return conversionError(`field label does not support subscript: ${fieldPath}`);
  if (map)
    return validateString(path, key, (text) =>
      qualifiedName(map === mapFields[0] ? text.toLowerCase() : text),
    );
  // `spec.host` is the name that early API versions used for `spec.nodeName`.
  const name = fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  if (!knownPaths.includes(name)) return conversionError(`field label not supported: ${fieldPath}`);
  return validateEnum(errorPath, name, allowedPaths[exposure]);
}

const resources = ['limits', 'requests'].flatMap((list) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${list}.${name}`),
);
const byteUnits = [
  '1',
  '1k',
  '1M',
  '1G',
  '1T',
  '1P',
  '1E',
  '1Ki',
  '1Mi',
  '1Gi',
  '1Ti',
  '1Pi',
  '1Ei',
];
const byteDivisors = (resourceLabel: string) => ({
  units: byteUnits,
  words: `${byteUnits.join(', ')} are supported with the ${resourceLabel}`,
});
const divisors: Readonly<Record<string, { units: readonly string[]; words: string }>> = {
  cpu: { units: ['1m', '1'], words: '1m and 1 are supported with the cpu' },
  memory: byteDivisors('memory'),
  'ephemeral-storage': byteDivisors('local ephemeral storage'),
  'hugepages-': byteDivisors('hugepages'),
};

export function validateResourceFieldRef(
  path: string,
  selector: ResourceFieldSelector,
  exposure: Exposure,
): FieldError[] {
  const { containerName, resource = '', divisor = '0' } = selector;
  const [, kind] =
    /^(?:limits|requests)\.(cpu$|memory$|ephemeral-storage$|hugepages-)/.exec(resource) ?? [];
  const errors = [
    ...requiredIf(exposure === 'file' && !containerName, `${path}.containerName`),
    ...requiredIf(!resource, `${path}.resource`),
    ...(kind ? [] : validateEnum(`${path}.resource`, resource, resources)),
  ].slice(0, 1);
  if (!kind || compareQuantities(divisor, '0') === 0) return errors;
  const { units, words } = divisors[kind]!;
  const isSupported = units.includes(formatQuantity(parseQuantity(divisor)));
  return [
    ...errors,
    ...invalidIf(
      !isSupported,
      `${path}.divisor`,
      resource,
      `only divisor's values ${words} resource`,
    ),
  ];
}
