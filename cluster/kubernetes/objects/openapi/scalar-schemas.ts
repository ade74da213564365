import { schemaRef } from './schema-names.ts';

const quantity = 'io.k8s.apimachinery.pkg.api.resource.Quantity';
const intOrString = 'io.k8s.apimachinery.pkg.util.intstr.IntOrString';

/** Scalars that get their own named schema, so that kubectl shows the type name. */
export const namedScalars = {
  [quantity]: {
    description:
      'A quantity, such as `500m` (one half), `2`, `1Gi` or `10M`. `Ki`, `Mi` and `Gi` are powers of 1024; `k`, `M` and `G` are powers of 1000.',
    oneOf: [{ type: 'string' }, { type: 'number' }],
  },
  [intOrString]: {
    description: 'A number, or a string such as `25%` or a port name.',
    format: 'int-or-string',
    oneOf: [{ type: 'integer' }, { type: 'string' }],
  },
} as const;

/** The OpenAPI schema of each scalar in the type table. */
export const scalarSchemas: Readonly<Record<string, object>> = {
  string: { type: 'string' },
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  double: { type: 'number', format: 'double' },
  bytes: { type: 'string', format: 'byte' },
  Time: { type: 'string', format: 'date-time' },
  MicroTime: { type: 'string', format: 'date-time' },
  Duration: { type: 'string' },
  Quantity: schemaRef(quantity),
  IntOrString: schemaRef(intOrString),
  ExtraValue: { type: 'array', items: { type: 'string' } },
  FieldsV1: { type: 'object' },
  RawExtension: { type: 'object' },
  // kubectl can't display an empty schema.
  JSON: { description: 'Any value.' },
};
