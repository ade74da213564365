import type {
  ComponentStatus,
  ConfigMap,
  Event,
  KubernetesObject,
  Lease,
  Namespace,
  PriorityClass,
  ResourceQuota,
  RuntimeClass,
  Secret,
  ServiceAccount,
} from 'course/kit';
import { formatAge } from '../age.ts';
import {
  ageColumn,
  type Column,
  countColumn,
  flagColumn,
  nameColumn,
  textColumn,
} from '../column.ts';

export const nameAndAge: readonly Column[] = [nameColumn, ageColumn];

export const namespaceColumns: readonly Column<Namespace>[] = [
  nameColumn,
  textColumn('Status', ({ status }) => status?.phase),
  ageColumn,
];

export const configMapColumns: readonly Column<ConfigMap>[] = [
  nameColumn,
  textColumn('Data', ({ data, binaryData }) => countEntries(data) + countEntries(binaryData)),
  ageColumn,
];

export const secretColumns: readonly Column<Secret>[] = [
  nameColumn,
  textColumn('Type', ({ type }) => type),
  textColumn('Data', ({ data }) => countEntries(data)),
  ageColumn,
];

export const serviceAccountColumns: readonly Column<ServiceAccount>[] = [
  nameColumn,
  textColumn('Secrets', ({ secrets = [] }) => secrets.length),
  ageColumn,
];

export const leaseColumns: readonly Column<Lease>[] = [
  nameColumn,
  textColumn('Holder', ({ spec }) => spec?.holderIdentity),
  ageColumn,
];

export const priorityClassColumns: readonly Column<PriorityClass>[] = [
  nameColumn,
  countColumn('Value', ({ value }) => value),
  flagColumn('Global-Default', ({ globalDefault }) => globalDefault),
  ageColumn,
  textColumn('PreemptionPolicy', ({ preemptionPolicy }) => preemptionPolicy),
];

export const runtimeClassColumns: readonly Column<RuntimeClass>[] = [
  nameColumn,
  textColumn('Handler', ({ handler }) => handler),
  ageColumn,
];

export const componentStatusColumns: readonly Column<ComponentStatus>[] = [
  nameColumn,
  textColumn('Status', (component) =>
    component.conditions?.[0]?.status === 'True' ? 'Healthy' : 'Unhealthy',
  ),
  textColumn('Message', (component) => component.conditions?.[0]?.message),
  textColumn('Error', (component) => component.conditions?.[0]?.error),
];

/** A mutating or validating webhook configuration. */
interface WebhookConfiguration extends KubernetesObject {
  readonly webhooks?: readonly unknown[];
}

export const webhookColumns: readonly Column<WebhookConfiguration>[] = [
  nameColumn,
  countColumn('Webhooks', ({ webhooks = [] }) => webhooks.length),
  ageColumn,
];

export const quotaColumns: readonly Column<ResourceQuota>[] = [
  nameColumn,
  textColumn('Request', (quota) => formatQuotaUsage(quota, false)),
  textColumn('Limit', (quota) => formatQuotaUsage(quota, true)),
  ageColumn,
];

export const eventColumns: readonly Column<Event>[] = [
  textColumn('Last Seen', formatLastSeen),
  textColumn('Type', ({ type }) => type),
  textColumn('Reason', ({ reason }) => reason),
  textColumn('Object', ({ involvedObject: { kind = '', name } }) =>
    name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase(),
  ),
  { ...textColumn('Subobject', ({ involvedObject }) => involvedObject.fieldPath), priority: 1 },
  { ...textColumn('Source', formatSource), priority: 1 },
  textColumn('Message', ({ message }) => message?.trim()),
  { ...textColumn('First Seen', formatFirstSeen), priority: 1 },
  { ...textColumn('Count', ({ series, count }) => series?.count ?? (count || 1)), priority: 1 },
  { ...nameColumn, priority: 1 },
];

function countEntries(map: object = {}): number {
  return Object.keys(map).length;
}

function formatQuotaUsage({ status }: ResourceQuota, limits: boolean): string {
  return Object.entries(status?.hard ?? {})
    .filter(([name]) => name.startsWith('limits.') === limits)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, hard]) => `${name}: ${status?.used?.[name] ?? 0}/${hard}`)
    .join(', ');
}

function formatFirstSeen({ firstTimestamp, eventTime }: Event, now: number): string {
  return formatAge(firstTimestamp || eventTime, now);
}

function formatLastSeen(event: Event, now: number): string {
  if (event.series) return formatAge(event.series.lastObservedTime, now);
  return event.lastTimestamp ? formatAge(event.lastTimestamp, now) : formatFirstSeen(event, now);
}

function formatSource({ source, reportingComponent, reportingInstance }: Event): string {
  const host = source?.host || reportingInstance;
  return `${source?.component || reportingComponent || ''}${host ? `, ${host}` : ''}`;
}
