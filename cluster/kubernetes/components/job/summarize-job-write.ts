import type { Job } from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';
import { plural, t } from '../../../../text/messages.ts';
import { findFinishedCondition } from '../../objects/conditions.ts';

/** Summarizes a Job write that finishes the Job or counts more Pods as succeeded or failed. */
export function summarizeJobWrite({ before, after }: Write): WriteSummary | undefined {
  const old = before as Job | undefined;
  const job = after as Job | undefined;
  const subject = job?.metadata?.name ?? '';
  const label = 'status jobs';
  const finishedType = findFinishedCondition(job)?.type;
  if (finishedType && !findFinishedCondition(old))
    return {
      subject,
      label,
      one:
        finishedType === 'Complete'
          ? t('marks the Job {subject} as complete')
          : t('marks the Job {subject} as failed'),
    };
  for (const outcome of ['succeeded', 'failed'] as const) {
    const count = job?.status?.[outcome] ?? 0;
    if (count > (old?.status?.[outcome] ?? 0))
      return {
        subject,
        label,
        one:
          outcome === 'succeeded'
            ? plural(
                'counts {count} Pod of the Job {subject} as succeeded',
                'counts {count} Pods of the Job {subject} as succeeded',
                count,
              )
            : plural(
                'counts {count} Pod of the Job {subject} as failed',
                'counts {count} Pods of the Job {subject} as failed',
                count,
              ),
      };
  }
  return undefined;
}
