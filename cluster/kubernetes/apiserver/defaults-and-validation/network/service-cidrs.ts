// ServiceCIDRs and IPAddresses are only stored here. ClusterIPs are allocated without them.
// Upstream: kubernetes pkg/apis/networking/validation/validation.go.
import type { FieldError, IPAddress, ResourceStrategy, ServiceCIDR } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { validateImmutableStruct } from '../fields/go-struct.ts';
import { fields, optionalString, required, validString } from '../fields/rules.ts';
import { dnsSubdomain, pathSegment } from '../fields/text-formats.ts';
import { invalidIf, validateEach, validateImmutableField } from '../fields/validators.ts';
import { canonicalCidr } from './canonical-addresses.ts';
import { parseNetwork } from './ip-addresses.ts';

export const serviceCidrStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const [cidrs, oldCidrs] = [object, old].map(
      (each) => (each as Partial<ServiceCIDR>)?.spec?.cidrs,
    );
    const changes = oldCidrs ? validateCidrUpdate('spec.cidrs', cidrs, oldCidrs) : [];
    return changes.length > 0 ? changes : validateCidrs('spec.cidrs', cidrs);
  },
};

function validateCidrs(path: string, cidrs: readonly string[] = []): FieldError[] {
  if (cidrs.length === 0) return [requiredValue(path, 'at least one CIDR required')];
  if (cidrs.length > 2)
    return [invalidValue(path, { CIDRs: cidrs }, 'may only hold up to 2 values')];
  const [first, second] = cidrs.map(parseNetwork);
  const detail =
    'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64';
  return [
    ...validateEach(path, cidrs, validString(canonicalCidr)),
    ...invalidIf(first && first.bits === second?.bits, path, cidrs, detail),
  ];
}

/** The only allowed change is to add a second range. */
function validateCidrUpdate(
  path: string,
  cidrs: readonly string[] | undefined,
  old: readonly string[],
): FieldError[] {
  if (!cidrs || cidrs.length < old.length || cidrs.length > 2)
    return validateImmutableField(path, cidrs, old);
  return validateEach(path, old, (entryPath, cidr, i) =>
    validateImmutableField(entryPath, cidrs[i], cidr),
  );
}

const parentReference = fields<IPAddress['spec']['parentRef']>({
  group: optionalString(dnsSubdomain),
  resource: required(validString(pathSegment)),
  name: required(validString(pathSegment)),
  namespace: optionalString(pathSegment),
});

export const ipAddressStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const path = 'spec.parentRef';
    const [parent, oldParent] = [object, old].map(
      (each) => (each as Partial<IPAddress>)?.spec?.parentRef,
    );
    return [
      ...required(parentReference)(path, parent),
      ...(old
        ? validateImmutableStruct(path, 'networking.k8s.io/v1.ParentReference', parent, oldParent)
        : []),
    ];
  },
};
