import type {
  EndpointAddress,
  EndpointSubset,
  Endpoints,
  FieldError,
  ResourceStrategy,
} from 'course/kit';
import { validateString } from '#apimachinery';
import { protocols, validatePortNumber } from '../fields/ports.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  invalidIf,
  requiredIf,
  validateEach,
  validateOptionalString,
  validateRequiredEnum,
} from '../fields/validators.ts';
import { endpointAddress, parseIpAddress } from './ip-addresses.ts';

/**
 * The strategy for Endpoints.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, and pkg/apis/core/validation/validation.go,
 * ValidateEndpoints.
 */
export const endpointsStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const subsets = (object as Endpoints).subsets?.map(defaultSubset);
    return { ...object, ...(subsets && { subsets }) };
  },
  validate: (object) => validateEach('subsets', (object as Endpoints).subsets, validateSubset),
};

function defaultSubset(subset: EndpointSubset): EndpointSubset {
  const ports = subset.ports?.map((port) => ({ protocol: 'TCP', ...port }));
  return { ...subset, ...(ports && { ports }) };
}

function validateSubset(path: string, subset: EndpointSubset): FieldError[] {
  const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
  return [
    ...requiredIf(
      addresses.length + notReadyAddresses.length === 0,
      path,
      'must specify `addresses` or `notReadyAddresses`',
    ),
    ...validateEach(`${path}.addresses`, addresses, validateEndpointAddress),
    ...validateEach(`${path}.notReadyAddresses`, notReadyAddresses, validateEndpointAddress),
    ...validateEach(`${path}.ports`, ports, (portPath, { name, port, protocol, appProtocol }) => [
      ...requiredIf(!name && ports.length > 1, `${portPath}.name`),
      ...validateOptionalString(`${portPath}.name`, name, dnsLabel),
      ...validatePortNumber(`${portPath}.port`, port),
      ...validateRequiredEnum(`${portPath}.protocol`, protocol, protocols),
      ...validateOptionalString(`${portPath}.appProtocol`, appProtocol, qualifiedName),
    ]),
  ];
}

function validateEndpointAddress(path: string, { ip = '', hostname, nodeName }: EndpointAddress) {
  return [
    ...validateString(`${path}.ip`, ip, endpointAddress),
    ...validateOptionalString(`${path}.hostname`, hostname, dnsLabel),
    ...validateOptionalString(`${path}.nodeName`, nodeName, dnsSubdomain),
    ...invalidIf(!parseIpAddress(ip), `${path}.ip`, ip, 'must be a valid IP address'),
  ];
}
