import { deepEqual, type FieldError, type Unstructured } from 'course/kit';
import { immutableFieldMessage, invalidValue, requiredValue, validateString } from '#apimachinery';
import { kindName } from '../../defaults-and-validation/fields/kind-name.ts';
import { checkMetadata } from '../../defaults-and-validation/fields/metadata.ts';
import { findNewErrors } from '../../defaults-and-validation/fields/new-errors.ts';
import {
  checkRequiredChoice,
  checkRequiredText,
} from '../../defaults-and-validation/fields/rule-lists.ts';
import { dnsSubdomain, letterDnsLabel } from '../../defaults-and-validation/fields/text-formats.ts';
import type { Crd, CrdNames, CrdVersion, StoredCrd } from '../crd.ts';
import { isTrue } from '../lifecycle/conditions.ts';
import { checkCosts } from '../rules/check-costs.ts';
import { checkRules } from '../rules/check-rules.ts';
import { asResource, type RuleSurroundings } from '../rules/compile-rule.ts';
import { validateScalePaths } from '../scale-paths.ts';
import type { Schema } from '../schema.ts';
import { checkApproval } from './check-approval.ts';
import { checkColumns, checkSelectableFields } from './check-columns.ts';
import { checkConversion } from './check-conversion.ts';
import { checkSchema } from './check-schema.ts';

/**
 * What is wrong with a definition; `old` is what is stored. Upstream: apiextensions-apiserver
 * pkg/apis/apiextensions/validation/validation.go.
 */
export function checkDefinition(
  object: Unstructured,
  old: StoredCrd | undefined,
  given: RuleSurroundings,
): FieldError[] {
  return [
    ...checkMetadata(object, dnsSubdomain, !old),
    ...(old ? [] : checkName(object as Crd)),
    ...findNewErrors((each: Crd) => checkSpec(each, given), object as Crd, old),
    ...(old ? checkChanges(object as Crd, old) : []),
  ];
}

function checkName({ metadata, spec }: Partial<Crd>): FieldError[] {
  const name = metadata?.name;
  if (!name || name === `${spec?.names?.plural}.${spec?.group ?? ''}`) return [];
  return [invalidValue('metadata.name', name, 'must be spec.names.plural+"."+spec.group')];
}

function checkSpec({ metadata, spec, status }: Crd, given: RuleSurroundings): FieldError[] {
  const { group = '', scope, names, versions = [], conversion }: Partial<Crd['spec']> = spec ?? {};
  return [
    ...checkApproval(group, metadata?.annotations),
    ...checkGroup(group),
    ...checkRequiredChoice('spec.scope', scope, ['Cluster', 'Namespaced']),
    ...checkVersions(versions, given),
    ...checkNames(names ?? {}),
    ...checkConversion(conversion),
    ...checkStoredVersions(status?.storedVersions ?? [], versions),
  ];
}

function checkGroup(group: string): FieldError[] {
  if (group === '') return [requiredValue('spec.group')];
  const wrong = validateString('spec.group', group, dnsSubdomain);
  if (wrong.length > 0 || group.includes('.')) return wrong;
  return [invalidValue('spec.group', group, 'should be a domain with at least one dot')];
}

function checkVersions(versions: readonly CrdVersion[], given: RuleSurroundings): FieldError[] {
  const field = 'spec.versions';
  const names = new Set(versions.map(({ name }) => name));
  const stored = versions.filter(({ storage }) => storage);
  return [
    ...versions.flatMap(checkVersion),
    ...checkShared(versions, 'schema', (at, { schema }) =>
      schema?.openAPIV3Schema
        ? checkRoot(`${at}.openAPIV3Schema`, schema.openAPIV3Schema, given)
        : [],
    ),
    ...checkShared(versions, 'subresources', (at, { subresources }) =>
      subresources?.scale ? validateScalePaths(`${at}.scale`, subresources.scale) : [],
    ),
    ...checkShared(versions, 'additionalPrinterColumns', (at, each) =>
      checkColumns(at, each.additionalPrinterColumns),
    ),
    ...checkShared(versions, 'selectableFields', checkSelectableFields),
    ...(names.size === versions.length
      ? []
      : [invalidValue(field, undefined, 'must contain unique version names')]),
    ...(stored.length === 1
      ? []
      : [
          invalidValue(field, undefined, 'must have exactly one version marked as storage version'),
        ]),
  ];
}

