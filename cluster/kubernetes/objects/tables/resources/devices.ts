import type { ResourceClaimObject, ResourceSlice } from 'course/kit';
import { ageColumn, type Column, nameColumn, textColumn } from '../column.ts';

export const resourceClaimColumns: readonly Column<ResourceClaimObject>[] = [
  nameColumn,
  textColumn('State', formatState),
  ageColumn,
];

export const resourceSliceColumns: readonly Column<ResourceSlice>[] = [
  nameColumn,
  textColumn('Node', ({ spec }) => spec.nodeName),
  textColumn('Driver', ({ spec }) => spec.driver),
  textColumn('Pool', ({ spec }) => spec.pool.name),
  ageColumn,
];

function formatState({ metadata, status }: ResourceClaimObject): string {
  const states = [
    metadata?.deletionTimestamp && 'deleted',
    status?.allocation && 'allocated',
    status?.reservedFor?.length && 'reserved',
  ];
  return states.filter(Boolean).join(',') || 'pending';
}
