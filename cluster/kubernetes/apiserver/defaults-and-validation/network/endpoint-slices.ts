import type { EndpointSlice, FieldError, ResourceStrategy } from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { protocols } from '../fields/ports.ts';
import {
  dnsLabel,
  dnsSubdomain,
  labelValue,
  qualifiedName,
  type TextFormat,
} from '../fields/text-formats.ts';
import {
  duplicateIf,
  requiredIf,
  validateEach,
  validateImmutableField,
  validateMaxItems,
  validateOptionalString,
  validateRequiredEnum,
} from '../fields/validators.ts';
import { endpointAddress, familyOf } from './ip-addresses.ts';

type Endpoint = EndpointSlice['endpoints'][number];
type Hint = { name?: string };

/**
 * The strategy for EndpointSlices. A port's name defaults to '', because `kubectl describe service`
 * relies on it being set.
 * Upstream: kubernetes pkg/apis/discovery/v1/defaults.go and validation/validation.go.
 */
export const endpointSliceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { ports, ...slice } = object as Partial<EndpointSlice>;
    const defaultedPorts = ports?.map((port) => ({ name: '', protocol: 'TCP', ...port }));
    return { ...slice, ...(defaultedPorts && { ports: defaultedPorts }) };
  },
  validate(object, old) {
    const { addressType = '', endpoints = [], ports = [] } = object as Partial<EndpointSlice>;
    return [
      ...validateRequiredEnum('addressType', addressType, [...addressFormats.keys()]),
      ...validateMaxItems('endpoints', endpoints.length, 1000),
      ...validateEach('endpoints', endpoints, (path, each) =>
        validateEndpoint(path, each, addressType),
      ),
      ...validateEach('ports', ports, (path, { name = '', protocol, appProtocol }, i) => [
        ...validateOptionalString(`${path}.name`, name || undefined, dnsLabel),
        ...duplicateIf(
          ports.findIndex((each) => (each.name ?? '') === name) < i,
          `${path}.name`,
          name,
        ),
        ...validateEnum(`${path}.protocol`, protocol, protocols),
        ...validateOptionalString(`${path}.appProtocol`, appProtocol, qualifiedName),
      ]),
      ...(old?.addressType
        ? validateImmutableField('addressType', addressType, old.addressType)
        : []),
    ];
  },
};

const domainName: TextFormat = (text) => {
  const name = text.replace(/\.$/, '');
  const problems = dnsSubdomain(name);
  if (problems.length > 0 || name.includes('.')) return problems;
  return ['should be a domain with at least two segments separated by dots'];
};

const addressFormats: ReadonlyMap<string, TextFormat> = new Map([
  ['FQDN', domainName],
  ['IPv4', endpointAddress],
  ['IPv6', endpointAddress],
]);

function validateEndpoint(path: string, endpoint: Endpoint, type: string): FieldError[] {
  const format = addressFormats.get(type) ?? (() => []);
  const { addresses = [], nodeName, hostname, hints } = endpoint;
  const { forZones = [], forNodes = [] }: { forZones?: Hint[]; forNodes?: Hint[] } = hints ?? {};
  const addressesPath = `${path}.addresses`;
  return [
    ...requiredIf(addresses.length === 0, addressesPath, 'must contain at least 1 address'),
    ...validateMaxItems(addressesPath, addresses.length, 100),
    ...validateEach(addressesPath, addresses, (itemPath, address) =>
      format === endpointAddress && (familyOf(address) ?? type) !== type
        ? [invalidValue(addressesPath, address, `must be an ${type} address`)]
        : validateString(itemPath, address, format),
    ),
    ...validateOptionalString(`${path}.nodeName`, nodeName, dnsSubdomain),
    ...validateOptionalString(`${path}.hostname`, hostname, dnsLabel),
    ...validateHints(`${path}.hints.forZones`, forZones, labelValue),
    ...validateHints(`${path}.hints.forNodes`, forNodes, dnsSubdomain),
  ];
}

function validateHints(path: string, hints: readonly Hint[], format: TextFormat): FieldError[] {
  const names = hints.map(({ name = '' }) => name);
  return [
    ...validateMaxItems(path, names.length, 8),
    ...validateEach(path, names, (itemPath, name, i) => [
      ...duplicateIf(names.indexOf(name) < i, `${itemPath}.name`, name),
      ...validateString(`${itemPath}.name`, name, format),
    ]),
  ];
}
