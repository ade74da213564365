import type { EndpointSlice, FieldError, ResourceStrategy } from 'course/kit';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { protocols } from '../fields/ports.ts';
import {
  dnsLabel,
  dnsSubdomain,
  labelValue,
  qualifiedName,
  type TextFormat,
} from '../fields/text-formats.ts';
import {
  errorIf,
  validateEach,
  validateImmutableField,
  validateMaxItems,
  validateOptionalString,
  validateRequiredEnum,
} from '../fields/validators.ts';
import { endpointAddress, familyOf } from './ip-addresses.ts';

type Endpoint = EndpointSlice['endpoints'][number];

/**
 * Upstream: kubernetes pkg/apis/discovery/v1/defaults.go and validation/validation.go. A port always has a name:
 * `kubectl describe service` relies on it.
 */
export const endpointSliceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { ports, ...slice } = object as Partial<EndpointSlice>;
    const named = ports?.map((port) => ({ name: '', protocol: 'TCP', ...port }));
    return { ...slice, ...(named && { ports: named }) };
  },
  validate(object, old) {
    const { addressType = '', endpoints = [], ports = [] } = object as Partial<EndpointSlice>;
    return [
      ...validateRequiredEnum('addressType', addressType, [...addressFormats.keys()]),
      ...validateMaxItems('endpoints', endpoints.length, 1000),
      ...validateEach('endpoints', endpoints, (field, each) =>
        checkEndpoint(field, each, addressType),
      ),
      ...validateEach('ports', ports, (field, { name = '', protocol, appProtocol }, i) => [
        ...validateOptionalString(`${field}.name`, name || undefined, dnsLabel),
        ...errorIf(
          ports.findIndex((each) => (each.name ?? '') === name) < i,
          duplicateValue(`${field}.name`, name),
        ),
        ...validateEnum(`${field}.protocol`, protocol, protocols),
        ...validateOptionalString(`${field}.appProtocol`, appProtocol, qualifiedName),
      ]),
      ...(old?.addressType
        ? validateImmutableField('addressType', addressType, old.addressType)
        : []),
    ];
  },
};

const domainName: TextFormat = (text) => {
  const name = text.replace(/\.$/, '');
  const wrong = dnsSubdomain(name);
  if (wrong.length > 0 || name.includes('.')) return wrong;
  return ['should be a domain with at least two segments separated by dots'];
};

const addressFormats: ReadonlyMap<string, TextFormat> = new Map([
  ['FQDN', domainName],
  ['IPv4', endpointAddress],
  ['IPv6', endpointAddress],
]);

function checkEndpoint(field: string, endpoint: Endpoint, type: string): FieldError[] {
  const format = addressFormats.get(type) ?? (() => []);
  const { addresses = [], nodeName, hostname, hints } = endpoint;
  const zones = (hints?.forZones ?? []).map(({ name = '' }) => name);
  const at = `${field}.addresses`;
  return [
    ...errorIf(addresses.length === 0, requiredValue(at, 'must contain at least 1 address')),
    ...validateMaxItems(at, addresses.length, 100),
    ...validateEach(at, addresses, (place, address) =>
      format === endpointAddress && (familyOf(address) ?? type) !== type
        ? [invalidValue(at, address, `must be an ${type} address`)]
        : validateString(place, address, format),
    ),
    ...validateOptionalString(`${field}.nodeName`, nodeName, dnsSubdomain),
    ...validateOptionalString(`${field}.hostname`, hostname, dnsLabel),
    ...validateMaxItems(`${field}.hints.forZones`, zones.length, 8),
    ...validateEach(`${field}.hints.forZones`, zones, (place, zone, i) => [
      ...errorIf(zones.indexOf(zone) < i, duplicateValue(`${place}.name`, zone)),
      ...validateString(`${place}.name`, zone, labelValue),
    ]),
  ];
}
