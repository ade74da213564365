import type { APIService } from 'course/kit';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';

export const apiServiceColumns: readonly Column<APIService>[] = [
  nameColumn,
  textColumn('Service', ({ spec }) => {
    const { service } = spec ?? {};
    return service ? `${service.namespace}/${service.name}` : 'Local';
  }),
  textColumn('Available', ({ status }) => {
    const available = status?.conditions?.find(({ type }) => type === 'Available');
    if (!available) return 'Unknown';
    return available.status === 'True' ? 'True' : `${available.status} (${available.reason})`;
  }),
  ageColumn,
];
