import type { CertificateSigningRequest } from 'course/kit';
import { formatHumanDuration } from '../age.ts';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';

export const certificateRequestColumns: readonly Column<CertificateSigningRequest>[] = [
  nameColumn,
  ageColumn,
  textColumn('SignerName', ({ spec }) => spec.signerName),
  textColumn('Requestor', ({ spec }) => spec.username),
  textColumn('RequestedDuration', ({ spec: { expirationSeconds } }) =>
    expirationSeconds === undefined ? '<none>' : formatHumanDuration(expirationSeconds * 1000),
  ),
  textColumn('Condition', formatCondition),
];

/**
 * Formats a request's state, such as `Approved,Issued`.
 * Upstream: extractCSRStatus.
 */
function formatCondition({ status = {} }: CertificateSigningRequest): string {
  const has = (type: string) => (status.conditions ?? []).some((each) => each.type === type);
  const decision = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending';
  return [decision, has('Failed') && 'Failed', status.certificate && 'Issued']
    .filter(Boolean)
    .join();
}
