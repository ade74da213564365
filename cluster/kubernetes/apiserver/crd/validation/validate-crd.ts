import { deepEqual, type FieldError, type Unstructured } from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue, validateString } from '#apimachinery';
import { isConditionTrue } from '../../../objects/conditions.ts';
import { kindName } from '../../defaults-and-validation/fields/kind-name.ts';
import { validateObjectMeta } from '../../defaults-and-validation/fields/metadata.ts';
import { findNewErrors } from '../../defaults-and-validation/fields/new-errors.ts';
import { dns1035Label, dnsSubdomain } from '../../defaults-and-validation/fields/text-formats.ts';
import {
  invalidIf,
  requiredIf,
  validateRequiredEnum,
  validateRequiredString,
} from '../../defaults-and-validation/fields/validators.ts';
import type { Crd, CrdNames, CrdVersion, StoredCrd } from '../crd.ts';
import { asResource, type RuleContext } from '../rules/compile-rule.ts';
import { validateRuleCosts } from '../rules/validate-rule-costs.ts';
import { validateRules } from '../rules/validate-rules.ts';
import { validateScalePaths } from '../scale-paths.ts';
import type { Schema } from '../schema.ts';
import { validateApiApproval } from './validate-api-approval.ts';
import { validateColumns, validateSelectableFields } from './validate-columns.ts';
import { validateConversion } from './validate-conversion.ts';
import { validateStructuralSchema } from './validate-structural-schema.ts';

/**
 * Validates a CustomResourceDefinition. `old` is the stored CRD on an update.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go.
 */
export function validateCrd(
  object: Unstructured,
  old: StoredCrd | undefined,
  context: RuleContext,
): FieldError[] {
  return [
    ...validateObjectMeta(object, dnsSubdomain, !old),
    ...(old ? [] : validateName(object as Crd)),
    ...findNewErrors((each: Crd) => validateSpec(each, context), object as Crd, old),
    ...(old ? validateCrdUpdate(object as Crd, old) : []),
  ];
}

function validateName({ metadata, spec }: Partial<Crd>): FieldError[] {
  const name = metadata?.name;
  if (!name || name === `${spec?.names?.plural}.${spec?.group ?? ''}`) return [];
  return [invalidValue('metadata.name', name, 'must be spec.names.plural+"."+spec.group')];
}

function validateSpec({ metadata, spec, status }: Crd, context: RuleContext): FieldError[] {
  const { group = '', scope, names, versions = [], conversion }: Partial<Crd['spec']> = spec ?? {};
  return [
    ...validateApiApproval(group, metadata?.annotations),
    ...validateGroup(group),
    ...validateRequiredEnum('spec.scope', scope, ['Cluster', 'Namespaced']),
    ...validateVersions(versions, context),
    ...validateNames(names ?? {}),
    ...validateConversion(conversion),
    ...validateStoredVersions(status?.storedVersions ?? [], versions),
  ];
}

function validateGroup(group: string): FieldError[] {
  if (group === '') return [requiredValue('spec.group')];
  const errors = validateString('spec.group', group, dnsSubdomain);
  if (errors.length > 0 || group.includes('.')) return errors;
  return [invalidValue('spec.group', group, 'should be a domain with at least one dot')];
}

function validateVersions(versions: readonly CrdVersion[], context: RuleContext): FieldError[] {
  const path = 'spec.versions';
  const names = new Set(versions.map(({ name }) => name));
  const storageVersions = versions.filter(({ storage }) => storage);
  return [
    ...versions.flatMap(validateVersion),
    ...validatePerVersionField(versions, 'schema', (fieldPath, { schema }) =>
      schema?.openAPIV3Schema
        ? validateRootSchema(`${fieldPath}.openAPIV3Schema`, schema.openAPIV3Schema, context)
        : [],
    ),
    ...validatePerVersionField(versions, 'subresources', (fieldPath, { subresources }) =>
      subresources?.scale ? validateScalePaths(`${fieldPath}.scale`, subresources.scale) : [],
    ),
    ...validatePerVersionField(versions, 'additionalPrinterColumns', (fieldPath, each) =>
      validateColumns(fieldPath, each.additionalPrinterColumns),
    ),
    ...validatePerVersionField(versions, 'selectableFields', validateSelectableFields),
    ...invalidIf(
      names.size !== versions.length,
      path,
      undefined,
      'must contain unique version names',
    ),
    ...invalidIf(
      storageVersions.length !== 1,
      path,
      undefined,
      'must have exactly one version marked as storage version',
    ),
  ];
}

