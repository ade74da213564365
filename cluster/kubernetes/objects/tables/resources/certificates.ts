import type { CertificateSigningRequest } from 'course/kit';
import { tellDuration } from '../age.ts';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';

export const certificateRequestColumns: readonly Column<CertificateSigningRequest>[] = [
  nameColumn,
  ageColumn,
  textColumn('SignerName', ({ spec }) => spec.signerName),
  textColumn('Requestor', ({ spec }) => spec.username),
  textColumn('RequestedDuration', ({ spec: { expirationSeconds } }) =>
    expirationSeconds === undefined ? '<none>' : tellDuration(expirationSeconds * 1000),
  ),
  textColumn('Condition', tellCondition),
];

/** `Approved,Issued`. Upstream: extractCSRStatus. */
function tellCondition({ status = {} }: CertificateSigningRequest): string {
  const has = (type: string) => (status.conditions ?? []).some((each) => each.type === type);
  const judged = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending';
  return [judged, has('Failed') && 'Failed', status.certificate && 'Issued'].filter(Boolean).join();
}
