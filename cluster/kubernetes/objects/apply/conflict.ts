import { ApiError } from 'course/kit';
import { type FieldSet, formatPaths } from './fields/field-set.ts';
import { identifyWriter, type Owner } from './owners.ts';

/** Fields that an apply would change but another manager owns. */
export interface Conflict {
  readonly owner: Owner;
  readonly fields: FieldSet;
}

/**
 * Creates the 409 error for apply conflicts.
 * Upstream: apimachinery pkg/util/managedfields/internal/conflict.go.
 */
export function applyConflict(conflicts: readonly Conflict[]): ApiError {
  const byManager = conflicts
    .toSorted((a, b) => (identifyWriter(a.owner) < identifyWriter(b.owner) ? -1 : 1))
    .map(({ owner, fields }) => ({ manager: formatOwner(owner), paths: formatPaths(fields) }));
  const causes = byManager.flatMap(({ manager, paths }) =>
    paths.map((field) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${manager}`,
      field,
    })),
  );
  const lists = byManager.map(({ manager, paths }) =>
    [`conflicts with ${manager}:`, ...paths.map((path) => `- ${path}`)].join('\n'),
  );
  const [first] = causes;
  const message =
    causes.length === 1
      ? `Apply failed with 1 conflict: ${first!.message}: ${first!.field}`
      : `Apply failed with ${causes.length} conflicts: ${lists.join('\n')}`;
  return new ApiError({ code: 409, reason: 'Conflict', message, details: { causes } });
}

function formatOwner({ manager, operation, apiVersion, subresource }: Owner): string {
  const name = JSON.stringify(manager);
  const subresourceText = subresource ? ` with subresource ${JSON.stringify(subresource)}` : '';
  return `${name}${subresourceText}${operation === 'Update' ? ` using ${apiVersion}` : ''}`;
}
