import type {
  EndpointAddress,
  EndpointSubset,
  Endpoints,
  FieldError,
  ResourceStrategy,
} from 'course/kit';
import { invalidValue, requiredValue, validateString } from '#apimachinery';
import { protocols, validatePortNumber } from '../fields/ports.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  errorIf,
  validateEach,
  validateOptionalString,
  validateRequiredEnum,
} from '../fields/validators.ts';
import { endpointAddress, readAddress } from './ip-addresses.ts';

/** Upstream: kubernetes pkg/apis/core/v1/defaults.go, and pkg/apis/core/validation/validation.go, ValidateEndpoints. */
export const endpointsStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const subsets = (object as Endpoints).subsets?.map(fillSubset);
    return { ...object, ...(subsets && { subsets }) };
  },
  validate: (object) => validateEach('subsets', (object as Endpoints).subsets, checkSubset),
};

function fillSubset(subset: EndpointSubset): EndpointSubset {
  const ports = subset.ports?.map((port) => ({ protocol: 'TCP', ...port }));
  return { ...subset, ...(ports && { ports }) };
}

function checkSubset(field: string, subset: EndpointSubset): FieldError[] {
  const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
  return [
    ...errorIf(
      addresses.length + notReadyAddresses.length === 0,
      requiredValue(field, 'must specify `addresses` or `notReadyAddresses`'),
    ),
    ...validateEach(`${field}.addresses`, addresses, checkAddress),
    ...validateEach(`${field}.notReadyAddresses`, notReadyAddresses, checkAddress),
    ...validateEach(`${field}.ports`, ports, (at, { name, port, protocol, appProtocol }) => [
      ...errorIf(!name && ports.length > 1, requiredValue(`${at}.name`)),
      ...validateOptionalString(`${at}.name`, name, dnsLabel),
      ...validatePortNumber(`${at}.port`, port),
      ...validateRequiredEnum(`${at}.protocol`, protocol, protocols),
      ...validateOptionalString(`${at}.appProtocol`, appProtocol, qualifiedName),
    ]),
  ];
}

function checkAddress(field: string, { ip = '', hostname, nodeName }: EndpointAddress) {
  return [
    ...validateString(`${field}.ip`, ip, endpointAddress),
    ...validateOptionalString(`${field}.hostname`, hostname, dnsLabel),
    ...validateOptionalString(`${field}.nodeName`, nodeName, dnsSubdomain),
    ...errorIf(!readAddress(ip), invalidValue(`${field}.ip`, ip, 'must be a valid IP address')),
  ];
}
