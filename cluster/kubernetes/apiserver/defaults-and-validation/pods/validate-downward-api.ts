// What a Pod can be told about itself. Upstream: kubernetes pkg/apis/core/validation/validation.go, validateObjectFieldSelector
// and validateContainerResourceFieldSelector, and by pkg/apis/core/pods/helpers.go.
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
import { invalidIf, requiredIf } from './rules.ts';

/** Where a Pod reads it. */
export type Reader = 'variable' | 'file';

const identity = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const notes = ['metadata.annotations', 'metadata.labels'];
const addresses = ['status.hostIP', 'status.hostIPs', 'status.podIP', 'status.podIPs'];
const paths: Readonly<Record<Reader, readonly string[]>> = {
  variable: [...identity, 'spec.nodeName', 'spec.serviceAccountName', ...addresses],
  file: [...notes, ...identity],
};
const knownPaths = [
  ...paths.variable,
  ...notes,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

/** What is wrong with a `fieldRef`. */
export function checkFieldRef(
  field: string,
  selector: ObjectFieldSelector,
  reader: Reader,
): FieldError[] {
  const { apiVersion = 'v1', fieldPath: path } = selector;
  const at = `${field}.fieldPath`;
  const refuse = (why: string) => [invalidValue(at, path, `error converting fieldPath: ${why}`)];
  if (!path) return [requiredValue(at)];
  if (apiVersion !== 'v1') return refuse(`unsupported pod version: ${apiVersion}`);
  const [, map, key = ''] = /^(.+?)\['(.*)'\]$/.exec(path) ?? [];
  if (map && !notes.includes(map)) return refuse(`field label does not support subscript: ${path}`);
  if (map)
    return validateString(field, key, (text) =>
      qualifiedName(map === notes[0] ? text.toLowerCase() : text),
    );
  // The name that the node had in the first versions.
  const name = path === 'spec.host' ? 'spec.nodeName' : path;
  if (!knownPaths.includes(name)) return refuse(`field label not supported: ${path}`);
  return validateEnum(at, name, paths[reader]);
}

const resources = ['limits', 'requests'].flatMap((side) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${side}.${name}`),
);
const sizes = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];
const ofSizes = (what: string) => ({
  units: sizes,
  words: `${sizes.join(', ')} are supported with the ${what}`,
});
const divisors: Readonly<Record<string, { units: readonly string[]; words: string }>> = {
  cpu: { units: ['1m', '1'], words: '1m and 1 are supported with the cpu' },
  memory: ofSizes('memory'),
  'ephemeral-storage': ofSizes('local ephemeral storage'),
  'hugepages-': ofSizes('hugepages'),
};

/** What is wrong with a `resourceFieldRef`. */
export function checkResourceRef(
  field: string,
  selector: ResourceFieldSelector,
  reader: Reader,
): FieldError[] {
  const { containerName, resource = '', divisor = '0' } = selector;
  const [, kind] =
    /^(?:limits|requests)\.(cpu$|memory$|ephemeral-storage$|hugepages-)/.exec(resource) ?? [];
  const missing = [
    ...requiredIf(reader === 'file' && !containerName, `${field}.containerName`),
    ...requiredIf(!resource, `${field}.resource`),
    ...(kind ? [] : validateEnum(`${field}.resource`, resource, resources)),
  ].slice(0, 1);
  if (!kind || compareQuantities(divisor, '0') === 0) return missing;
  const { units, words } = divisors[kind]!;
  const isUnit = units.includes(formatQuantity(parseQuantity(divisor)));
  return [
    ...missing,
    ...invalidIf(!isUnit, `${field}.divisor`, resource, `only divisor's values ${words} resource`),
  ];
}
