import type { FieldError, StringMap } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';

const approval = 'api-approved.kubernetes.io';
const field = `metadata.annotations[${approval}]`;
const more = 'see https://github.com/kubernetes/enhancements/pull/1111';

/**
 * Groups of Kubernetes itself, such as `gateway.networking.k8s.io`, are only for those who say where that was approved.
 * Upstream: apiextensions-apiserver pkg/apihelpers/helpers.go.
 */
export function checkApproval(group: string, annotations: StringMap = {}): FieldError[] {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group)) return [];
  const said = annotations[approval] ?? '';
  const rule = `protected groups must have approval annotation "${approval}"`;
  if (said === '') return [requiredValue(field, `${rule}, ${more}`)];
  if (said.startsWith('unapproved') || isAddress(said)) return [];
  return [
    invalidValue(
      field,
      said,
      `${rule} with either a URL or a reason starting with "unapproved", ${more}`,
    ),
  ];
}

function isAddress(text: string): boolean {
  return URL.canParse(text) && new URL(text).host !== '';
}