function checkVersion({ name = '', schema }: Partial<CrdVersion>, index: number): FieldError[] {
  const field = `spec.versions[${index}]`;
  return [
    ...(schema?.openAPIV3Schema ? [] : [requiredValue(`${field}.schema.openAPIV3Schema`)]),
    ...validateString(`${field}.name`, name, letterDnsLabel),
  ];
}

/** What is the same in all versions, upstream complains of as if it were a field of the whole definition. */
function checkShared(
  versions: readonly CrdVersion[],
  name: keyof CrdVersion,
  check: (field: string, version: CrdVersion) => FieldError[],
): FieldError[] {
  const [first] = versions;
  if (first && versions.every((each) => deepEqual(each[name], first[name])))
    return check(name === 'schema' ? 'spec.validation' : `spec.${name}`, first);
  return versions.flatMap((each, i) => check(`spec.versions[${i}].${name}`, each));
}

function checkRoot(field: string, schema: Schema, given: RuleSurroundings): FieldError[] {
  const wrong = checkSchema(field, schema);
  if (wrong.length > 0) return wrong;
  const root = asResource(schema);
  return [...checkRules({ field, schema: root }, given), ...checkCosts(field, root, given.book)];
}

function checkNames(names: Partial<CrdNames>): FieldError[] {
  const { kind, listKind, shortNames = [], categories = [] } = names;
  const required = ['plural', 'singular', 'kind', 'listKind'] as const;
  // The first release took a text for a list.
  const checkAll = (list: string, texts: string | readonly string[]) =>
    [texts]
      .flat()
      .flatMap((text, i) => validateString(`spec.names.${list}[${i}]`, text, letterDnsLabel));
  return [
    ...required.flatMap((name) => {
      const [field, text] = [`spec.names.${name}`, names[name]];
      return checkRequiredText(field, text, /kind/i.test(name) ? kindName : letterDnsLabel);
    }),
    ...checkAll('shortNames', shortNames),
    ...checkAll('categories', categories),
    ...(kind && kind === listKind
      ? [invalidValue('spec.names.listKind', listKind, 'kind and listKind may not be the same')]
      : []),
  ];
}

/** Objects can still be stored in a version that was the stored one. */
function checkStoredVersions(
  stored: readonly string[],
  versions: readonly CrdVersion[],
): FieldError[] {
  if (!versions.some(({ storage }) => storage) && stored.length === 0)
    return [invalidValue('status.storedVersions', null, 'must have at least one stored version')];
  const tellMissing = (name: string) =>
    `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
  const isThere = (name: string) => versions.some((each) => each.name === name);
  return stored.flatMap((name, i) =>
    isThere(name) ? [] : [invalidValue(`status.storedVersions[${i}]`, name, tellMissing(name))],
  );
}

/** What decides where the objects are cannot change. */
function checkChanges(definition: Crd, old: StoredCrd): FieldError[] {
  const fields: Readonly<Record<string, (each: Partial<Crd>) => string | undefined>> = {
    ...(isTrue(old, 'Established') && {
      'spec.scope': ({ spec }) => spec?.scope,
      'spec.names.kind': ({ spec }) => spec?.names?.kind,
    }),
    'spec.group': ({ spec }) => spec?.group,
    'spec.names.plural': ({ spec }) => spec?.names?.plural,
  };
  return Object.entries(fields)
    .filter(([, read]) => read(definition) !== read(old))
    .map(([field, read]) => invalidValue(field, read(definition) ?? '', immutableFieldMessage));
}
