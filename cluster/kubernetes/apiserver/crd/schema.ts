import { findFieldType, findKindType } from '#apimachinery';

/** A CRD's schema for a value: the subset of OpenAPI v3 that Kubernetes allows. */
export interface Schema {
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: boolean;
  readonly exclusiveMaximum?: boolean;
  readonly multipleOf?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly uniqueItems?: boolean;
  readonly minProperties?: number;
  readonly maxProperties?: number;
  readonly pattern?: string;
  readonly format?: string;
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly description?: string;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly not?: Schema;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-validations'?: readonly Rule[];
}

/** A CEL validation rule. */
export interface Rule {
  readonly rule?: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}

/** Returns a field's schema, or undefined if the schema doesn't allow that field. */
export function findFieldSchema(schema: Schema, name: string): Schema | undefined {
  const { properties = {}, additionalProperties: additional } = schema;
  // An embedded resource also has these fields, and their values aren't validated.
  if (schema['x-kubernetes-embedded-resource'] && Object.hasOwn(embeddedResourceFields, name))
    return embeddedResourceFields[name];
  if (Object.hasOwn(properties, name)) return properties[name];
  if (additional) return additional === true ? anySchema : additional;
  return schema['x-kubernetes-preserve-unknown-fields'] ? anySchema : undefined;
}

/** Returns the schema of a list's items. If the list preserves unknown fields, so do its items. */
export function findItemSchema(list: Schema): Schema {
  const { items = {} } = list;
  return list['x-kubernetes-preserve-unknown-fields'] ? { ...anySchema, ...items } : items;
}

const anySchema: Schema = { 'x-kubernetes-preserve-unknown-fields': true };

const [metadata] = findKindType('v1', 'PartialObjectMetadata')!.fields.filter(
  ({ name }) => name === 'metadata',
);

const embeddedResourceFields: Readonly<Record<string, Schema>> = {
  apiVersion: anySchema,
  kind: anySchema,
  metadata: {
    properties: Object.fromEntries(
      findFieldType(metadata!)!.fields.map(({ name }) => [name, anySchema]),
    ),
  },
};
