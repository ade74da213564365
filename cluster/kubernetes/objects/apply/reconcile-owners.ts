import { isObject, type Unstructured } from 'course/kit';
import type { FieldManager } from './field-manager.ts';
import { splitValue } from './fields/children.ts';
import {
  createNode,
  type FieldSet,
  isEmpty,
  isMember,
  listElements,
  noFields,
} from './fields/field-set.ts';
import { listFields } from './fields/list-fields.ts';
import { findChildSchema, findDeclaredField, type MergeSchema } from './fields/merge-schema.ts';
import type { Owner } from './owners.ts';

/** What one owner owns at and below some path. Undefined for nothing. */
type Share = FieldSet | undefined;

interface Reconciled {
  /** In the order of the owners. */
  readonly shares: readonly Share[];
  readonly schema: MergeSchema;
}

/**
 * Adapts a custom resource's owners to its schema, if they were recorded with another one, or by a
 * release that ignored it:
 *
 * - The owners of a list that is no longer atomic own all of its items.
 * - The owner of part of a value that is now atomic owns all of it. As long as a map has several
 *   such owners, though, the returned schema keeps it granular, so that none loses its entries.
 * - An applier owns the map entries whose contents it owns.
 *
 * Upstream: structured-merge-diff typed/reconcile_schema.go, which only has the second rule.
 */
export function reconcileOwners(
  owners: readonly Owner[],
  live: Unstructured,
  { schema, hasMutableSchema }: FieldManager,
): { readonly owners: readonly Owner[]; readonly schema: MergeSchema } {
  if (!hasMutableSchema) return { owners, schema };
  const roots = owners.map(({ fields }) => fields);
  const reconciled = reconcileChildren(owners, roots, live, schema);
  return {
    owners: owners.map((owner, i) => ({ ...owner, fields: reconciled.shares[i]! })),
    schema: reconciled.schema,
  };
}

function reconcile(
  owners: readonly Owner[],
  shares: readonly Share[],
  value: unknown,
  schema: MergeSchema,
): Reconciled {
  const partialOwners = shares.filter((share) => share && !isEmpty(share)).length;
  if (partialOwners === 0) {
    if (schema.type !== 'list' || schema.isAtomic) return { shares, schema };
    const items = listFields(value, schema);
    if (isEmpty(items)) return { shares, schema };
    const expand = (i: number) => createNode(owners[i]!.operation === 'Update', items);
    return { shares: shares.map((share, i) => share && expand(i)), schema };
  }
  if (!schema.isAtomic) return reconcileChildren(owners, shares, value, schema);
  if (partialOwners > 1 && isObject(value))
    return reconcileChildren(owners, shares, value, { ...schema, isAtomic: false });
  return { shares: shares.map((share) => share && noFields), schema };
}

function reconcileChildren(
  owners: readonly Owner[],
  shares: readonly Share[],
  value: unknown,
  schema: MergeSchema,
): Reconciled {
  const result = { shares: [...shares], schema };
  if (schema.type === 'list' && !hasNestedCollections(schema.element!)) return result;
  const items = schema.type === 'list' ? splitValue(value, schema) : undefined;
  for (const element of new Set(shares.flatMap((share) => listElements(share ?? noFields)))) {
    const childSchema = findChildSchema(schema, element);
    // The schema of an object's own metadata never changes.
    const isMetadata =
      element === 'f:metadata' && shares.every((share, i) => share === owners[i]!.fields);
    if (isMetadata || scalarTypes.has(childSchema.type)) continue;
    const childValue = isObject(value) ? value[element.slice(2)] : items?.get(element)?.value;
    const before = shares.map((share) => share?.[element]);
    const child = reconcile(owners, before, childValue, childSchema);
    const isEntry = !items && !findDeclaredField(schema, element);
    for (const [i, share] of child.shares.entries()) {
      const ownsEntry = share && isEntry && owners[i]!.operation === 'Apply' && !isMember(share);
      const node = ownsEntry ? createNode(true, share) : share;
      if (node === before[i]) continue;
      // Copy each node only once, because a map can have thousands of entries.
      if (result.shares[i] === shares[i]) result.shares[i] = { ...shares[i] };
      Object.assign(result.shares[i]!, { [element]: node });
    }
    if (child.schema !== childSchema)
      result.schema = replaceChild(result.schema, element, child.schema);
  }
  return result;
}

const scalarTypes: ReadonlySet<MergeSchema['type']> = new Set([
  'string',
  'numeric',
  'boolean',
  'scalar',
]);

/** Returns false for the items of most lists, which have nothing to adapt. */
function hasNestedCollections({ type, isAtomic, fields, element }: MergeSchema): boolean {
  if (type !== 'map') return false;
  if (isAtomic || element) return true;
  return fields!.values().some((field) => !scalarTypes.has(field.type));
}

function replaceChild(schema: MergeSchema, element: string, child: MergeSchema): MergeSchema {
  if (!findDeclaredField(schema, element)) return { ...schema, element: child };
  return { ...schema, fields: new Map(schema.fields).set(element.slice(2), child) };
}
