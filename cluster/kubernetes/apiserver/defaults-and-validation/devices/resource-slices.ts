import {
  type Device,
  type DeviceAttribute,
  type FieldError,
  formatQuantity,
  type NodeSelector,
  parseQuantity,
  type ResourceSlice,
  type ResourceStrategy,
} from 'course/kit';
import { validateString } from '#apimachinery';
import { semverPattern } from '../../cel/semver-pattern.ts';
import { asGoValue } from '../fields/go-struct.ts';
import { fields, optionalString, type Rule } from '../fields/rules.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { invalidIf, requiredIf, validateImmutableField } from '../fields/validators.ts';
import { validateNodeSelector } from '../pods/validate-affinity.ts';
import { validateDriverName } from '../storage/volume-fields.ts';
import {
  attributeName,
  maxBytes,
  maxEntries,
  nonNegative,
  poolName,
  positive,
  setOf,
} from './device-fields.ts';

type Spec = Partial<ResourceSlice['spec']>;

const maxDevices = 128;
const maxValueBytes = 64;

/** Upstream: kubernetes pkg/apis/resource/validation/validation.go, ValidateResourceSlice. */
export const resourceSliceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const spec = (object.spec ?? {}) as Spec;
    const devices = spec.devices?.map(normalizeCapacity);
    return { ...object, spec: { ...spec, ...(devices && { devices }) } };
  },
  validate(object, old) {
    const spec = (object.spec ?? {}) as Spec;
    return [
      ...validateDriverName('spec.driver', spec.driver),
      ...poolName('spec.pool.name', spec.pool?.name),
      ...positive('spec.pool.resourceSliceCount', spec.pool?.resourceSliceCount),
      ...nonNegative('spec.pool.generation', spec.pool?.generation),
      ...(old ? validateUpdate(spec, old.spec as Spec) : []),
      ...validateNodes(spec),
      ...setOf(validateDevice, maxDevices, 'name')('spec.devices', spec.devices),
    ];
  },
};

/** Keeps only each capacity's value, in canonical form. Its `requestPolicy` is alpha. */
function normalizeCapacity({ capacity, ...device }: Device): Device {
  if (!capacity) return device;
  const entries = Object.entries(capacity).map(([name, { value = '0' }]) => [
    name,
    { value: formatQuantity(parseQuantity(value)) },
  ]);
  return { ...device, capacity: Object.fromEntries(entries) };
}

function validateUpdate(spec: Spec, old: Spec): FieldError[] {
  return [
    ...validateImmutableField('spec.pool.name', spec.pool?.name ?? '', old.pool?.name),
    ...validateImmutableField('spec.driver', spec.driver ?? '', old.driver),
    ...validateImmutableField('spec.nodeName', spec.nodeName, old.nodeName),
  ];
}

const nodeFields = fields<Spec>({
  nodeName: optionalString((name) =>
    name ? dnsSubdomain(name) : ['must be either unset or set to a non-empty string'],
  ),
  nodeSelector: (path, selector) => (selector ? validateSingleTerm(path, selector) : []),
  allNodes: (path, value) =>
    invalidIf(value === false, path, value, 'must be either unset or set to true'),
});

function validateNodes(spec: Spec): FieldError[] {
  const detail =
    'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  const names = (['nodeName', 'nodeSelector', 'allNodes'] as const).filter((name) => spec[name]);
  const quoted = `{\`${names.join('`, `')}\`}`;
  return [
    ...nodeFields('spec', spec),
    ...requiredIf(names.length === 0, 'spec', detail),
    ...invalidIf(names.length > 1, 'spec', quoted, `${detail}, but multiple fields are set`),
  ];
}

function validateSingleTerm(path: string, selector: NodeSelector): FieldError[] {
  const termsPath = `${path}.nodeSelectorTerms`;
  const terms = selector.nodeSelectorTerms;
  const detail = 'must have exactly one node selector term';
  return [
    ...validateNodeSelector(path, selector),
    ...invalidIf(terms?.length !== 1, termsPath, asGoValue(terms, 'v1.NodeSelectorTerm'), detail),
  ];
}

function validateDevice(
  path: string,
  { name = '', attributes = {}, capacity = {} }: Device,
): FieldError[] {
  const count = Object.keys(attributes).length + Object.keys(capacity).length;
  const detail = `the total number of attributes and capacities must not exceed ${maxEntries}`;
  return [
    ...validateString(`${path}.name`, name, dnsLabel),
    ...validateNamedValues(`${path}.attributes`, attributes, validateAttribute),
    ...validateNamedValues(`${path}.capacity`, capacity, () => []),
    ...invalidIf(count > maxEntries, path, count, detail),
  ];
}

function validateNamedValues<T>(
  path: string,
  values: Record<string, T>,
  rule: Rule<T>,
): FieldError[] {
  return Object.entries(values).flatMap(([name, value]) => {
    // Upstream shortens a name to the 96 characters that a valid one can have.
    const entryPath = `${path}[${name.replace(/^(.{47}).{4,}(.{46})$/, '$1...$2')}]`;
    return [...attributeName(entryPath, name), ...rule(entryPath, value)];
  });
}

const semver = optionalString((text) =>
  semverPattern.test(text) ? [] : ['must be a string compatible with semver.org spec 2.0.0'],
);

function validateAttribute(path: string, attribute: DeviceAttribute): FieldError[] {
  const count = Object.keys(attribute).length;
  const detail = 'exactly one value must be specified';
  const goAttribute = asGoValue(attribute, 'resource.k8s.io/v1.DeviceAttribute');
  return [
    ...maxBytes(maxValueBytes)(`${path}.string`, attribute.string),
    ...semver(`${path}.version`, attribute.version),
    ...maxBytes(maxValueBytes)(`${path}.version`, attribute.version),
    ...requiredIf(count === 0, path, detail),
    ...invalidIf(count > 1, path, goAttribute, detail),
  ];
}
