import type {
  EndpointAddress,
  EndpointSubset,
  Endpoints,
  FieldError,
  ResourceStrategy,
} from 'course/kit';
import { invalidValue, requiredValue, validateString } from '#apimachinery';
import { checkPortNumber, protocols } from '../fields/ports.ts';
import {
  checkEach,
  checkOptionalText,
  checkRequiredChoice,
  errorIf,
} from '../fields/rule-lists.ts';
import { dnsLabel, dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import { endpointAddress, readAddress } from './ip-addresses.ts';

/** Upstream: kubernetes pkg/apis/core/v1/defaults.go, and pkg/apis/core/validation/validation.go, ValidateEndpoints. */
export const endpointsStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const subsets = (object as Endpoints).subsets?.map(fillSubset);
    return { ...object, ...(subsets && { subsets }) };
  },
  validate: (object) => checkEach('subsets', (object as Endpoints).subsets, checkSubset),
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
    ...checkEach(`${field}.addresses`, addresses, checkAddress),
    ...checkEach(`${field}.notReadyAddresses`, notReadyAddresses, checkAddress),
    ...checkEach(`${field}.ports`, ports, (at, { name, port, protocol, appProtocol }) => [
      ...errorIf(!name && ports.length > 1, requiredValue(`${at}.name`)),
      ...checkOptionalText(`${at}.name`, name, dnsLabel),
      ...checkPortNumber(`${at}.port`, port),
      ...checkRequiredChoice(`${at}.protocol`, protocol, protocols),
      ...checkOptionalText(`${at}.appProtocol`, appProtocol, qualifiedName),
    ]),
  ];
}

function checkAddress(field: string, { ip = '', hostname, nodeName }: EndpointAddress) {
  return [
    ...validateString(`${field}.ip`, ip, endpointAddress),
    ...checkOptionalText(`${field}.hostname`, hostname, dnsLabel),
    ...checkOptionalText(`${field}.nodeName`, nodeName, dnsSubdomain),
    ...errorIf(!readAddress(ip), invalidValue(`${field}.ip`, ip, 'must be a valid IP address')),
  ];
}
