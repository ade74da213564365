import type { ClusterRoleBinding, KubernetesObject, RoleBinding } from 'course/kit';
import { ageColumn, type Column, nameColumn, textColumn, wideColumns } from '../column.ts';

type Binding = RoleBinding | ClusterRoleBinding;

export const bindingColumns: readonly Column<Binding>[] = [
  nameColumn,
  textColumn('Role', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
  ageColumn,
  ...wideColumns<Binding>(
    textColumn('Users', (binding) => listSubjects(binding, 'User')),
    textColumn('Groups', (binding) => listSubjects(binding, 'Group')),
    textColumn('ServiceAccounts', (binding) => listSubjects(binding, 'ServiceAccount')),
  ),
];

/**
 * The fallback for kinds that have no columns of their own.
 * Upstream: apiserver pkg/registry/rest/table.go.
 */
export const defaultColumns: readonly Column<KubernetesObject>[] = [
  nameColumn,
  {
    name: 'Created At',
    type: 'date',
    cell: ({ metadata }) => metadata?.creationTimestamp ?? '0001-01-01T00:00:00Z',
  },
];

function listSubjects({ subjects = [] }: Binding, kind: string): string {
  return subjects
    .filter((subject) => subject.kind === kind)
    .map(({ namespace, name }) => (kind === 'ServiceAccount' ? `${namespace}/${name}` : name))
    .join(', ');
}
