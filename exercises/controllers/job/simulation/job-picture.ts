import type { Job, Pod } from 'course/kit';
import { banner, type Cell, type Drawing, showPanels, span, type Tone, t } from '#simulation';

/** The state that the picture shows. */
export interface JobSnapshot {
  readonly job: Job;
  readonly pods: readonly Pod[];
  readonly nameOf: (uid: string) => string;
}

/** The name of the Job's card. */
export const jobCard = 'Job sum';

const podRows = 9;

/** Draws the Job's counters, its lists of uncounted Pods, and the Pods themselves. */
export function drawJob({ job, pods, nameOf }: JobSnapshot): Drawing {
  const { spec, status = {} } = job;
  const settings = (['completions', 'parallelism', 'backoffLimit'] as const).map(
    (field) => `${field} ${spec![field]}`,
  );
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
  const counters = [
    [
      span(t('job::counted'), 'dim'),
      span(`succeeded ${status.succeeded ?? 0}`, 'good'),
      span(`failed ${status.failed ?? 0}`, 'bad'),
    ],
    [
      span(t('job::listed'), 'dim'),
      ...[succeeded, failed].map((uids) => uids.map(nameOf).join(' ') || '-'),
    ],
  ];
  const condition = status.conditions?.findLast((each) => each.status === 'True');
  if (condition) counters.push([span(`${condition.type}: ${condition.reason}`, 'warn')]);
  const header = ['Pod', t('job::phase'), t('job::finalizer')];
  const rows = pods.slice(-podRows).map(buildPodRow);
  if (pods.length > podRows)
    rows.push([span(t('job::and {count} older', { count: pods.length - podRows }), 'dim')]);
  return showPanels([
    banner(jobCard, ...settings),
    { kind: 'table', widths: [4, 6, 5], columns: [0, 9, 33], capacity: 3, rows: counters },
    { kind: 'table', widths: [4, 4, 2, 5], columns: [0, 13, 25, 33], header, rows },
  ]);
}

const tones: Readonly<Record<string, Tone>> = {
  Succeeded: 'good',
  Failed: 'bad',
  Running: 'accent',
};

function buildPodRow({ metadata, status }: Pod): Cell[] {
  const phase = status?.phase ?? 'Pending';
  return [
    metadata?.name ?? '',
    span(phase, tones[phase] ?? 'dim'),
    metadata?.finalizers?.length ? t('finalizer::yes') : t('finalizer::no'),
    span(metadata?.deletionTimestamp ? t('object::being deleted') : '', 'warn'),
  ];
}
