import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  PodTemplate,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from 'course/kit';
import { formatLabels } from '../../format-selector.ts';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';
import { containerColumns, selectorColumn, templateColumns } from './template.ts';

const readyColumn = textColumn<Deployment | StatefulSet>(
  'Ready',
  ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`,
);

export const deploymentColumns: readonly Column<Deployment>[] = [
  nameColumn,
  readyColumn,
  // These two are declared as strings, although their cells are numbers.
  textColumn('Up-to-date', ({ status }) => status?.updatedReplicas ?? 0),
  textColumn('Available', ({ status }) => status?.availableReplicas ?? 0),
  ageColumn,
  ...templateColumns,
  selectorColumn(({ spec }) => spec?.selector, ''),
];

export const statefulSetColumns: readonly Column<StatefulSet>[] = [
  nameColumn,
  readyColumn,
  ageColumn,
  ...templateColumns,
];

const sizeColumns: readonly Column<ReplicaSet | ReplicationController>[] = [
  nameColumn,
  countColumn('Desired', ({ spec }) => spec?.replicas),
  countColumn('Current', ({ status }) => status?.replicas),
  countColumn('Ready', ({ status }) => status?.readyReplicas),
  ageColumn,
];

export const replicaSetColumns: readonly Column<ReplicaSet>[] = [
  ...sizeColumns,
  ...templateColumns,
  selectorColumn(({ spec }) => spec?.selector),
];

export const replicationControllerColumns: readonly Column<ReplicationController>[] = [
  ...sizeColumns,
  ...templateColumns,
  selectorColumn(({ spec }) => ({ matchLabels: spec?.selector })),
];

export const daemonSetColumns: readonly Column<DaemonSet>[] = [
  nameColumn,
  countColumn('Desired', ({ status }) => status?.desiredNumberScheduled),
  countColumn('Current', ({ status }) => status?.currentNumberScheduled),
  countColumn('Ready', ({ status }) => status?.numberReady),
  countColumn('Up-to-date', ({ status }) => status?.updatedNumberScheduled),
  countColumn('Available', ({ status }) => status?.numberAvailable),
  textColumn('Node Selector', ({ spec }) => formatLabels(spec?.template.spec?.nodeSelector)),
  ageColumn,
  ...templateColumns,
  selectorColumn(({ spec }) => spec?.selector),
];

export const podTemplateColumns: readonly Column<PodTemplate>[] = [
  nameColumn,
  ...containerColumns<PodTemplate>(({ template }) => template?.spec),
  textColumn('Pod Labels', ({ template }) => formatLabels(template?.metadata?.labels)),
];

export const controllerRevisionColumns: readonly Column<ControllerRevision>[] = [
  nameColumn,
  textColumn('Controller', formatController),
  textColumn('Revision', ({ revision }) => revision),
  ageColumn,
];

function formatController({ metadata }: ControllerRevision): string {
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller);
  if (!owner) return '<none>';
  const group = owner.apiVersion.includes('/') ? `.${owner.apiVersion.split('/')[0]}` : '';
  return `${owner.kind}${group}`.toLowerCase().concat(`/${owner.name}`);
}
