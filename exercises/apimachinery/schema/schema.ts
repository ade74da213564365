import { apiResources, type ResourceName } from 'course/kit';
import { type ApiField, type ApiType, scalars } from './api-type.ts';
import { typeTable } from './type-table.ts';

/** The type of a resource's objects: `v1.Pod` for `pods`. */
export function findResourceType(resource: ResourceName): ApiType {
  const { apiVersion, kind } = apiResources[resource];
  return typeTable().get(`${apiVersion}.${kind}`)!;
}

/** The type of an object by its `apiVersion` and `kind`; undefined for a custom resource. */
export function findKindType(apiVersion: string, kind: string): ApiType | undefined {
  // Every group version has Status, DeleteOptions and the like.
  const type = typeTable().get(`${apiVersion}.${kind}`) ?? typeTable().get(`meta/v1.${kind}`);
  return type?.fields[0]?.name === 'apiVersion' ? type : undefined;
}

/** The type of a field's value, or of each entry; undefined for a scalar. */
export function findFieldType(field: ApiField): ApiType | undefined {
  return typeTable().get(field.type);
}

/** A type's field by its name in JSON, inlined ones too; undefined when there is none. */
export function findField(type: ApiType, name: string): ApiField | undefined {
  return listFields(type).get(name);
}

/** A type's field by its number in protobuf. An inlined one is a message of its own there. */
export function findFieldByNumber(type: ApiType, number: number): ApiField | undefined {
  return type.fields.find((field) => field.number === number);
}

/** How protobuf begins the values of a field: 0 a number of variable length, 2 a length and so many bytes. */
export function findWireType({ type, shape }: ApiField): 0 | 2 {
  const isScalar = shape !== 'map' && Object.hasOwn(scalars, type);
  return isScalar ? scalars[type as keyof typeof scalars] : 2;
}

const known = new Map<ApiType, ReadonlyMap<string, ApiField>>();

/** The fields that a type has in JSON, by their names. */
export function listFields(type: ApiType): ReadonlyMap<string, ApiField> {
  const before = known.get(type);
  if (before) return before;
  const fields = type.fields.flatMap((field) =>
    field.name === '' ? [...listFields(findFieldType(field)!).values()] : [field],
  );
  const byName = new Map(fields.map((field) => [field.name, field]));
  known.set(type, byName);
  return byName;
}
