import type { CronJob, Job } from 'course/kit';
import { parseTime } from 'course/kit';
import { tellAge, tellDuration } from '../age.ts';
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
  textColumn('Status', tellStatus),
  textColumn('Completions', tellCompletions),
  textColumn('Duration', tellTimeTaken),
  ageColumn,
  ...templateColumns,
  selectorColumn(({ spec }) => spec?.selector),
];

export const cronJobColumns: readonly Column<CronJob>[] = [
  nameColumn,
  textColumn('Schedule', ({ spec }) => spec?.schedule),
  textColumn('Timezone', ({ spec }) => spec?.timeZone ?? '<none>'),
  // Said to be true or false, and is a text.
  { name: 'Suspend', type: 'boolean', cell: ({ spec }) => tellFlag(spec?.suspend) },
  countColumn('Active', ({ status }) => status?.active?.length),
  textColumn('Last Schedule', ({ status }, now) =>
    status?.lastScheduleTime ? tellAge(status.lastScheduleTime, now) : '<none>',
  ),
  ageColumn,
  ...wideColumns(...containerColumns<CronJob>(({ spec }) => spec?.jobTemplate.spec?.template.spec)),
  selectorColumn(({ spec }) => spec?.jobTemplate.spec?.selector),
];

function tellStatus({ metadata, status }: Job): string {
  const holds = (type: string) =>
    status?.conditions?.find((each) => each.type === type)?.status === 'True';
  if (holds('Complete')) return 'Complete';
  if (holds('Failed')) return 'Failed';
  if (metadata?.deletionTimestamp) return 'Terminating';
  return ['Suspended', 'FailureTarget'].find(holds) ?? 'Running';
}

function tellCompletions({ spec, status }: Job): string {
  const done = status?.succeeded ?? 0;
  if (spec?.completions !== undefined) return `${done}/${spec.completions}`;
  const atOnce = spec?.parallelism ?? 0;
  return atOnce > 1 ? `${done}/1 of ${atOnce}` : `${done}/1`;
}

function tellTimeTaken({ status }: Job, now: number): string {
  const { startTime, completionTime } = status ?? {};
  if (!startTime) return '';
  return tellDuration((completionTime ? parseTime(completionTime) : now) - parseTime(startTime));
}

function tellFlag(flag: boolean | undefined): string {
  if (flag === undefined) return '<unset>';
  return flag ? 'True' : 'False';
}
