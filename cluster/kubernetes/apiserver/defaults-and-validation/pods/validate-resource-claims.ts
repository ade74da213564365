// Validation of a Pod's references to ResourceClaims.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validatePodResourceClaims,
// validateResourceClaimNames and validatePodResourceClaimStatuses.
import type {
  FieldError,
  PodResourceClaim,
  PodResourceClaimStatus,
  PodSpec,
  ResourceClaim,
} from 'course/kit';
import { duplicateValue, missingReference, requiredValue } from '#apimachinery';
import { asGoValue } from '../fields/go-struct.ts';
import { each, optionalString, required } from '../fields/rules.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { duplicateIf, errorIf, invalidIf } from '../fields/validators.ts';

const sourceFields = ['resourceClaimName', 'resourceClaimTemplateName'] as const;

/** Validates `spec.resourceClaims`. */
export const validatePodResourceClaims = each<PodResourceClaim>((path, claim, earlier) => {
  const sources = sourceFields.filter((field) => claim[field] !== undefined);
  const detail =
    sources.length === 0
      ? 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'
      : 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
  const goClaim = asGoValue(claim, 'v1.PodResourceClaim');
  return [
    ...required(optionalString(dnsLabel))(`${path}.name`, claim.name),
    ...duplicateIf(listNames(earlier).includes(claim.name), `${path}.name`, claim.name),
    ...invalidIf(sources.length !== 1, path, goClaim, detail),
    ...sources.flatMap((field) => optionalString(dnsSubdomain)(`${path}.${field}`, claim[field])),
  ];
});

/** Validates a container's `resources.claims`, which refer to the Pod's claims by name. */
export function validateContainerClaims(
  path: string,
  claims: readonly ResourceClaim[] | undefined,
  { resourceClaims }: PodSpec,
): FieldError[] {
  const names = listNames(resourceClaims);
  const choices = names.length > 0 ? `: ${names.join(', ')}` : ' which is empty';
  const detail = `must be one of the names in pod.spec.resourceClaims${choices}`;
  return each<ResourceClaim>((itemPath, claim, earlier) => {
    if (!claim.name) return [requiredValue(itemPath)];
    return [
      ...optionalString(dnsLabel)(`${itemPath}.request`, claim.request),
      ...validateNoOverlap(itemPath, claim, earlier),
      ...errorIf(!names.includes(claim.name), {
        ...missingReference(itemPath, claim.name),
        detail,
      }),
    ];
  })(path, claims);
}

/** A reference without a request covers all of the claim's requests. */
function validateNoOverlap(
  path: string,
  { name, request }: ResourceClaim,
  earlier: readonly ResourceClaim[],
): FieldError[] {
  const others = earlier.filter((other) => other.name === name);
  if (others.some((other) => !request || !other.request)) return [duplicateValue(path, name)];
  const isRepeated = others.some((other) => other.request === request);
  return duplicateIf(isRepeated, path, `${name}/${request}`);
}

/** Validates `status.resourceClaimStatuses`. As upstream, every error names the `name` field. */
export function validateClaimStatuses(
  path: string,
  statuses: readonly PodResourceClaimStatus[] | undefined,
  spec: PodSpec | undefined,
): FieldError[] {
  const names = listNames(spec?.resourceClaims);
  const detail = 'must match the name of an entry in `spec.resourceClaims`';
  return each<PodResourceClaimStatus>((itemPath, { name = '', resourceClaimName }, earlier) => [
    ...invalidIf(!names.includes(name), `${itemPath}.name`, name, detail),
    ...duplicateIf(listNames(earlier).includes(name), `${itemPath}.name`, name),
    ...optionalString(dnsSubdomain)(`${itemPath}.name`, resourceClaimName),
  ])(path, statuses);
}

function listNames(claims: readonly { name: string }[] = []): string[] {
  return [...new Set(claims.flatMap(({ name }) => name || []))].sort();
}
