import type { Node } from 'course/kit';
import { ageColumn, type Column, nameColumn, textColumn, wideColumns } from '../column.ts';

const rolePrefix = 'node-role.kubernetes.io/';

export const nodeColumns: readonly Column<Node>[] = [
  nameColumn,
  textColumn('Status', formatStatus),
  textColumn('Roles', ({ metadata }) => listRoles(metadata?.labels).join(',') || '<none>'),
  ageColumn,
  textColumn('Version', ({ status }) => status?.nodeInfo?.kubeletVersion),
  ...wideColumns<Node>(
    textColumn('Internal-IP', (node) => findAddress(node, 'InternalIP')),
    textColumn('External-IP', (node) => findAddress(node, 'ExternalIP')),
    textColumn('OS-Image', ({ status }) => status?.nodeInfo?.osImage || '<unknown>'),
    textColumn('Kernel-Version', formatKernel),
    textColumn(
      'Container-Runtime',
      ({ status }) => status?.nodeInfo?.containerRuntimeVersion || '<unknown>',
    ),
  ),
];

function formatStatus({ spec, status }: Node): string {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  const state = ready === undefined ? 'Unknown' : ready === 'True' ? 'Ready' : 'NotReady';
  return spec?.unschedulable ? `${state},SchedulingDisabled` : state;
}

function listRoles(labels: Record<string, string> = {}): string[] {
  const roles = Object.entries(labels).map(([key, value]) => {
    if (key === 'kubernetes.io/role') return value;
    return key.startsWith(rolePrefix) ? key.slice(rolePrefix.length) : '';
  });
  return [...new Set(roles)].filter(Boolean).sort();
}

function findAddress({ status }: Node, type: string): string {
  return status?.addresses?.find((each) => each.type === type)?.address ?? '<none>';
}

function formatKernel({ status }: Node): string {
  const { kernelVersion, architecture } = status?.nodeInfo ?? {};
  return `${kernelVersion || '<unknown>'}${architecture ? ` (${architecture})` : ''}`;
}
