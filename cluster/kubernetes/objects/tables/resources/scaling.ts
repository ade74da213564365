import type {
  HorizontalPodAutoscaler,
  KubernetesObject,
  MetricSpec,
  MetricStatus,
  PodDisruptionBudget,
} from 'course/kit';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';
import { formatTruncatedList } from './format-truncated-list.ts';

export const autoscalerColumns: readonly Column<HorizontalPodAutoscaler>[] = [
  nameColumn,
  textColumn(
    'Reference',
    ({ spec }) => `${spec?.scaleTargetRef.kind}/${spec?.scaleTargetRef.name}`,
  ),
  textColumn('Targets', ({ spec, status }) => {
    const targets = spec?.metrics?.map((metric, i) =>
      formatMetric(metric, status?.currentMetrics?.[i]),
    );
    return formatTruncatedList(targets ?? [], 2, ', ') || '<none>';
  }),
  textColumn('MinPods', ({ spec }) => String(spec?.minReplicas ?? '<unset>')),
  textColumn('MaxPods', ({ spec }) => spec?.maxReplicas),
  textColumn('Replicas', ({ status }) => status?.currentReplicas ?? 0),
  ageColumn,
];

interface Scale extends KubernetesObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number };
}

/** The columns of `kubectl get deployment web --subresource=scale`. */
export const scaleColumns: readonly Column<Scale>[] = [
  nameColumn,
  countColumn('Desired', ({ spec }) => spec?.replicas),
  countColumn('Available', ({ status }) => status?.replicas),
  ageColumn,
];

export const disruptionBudgetColumns: readonly Column<PodDisruptionBudget>[] = [
  nameColumn,
  textColumn('Min Available', ({ spec }) => String(spec?.minAvailable ?? 'N/A')),
  textColumn('Max Unavailable', ({ spec }) => String(spec?.maxUnavailable ?? 'N/A')),
  countColumn('Allowed Disruptions', ({ status }) => status?.disruptionsAllowed),
  ageColumn,
];

/** The field that holds each metric type, in both the spec and the status. */
const metricFields = {
  Resource: 'resource',
  ContainerResource: 'containerResource',
  Pods: 'pods',
  Object: 'object',
  External: 'external',
} as const;

/**
 * Formats a metric's current and target values, as in `cpu: 40%/80%`.
 * Upstream: printers.go, formatHPAMetrics.
 */
function formatMetric(spec: MetricSpec, status?: MetricStatus): string {
  const field = metricFields[spec.type as keyof typeof metricFields];
  if (!field) return '<unknown type>';
  const { target } = spec[field]!;
  const current = status?.[field]?.current;
  if (field === 'resource' || field === 'containerResource') {
    const name = spec[field]!.name;
    if (target.averageValue)
      return `${name}: ${current?.averageValue ?? '<unknown>'}/${target.averageValue}`;
    return `${name}: ${percent(current?.averageUtilization, '<unknown>')}/${percent(target.averageUtilization, '<auto>')}`;
  }
  const average = `${current?.averageValue ?? '<unknown>'}/${target.averageValue}`;
  if (field === 'pods') return average;
  return target.averageValue
    ? `${average} (avg)`
    : `${current?.value ?? '<unknown>'}/${target.value}`;
}

function percent(value: number | undefined, fallback: string): string {
  return value === undefined ? fallback : `${value}%`;
}
