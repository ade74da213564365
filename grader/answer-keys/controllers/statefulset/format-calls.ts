import type { Pod, StatefulSet, Stored } from 'course/kit';
import type { Plan } from '#exercise/controllers/statefulset';
import { revisions } from './objects.ts';

/**
 * Formats a `planPods` call for a failure message, showing only the inputs that matter. The status
 * is included when it's stale.
 */
export function formatPlanCall(
  { spec, status }: StatefulSet,
  pods: readonly Stored<Pod>[],
  newestRevision: string,
  plan?: Plan,
): string {
  const observedRevision = status?.updateRevision ?? newestRevision;
  return [
    `planPods(web, pods, "${newestRevision}", now)${plan ? ` -> ${formatValue(plan)}` : ''}`,
    `  web.spec: ${formatSpec(spec)}`,
    ...(observedRevision === newestRevision
      ? []
      : [`  web.status.updateRevision: "${observedRevision}"`]),
    `  pods: ${formatPods(pods, newestRevision)}`,
  ].join('\n');
}

/** Formats a spec, omitting the fields that are the same in every test. */
export function formatSpec(spec: StatefulSet['spec']): string {
  const {
    serviceName: _,
    selector: __,
    template: ___,
    volumeClaimTemplates: ____,
    ...relevant
  } = spec!;
  return formatValue(relevant);
}

/** Formats a list of Pods. If they're all in the same state, the state appears only once. */
function formatPods(pods: readonly Stored<Pod>[], newestRevision: string): string {
  const formatted = pods.map((pod) => formatPod(pod, newestRevision));
  const states = new Set(formatted.map((each) => each.slice(each.indexOf('(') + 1, -1)));
  if (pods.length < 3 || states.size > 1) return formatted.join(', ') || 'none';
  return `${pods.map(({ metadata }) => metadata.name).join(', ')} (all ${[...states][0]})`;
}

/** Formats a Pod, for example `web-1 (old, not ready)`. */
export function formatPod({ metadata, status }: Stored<Pod>, newestRevision: string): string {
  const revision = metadata.labels?.['controller-revision-hash'];
  const attributes = [
    ...(revision === newestRevision ? [] : [formatRevision(revision)]),
    ...(metadata.deletionTimestamp ? ['being deleted'] : []),
    formatStatus(status),
  ];
  return `${metadata.name} (${attributes.join(', ')})`;
}

/** Shortens the old revision to `old`, and shows any other by name. */
function formatRevision(revision: string | undefined): string {
  if (!revision) return 'without a revision';
  return revision === revisions.old ? 'old' : `revision ${revision}`;
}

function formatStatus(status: Pod['status']): string {
  const { phase = 'Pending', conditions = [] } = status ?? {};
  if (phase !== 'Running') return phase;
  return conditions.some(({ type, status: value }) => type === 'Ready' && value === 'True')
    ? 'ready'
    : 'not ready';
}

/** Formats plain data as the brief does: `{ create: [0, 1], delete: [] }`. */
function formatValue(value: object): string {
  return String(JSON.stringify(value, null, 1))
    .replace(/"(\w+)":/g, '$1:')
    .replace(/(?<=\[)\s+|\s+(?=\])/g, '')
    .replace(/\s+/g, ' ');
}