function validateVersion(version: Partial<CrdVersion>, index: number): FieldError[] {
  const { name = '', schema, deprecationWarning } = version;
  const path = `spec.versions[${index}]`;
  return [
    ...requiredIf(!schema?.openAPIV3Schema, `${path}.schema.openAPIV3Schema`),
    ...validateString(`${path}.name`, name, dns1035Label),
    ...listWarningErrors(version).map((detail) =>
      invalidValue(`${path}.deprecationWarning`, deprecationWarning, detail),
    ),
  ];
}

const maxWarningBytes = 256;

function listWarningErrors({
  deprecated,
  deprecationWarning: text,
}: Partial<CrdVersion>): string[] {
  if (text === undefined) return [];
  if (!deprecated) return ['can only be set for deprecated versions'];
  if (text === '') return ['must not be an empty string'];
  const countBytes = (part: string) => new TextEncoder().encode(part).length;
  const unprintable = text.search(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u);
  return [
    ...(countBytes(text) > maxWarningBytes
      ? [`must be <= ${maxWarningBytes} characters long`]
      : []),
    ...(unprintable < 0
      ? []
      : [
          `must only contain printable UTF-8 characters; non-printable character found at index ${countBytes(text.slice(0, unprintable))}`,
        ]),
  ];
}

/**
 * Validates a per-version field. If it's identical in all versions, upstream reports errors once,
 * under a top-level path.
 */
function validatePerVersionField(
  versions: readonly CrdVersion[],
  name: keyof CrdVersion,
  validate: (path: string, version: CrdVersion) => FieldError[],
): FieldError[] {
  const [first] = versions;
  if (first && versions.every((each) => deepEqual(each[name], first[name])))
    return validate(name === 'schema' ? 'spec.validation' : `spec.${name}`, first);
  return versions.flatMap((each, i) => validate(`spec.versions[${i}].${name}`, each));
}

function validateRootSchema(path: string, schema: Schema, context: RuleContext): FieldError[] {
  const errors = validateStructuralSchema(path, schema);
  if (errors.length > 0) return errors;
  const root = asResource(schema);
  return [
    ...validateRules({ field: path, schema: root }, context),
    ...validateRuleCosts(path, root, context.compiler),
  ];
}

function validateNames(names: Partial<CrdNames>): FieldError[] {
  const { kind, listKind, shortNames = [], categories = [] } = names;
  const required = ['plural', 'singular', 'kind', 'listKind'] as const;
  // Our first release accepted a string in place of a list.
  const validateList = (listName: string, values: string | readonly string[]) =>
    [values]
      .flat()
      .flatMap((value, i) => validateString(`spec.names.${listName}[${i}]`, value, dns1035Label));
  return [
    ...required.flatMap((name) => {
      const path = `spec.names.${name}`;
      const value = names[name];
      return validateRequiredString(path, value, /kind/i.test(name) ? kindName : dns1035Label);
    }),
    ...validateList('shortNames', shortNames),
    ...validateList('categories', categories),
    ...invalidIf(
      kind && kind === listKind,
      'spec.names.listKind',
      listKind,
      'kind and listKind may not be the same',
    ),
  ];
}

/**
 * Requires every past storage version to stay in the spec, since objects may still be stored in it.
 */
function validateStoredVersions(
  storedVersions: readonly string[],
  versions: readonly CrdVersion[],
): FieldError[] {
  if (!versions.some(({ storage }) => storage) && storedVersions.length === 0)
    return [invalidValue('status.storedVersions', null, 'must have at least one stored version')];
  const missingMessage = (name: string) =>
    `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
  const isInSpec = (name: string) => versions.some((each) => each.name === name);
  return storedVersions.flatMap((name, i) =>
    invalidIf(!isInSpec(name), `status.storedVersions[${i}]`, name, missingMessage(name)),
  );
}

/** Rejects changes to the fields that determine where objects are stored. */
function validateCrdUpdate(definition: Crd, old: StoredCrd): FieldError[] {
  const immutableFields: Readonly<Record<string, (each: Partial<Crd>) => string | undefined>> = {
    ...(isConditionTrue(old, 'Established') && {
      'spec.scope': ({ spec }) => spec?.scope,
      'spec.names.kind': ({ spec }) => spec?.names?.kind,
    }),
    'spec.group': ({ spec }) => spec?.group,
    'spec.names.plural': ({ spec }) => spec?.names?.plural,
  };
  return Object.entries(immutableFields)
    .filter(([, read]) => read(definition) !== read(old))
    .map(([path, read]) => invalidValue(path, read(definition) ?? '', immutableFieldMessage));
}
