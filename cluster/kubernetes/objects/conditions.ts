import type { Job } from 'course/kit';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
}

interface WithConditions {
  readonly status?: { readonly conditions?: readonly Condition[] };
}

/** Returns whether an object has this condition with the status `True`. */
export function isConditionTrue({ status }: WithConditions, type: string): boolean {
  return status?.conditions?.find((each) => each.type === type)?.status === 'True';
}

/** Returns a Job's `Complete` or `Failed` condition, once one of them is true. */
export function findFinishedCondition(job: Job | undefined): Condition | undefined {
  return job?.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  );
}
