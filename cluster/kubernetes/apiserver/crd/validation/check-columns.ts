import type { FieldError } from 'course/kit';
import { duplicateValue, invalidValue, requiredValue } from '#apimachinery';
import type { CrdVersion } from '../crd.ts';
import { findFieldSchema, type Schema } from '../schema.ts';

const types = ['boolean', 'date', 'integer', 'number', 'string'];
const formats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

/** Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go, ValidateCustomResourceColumnDefinition. */
export function checkColumns(
  field: string,
  columns: CrdVersion['additionalPrinterColumns'] = [],
): FieldError[] {
  return columns.flatMap(({ name, type, format, jsonPath }, i) => {
    const at = `${field}[${i}]`;
    const [oneType, oneFormat] = [`must be one of ${types}`, `must be one of ${formats}`];
    return [
      !name && requiredValue(`${at}.name`),
      type
        ? !types.includes(type) && invalidValue(`${at}.type`, type, oneType)
        : requiredValue(`${at}.type`, oneType),
      format && !formats.includes(format) && invalidValue(`${at}.format`, format, oneFormat),
      jsonPath
        ? !jsonPath.startsWith('.') &&
          invalidValue(`${at}.JSONPath`, jsonPath, 'must be a simple json path starting with .')
        : requiredValue(`${at}.JSONPath`),
    ].filter((each) => typeof each === 'object');
  });
}

/** Upstream: the same file, ValidateCustomResourceSelectableFields. */
export function checkSelectableFields(
  field: string,
  { selectableFields = [], schema }: CrdVersion,
): FieldError[] {
  const paths = selectableFields.map(({ jsonPath }) => jsonPath);
  return paths.flatMap((path, i) => {
    const at = `${field}[${i}].jsonPath`;
    if (!path) return [requiredValue(at)];
    const found = path
      .split('.')
      .slice(1)
      .reduce<Schema | undefined>(findInner, schema?.openAPIV3Schema);
    if (!found)
      return [invalidValue(at, path, 'is an invalid path: does not refer to a valid field')];
    if (!['string', 'boolean', 'integer'].includes(found.type ?? ''))
      return [
        invalidValue(
          at,
          path,
          'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
        ),
      ];
    return paths.indexOf(path) < i ? [duplicateValue(at, path)] : [];
  });
}

function findInner(schema: Schema | undefined, name: string): Schema | undefined {
  return schema && findFieldSchema(schema, name);
}
