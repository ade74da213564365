import type { CronJob, Job } from 'course/kit';
import { parseTime } from 'course/kit';
import { isConditionTrue } from '../../conditions.ts';
import { formatAge, formatHumanDuration } from '../age.ts';
import {
  ageColumn,
  type Column,
  countColumn,
  nameColumn,
  textColumn,
  wideColumns,
} from '../column.ts';
import { containerColumns, selectorColumn, templateColumns } from './template.ts';

export const jobColumns: readonly Column<Job>[] = [
  nameColumn,
  textColumn('Status', formatStatus),
  textColumn('Completions', formatCompletions),
  textColumn('Duration', formatJobDuration),
  ageColumn,
  ...templateColumns,
  selectorColumn(({ spec }) => spec?.selector),
];

export const cronJobColumns: readonly Column<CronJob>[] = [
  nameColumn,
  textColumn('Schedule', ({ spec }) => spec?.schedule),
  textColumn('Timezone', ({ spec }) => spec?.timeZone ?? '<none>'),
  // Declared as a boolean, although the cell is a string.
  { name: 'Suspend', type: 'boolean', cell: ({ spec }) => formatFlag(spec?.suspend) },
  countColumn('Active', ({ status }) => status?.active?.length),
  textColumn('Last Schedule', ({ status }, now) =>
    status?.lastScheduleTime ? formatAge(status.lastScheduleTime, now) : '<none>',
  ),
  ageColumn,
  ...wideColumns(...containerColumns<CronJob>(({ spec }) => spec?.jobTemplate.spec?.template.spec)),
  selectorColumn(({ spec }) => spec?.jobTemplate.spec?.selector),
];

function formatStatus(job: Job): string {
  if (isConditionTrue(job, 'Complete')) return 'Complete';
  if (isConditionTrue(job, 'Failed')) return 'Failed';
  if (job.metadata?.deletionTimestamp) return 'Terminating';
  return ['Suspended', 'FailureTarget'].find((type) => isConditionTrue(job, type)) ?? 'Running';
}

function formatCompletions({ spec, status }: Job): string {
  const succeeded = status?.succeeded ?? 0;
  if (spec?.completions !== undefined) return `${succeeded}/${spec.completions}`;
  const parallelism = spec?.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function formatJobDuration({ status }: Job, now: number): string {
  const { startTime, completionTime } = status ?? {};
  if (!startTime) return '';
  return formatHumanDuration(
    (completionTime ? parseTime(completionTime) : now) - parseTime(startTime),
  );
}

function formatFlag(flag: boolean | undefined): string {
  if (flag === undefined) return '<unset>';
  return flag ? 'True' : 'False';
}
