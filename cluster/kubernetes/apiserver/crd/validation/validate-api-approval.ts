import type { FieldError, StringMap } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';

const approvalAnnotation = 'api-approved.kubernetes.io';
const path = `metadata.annotations[${approvalAnnotation}]`;
const moreInfo = 'see https://github.com/kubernetes/enhancements/pull/1111';

/**
 * Requires an approval annotation on CRDs in Kubernetes' own groups, such as
 * `gateway.networking.k8s.io`.
 * Upstream: apiextensions-apiserver pkg/apihelpers/helpers.go.
 */
export function validateApiApproval(group: string, annotations: StringMap = {}): FieldError[] {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group)) return [];
  const approval = annotations[approvalAnnotation] ?? '';
  const message = `protected groups must have approval annotation "${approvalAnnotation}"`;
  if (approval === '') return [requiredValue(path, `${message}, ${moreInfo}`)];
  if (approval.startsWith('unapproved') || isUrl(approval)) return [];
  return [
    invalidValue(
      path,
      approval,
      `${message} with either a URL or a reason starting with "unapproved", ${moreInfo}`,
    ),
  ];
}

function isUrl(text: string): boolean {
  return URL.canParse(text) && new URL(text).host !== '';
}
