import type { ConformanceArea } from '../../conformance-check.ts';
import { certificateChecks } from './certificates.ts';
import { serviceAccountChecks } from './service-accounts.ts';
import { subjectReviewChecks } from './subject-reviews.ts';

export const auth: ConformanceArea = {
  name: 'sig-auth',
  checks: [...certificateChecks, ...serviceAccountChecks, ...subjectReviewChecks],
  leftOut: [],
};
