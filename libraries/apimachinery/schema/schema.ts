import { apiResources, type ResourceName } from 'course/kit';
import { type ApiField, type ApiType, scalars } from './api-type.ts';
import { getTypeTable } from './type-table.ts';

/** Returns the type of a resource's objects: `v1.Pod` for `pods`. */
export function findResourceType(resource: ResourceName): ApiType {
  const { apiVersion, kind } = apiResources[resource];
  return getTypeTable().get(`${apiVersion}.${kind}`)!;
}

/** Returns the type for an `apiVersion` and `kind`, or undefined for a custom resource. */
export function findKindType(apiVersion: string, kind: string): ApiType | undefined {
  // Status, DeleteOptions and similar kinds exist in every group version.
  const type = getTypeTable().get(`${apiVersion}.${kind}`) ?? getTypeTable().get(`meta/v1.${kind}`);
  return type?.fields[0]?.name === 'apiVersion' ? type : undefined;
}

/** Returns the type of a field's value or elements, or undefined for a scalar. */
export function findFieldType(field: ApiField): ApiType | undefined {
  return getTypeTable().get(field.type);
}

/** Finds a field by its JSON name, including the fields of inlined types. */
export function findField(type: ApiType, name: string): ApiField | undefined {
  return listFields(type).get(name);
}

/** Finds a field by its protobuf number. In protobuf, an inlined type is a separate message. */
export function findFieldByNumber(type: ApiType, number: number): ApiField | undefined {
  return type.fields.find((field) => field.number === number);
}

/** Returns a field's protobuf wire type: 0 for a varint, 2 for length-delimited. */
export function findWireType({ type, shape }: ApiField): 0 | 2 {
  const isScalar = shape !== 'map' && Object.hasOwn(scalars, type);
  return isScalar ? scalars[type as keyof typeof scalars] : 2;
}

const fieldCache = new Map<ApiType, ReadonlyMap<string, ApiField>>();

/** Returns a type's JSON fields by name, with inlined types flattened. */
export function listFields(type: ApiType): ReadonlyMap<string, ApiField> {
  const cached = fieldCache.get(type);
  if (cached) return cached;
  const fields = type.fields.flatMap((field) =>
    field.name === '' ? [...listFields(findFieldType(field)!).values()] : [field],
  );
  const byName = new Map(fields.map((field) => [field.name, field]));
  fieldCache.set(type, byName);
  return byName;
}
