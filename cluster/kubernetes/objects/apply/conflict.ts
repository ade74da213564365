import { ApiError } from 'course/kit';
import { type FieldSet, tellPath } from './fields/field-set.ts';
import type { Owner } from './owners.ts';

/** Fields that somebody else owns, and that would change. */
export interface Conflict {
  readonly owner: Owner;
  readonly fields: FieldSet;
}

/** 409: others own what is applied. Upstream: apimachinery pkg/util/managedfields/internal/conflict.go. */
export function applyConflict(conflicts: readonly Conflict[]): ApiError {
  const found = conflicts
    .map(({ owner, fields }) => ({
      manager: tellOwner(owner),
      paths: [...fields].sort().map(tellPath),
    }))
    .sort((a, b) => (a.manager < b.manager ? -1 : 1));
  const causes = found.flatMap(({ manager, paths }) =>
    paths.map((field) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${manager}`,
      field,
    })),
  );
  const lists = found.map(({ manager, paths }) =>
    [`conflicts with ${manager}:`, ...paths.map((path) => `- ${path}`)].join('\n'),
  );
  const [first] = causes;
  const message =
    causes.length === 1
      ? `Apply failed with 1 conflict: ${first!.message}: ${first!.field}`
      : `Apply failed with ${causes.length} conflicts: ${lists.join('\n')}`;
  return new ApiError({ code: 409, reason: 'Conflict', message, details: { causes } });
}

function tellOwner({ manager, operation, apiVersion, subresource }: Owner): string {
  const name = JSON.stringify(manager);
  const place = subresource ? ` with subresource ${JSON.stringify(subresource)}` : '';
  return `${name}${place}${operation === 'Update' ? ` using ${apiVersion}` : ''}`;
}
