import type { Pod } from 'course/kit';
import { isConditionTrue } from '../../conditions.ts';
import { formatAge } from '../age.ts';
import { ageColumn, type Column, nameColumn, textColumn, wideColumns } from '../column.ts';
import { summarizePod } from './pod-status.ts';

export const podColumns: readonly Column<Pod>[] = [
  nameColumn,
  textColumn('Ready', (pod) => {
    const { ready, containers } = summarizePod(pod);
    return `${ready}/${containers}`;
  }),
  textColumn('Status', (pod) => summarizePod(pod).reason),
  textColumn('Restarts', formatRestarts),
  ageColumn,
  ...wideColumns<Pod>(
    textColumn('IP', ({ status }) => status?.podIPs?.[0]?.ip || status?.podIP || '<none>'),
    textColumn('Node', ({ spec }) => spec?.nodeName || '<none>'),
    textColumn('Nominated Node', ({ status }) => status?.nominatedNodeName || '<none>'),
    textColumn('Readiness Gates', formatReadinessGates),
  ),
];

function formatRestarts(pod: Pod, now: number): string {
  const { restarts, restartedAt } = summarizePod(pod);
  return restarts > 0 && restartedAt
    ? `${restarts} (${formatAge(restartedAt, now)} ago)`
    : String(restarts);
}

function formatReadinessGates(pod: Pod): string {
  const gates = pod.spec?.readinessGates ?? [];
  const satisfied = gates.filter(({ conditionType }) => isConditionTrue(pod, conditionType));
  return gates.length === 0 ? '<none>' : `${satisfied.length}/${gates.length}`;
}
