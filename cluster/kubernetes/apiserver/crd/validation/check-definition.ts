import { deepEqual, type FieldError, type Unstructured } from 'course/kit';
import { checkChoice, checkText, immutable, invalidValue, requiredValue } from '#apimachinery';
import { checkMetadata } from '../../defaults-and-validation/fields/metadata.ts';
import { findNewErrors } from '../../defaults-and-validation/fields/new-errors.ts';
import { dnsSubdomain, letterDnsLabel } from '../../defaults-and-validation/fields/text-formats.ts';
import type { DefinedNames, DefinedVersion, Definition, StoredDefinition } from '../definition.ts';
import { isTrue } from '../life/conditions.ts';
import { checkScalePaths } from '../scale-paths.ts';
import { checkApproval } from './check-approval.ts';
import { checkConversion } from './check-conversion.ts';
import { checkSchema } from './check-schema.ts';

/**
 * What is wrong with a definition; `old` is what is stored. Settled by apiextensions-apiserver
 * pkg/apis/apiextensions/validation/validation.go.
 */
export function checkDefinition(object: Unstructured, old?: StoredDefinition): FieldError[] {
  return [
    ...checkMetadata(object, dnsSubdomain, !old),
    ...findNewErrors(checkSpec, object as Definition, old),
    ...(old ? checkChanges(object as Definition, old) : []),
  ];
}

function checkSpec({ metadata, spec, status }: Definition): FieldError[] {
  const {
    group = '',
    scope,
    names,
    versions = [],
    conversion,
  }: Partial<Definition['spec']> = spec ?? {};
  const hasRightName = metadata?.name === `${names?.plural}.${group}`;
  const rule = 'must be spec.names.plural+"."+spec.group';
  return [
    ...(hasRightName ? [] : [invalidValue('metadata.name', metadata?.name, rule)]),
    ...checkApproval(group, metadata?.annotations),
    ...checkGroup(group),
    ...(scope
      ? checkChoice('spec.scope', scope, ['Cluster', 'Namespaced'])
      : [requiredValue('spec.scope')]),
    ...checkVersions(versions),
    ...checkNames(names ?? {}),
    ...checkConversion(conversion),
    ...checkStoredVersions(status?.storedVersions ?? [], versions),
  ];
}

function checkGroup(group: string): FieldError[] {
  if (group === '') return [requiredValue('spec.group')];
  const wrong = checkText('spec.group', group, dnsSubdomain);
  if (wrong.length > 0 || group.includes('.')) return wrong;
  return [invalidValue('spec.group', group, 'should be a domain with at least one dot')];
}

function checkVersions(versions: readonly DefinedVersion[]): FieldError[] {
  const field = 'spec.versions';
  const names = new Set(versions.map(({ name }) => name));
  const stored = versions.filter(({ storage }) => storage);
  return [
    ...versions.flatMap(checkVersion),
    ...checkSchemas(versions),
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

function checkVersion(
  { name = '', schema, subresources }: Partial<DefinedVersion>,
  index: number,
): FieldError[] {
  const field = `spec.versions[${index}]`;
  return [
    ...checkText(`${field}.name`, name, letterDnsLabel),
    ...(schema?.openAPIV3Schema
      ? []
      : [requiredValue(`${field}.schema.openAPIV3Schema`, 'schemas are required')]),
    ...(subresources?.scale
      ? checkScalePaths(`${field}.subresources.scale`, subresources.scale)
      : []),
  ];
}

/** Where all versions have the same schema, upstream complains of it as if it were that of the whole definition. */
function checkSchemas(versions: readonly DefinedVersion[]): FieldError[] {
  const schemas = versions.map(({ schema }) => schema?.openAPIV3Schema ?? {});
  if (versions.some(({ schema }) => !schema?.openAPIV3Schema)) return [];
  if (schemas.every((each) => deepEqual(each, schemas[0])))
    return checkSchema('spec.validation.openAPIV3Schema', schemas[0] ?? { type: 'object' });
  return schemas.flatMap((each, i) =>
    checkSchema(`spec.versions[${i}].schema.openAPIV3Schema`, each),
  );
}

function checkNames(names: Partial<DefinedNames>): FieldError[] {
  const { kind, listKind, shortNames = [], categories = [] } = names;
  const required = ['plural', 'singular', 'kind', 'listKind'] as const;
  // The first release took a text for a list.
  const checkAll = (list: string, texts: string | readonly string[]) =>
    [texts]
      .flat()
      .flatMap((text, i) => checkText(`spec.names.${list}[${i}]`, text, letterDnsLabel));
  return [
    ...required.flatMap((name) => {
      const [field, text] = [`spec.names.${name}`, names[name]];
      return text
        ? checkText(field, text, /kind/i.test(name) ? kindName : letterDnsLabel)
        : [requiredValue(field)];
    }),
    ...checkAll('shortNames', shortNames),
    ...checkAll('categories', categories),
    ...(kind && kind === listKind
      ? [invalidValue('spec.names.listKind', listKind, 'kind and listKind may not be the same')]
      : []),
  ];
}

function kindName(text: string): string[] {
  const wrong = letterDnsLabel(text.toLowerCase());
  const words = `may have mixed case, but should otherwise match: ${wrong.join(',')}`;
  return wrong.length > 0 ? [words] : [];
}

/** Objects can still be stored in a version that was the stored one. */
function checkStoredVersions(
  stored: readonly string[],
  versions: readonly DefinedVersion[],
): FieldError[] {
  const isThere = (name: string) => versions.some((each) => each.name === name);
  return stored.flatMap((name, i) =>
    isThere(name)
      ? []
      : [invalidValue(`status.storedVersions[${i}]`, name, 'must appear in spec.versions')],
  );
}

/** What decides where the objects are cannot change. */
function checkChanges(definition: Definition, old: StoredDefinition): FieldError[] {
  const fields: Readonly<Record<string, (each: Definition) => string>> = {
    ...(isTrue(old, 'Established') && {
      'spec.scope': ({ spec }) => spec.scope,
      'spec.names.kind': ({ spec }) => spec.names.kind,
    }),
    'spec.group': ({ spec }) => spec.group,
    'spec.names.plural': ({ spec }) => spec.names.plural,
  };
  return Object.entries(fields)
    .filter(([, read]) => read(definition) !== read(old))
    .map(([field, read]) => invalidValue(field, read(definition), immutable));
}
