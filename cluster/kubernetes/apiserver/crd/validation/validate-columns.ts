import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import {
  duplicateIf,
  invalidIf,
  requiredIf,
  validateEach,
} from '../../defaults-and-validation/fields/validators.ts';
import type { CrdVersion } from '../crd.ts';
import { findFieldSchema, type Schema } from '../schema.ts';

const types = ['boolean', 'date', 'integer', 'number', 'string'];
const formats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

/**
 * Validates a CRD's additional printer columns.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go,
 * ValidateCustomResourceColumnDefinition.
 */
export function validateColumns(
  path: string,
  columns: CrdVersion['additionalPrinterColumns'] = [],
): FieldError[] {
  const typeMessage = `must be one of ${types}`;
  const formatMessage = `must be one of ${formats}`;
  const pathMessage = 'must be a simple json path starting with .';
  return validateEach(path, columns, (itemPath, { name, type, format, jsonPath }) => [
    ...requiredIf(!name, `${itemPath}.name`),
    ...requiredIf(!type, `${itemPath}.type`, typeMessage),
    ...invalidIf(type && !types.includes(type), `${itemPath}.type`, type, typeMessage),
    ...invalidIf(format && !formats.includes(format), `${itemPath}.format`, format, formatMessage),
    ...requiredIf(!jsonPath, `${itemPath}.JSONPath`),
    ...invalidIf(
      jsonPath && !jsonPath.startsWith('.'),
      `${itemPath}.JSONPath`,
      jsonPath,
      pathMessage,
    ),
  ]);
}

/**
 * Validates a CRD version's selectable fields.
 * Upstream: the same file, ValidateCustomResourceSelectableFields.
 */
export function validateSelectableFields(
  path: string,
  { selectableFields = [], schema }: CrdVersion,
): FieldError[] {
  const jsonPaths = selectableFields.map(({ jsonPath }) => jsonPath);
  return jsonPaths.flatMap((jsonPath, i) => {
    const itemPath = `${path}[${i}].jsonPath`;
    if (!jsonPath) return [requiredValue(itemPath)];
    const fieldSchema = jsonPath
      .split('.')
      .slice(1)
      .reduce<Schema | undefined>(findChildSchema, schema?.openAPIV3Schema);
    if (!fieldSchema)
      return [
        invalidValue(itemPath, jsonPath, 'is an invalid path: does not refer to a valid field'),
      ];
    if (!['string', 'boolean', 'integer'].includes(fieldSchema.type ?? ''))
      return [
        invalidValue(
          itemPath,
          jsonPath,
          'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
        ),
      ];
    return duplicateIf(jsonPaths.indexOf(jsonPath) < i, itemPath, jsonPath);
  });
}

function findChildSchema(schema: Schema | undefined, name: string): Schema | undefined {
  return schema && findFieldSchema(schema, name);
}
