import type { ResourceStrategy, Unstructured } from 'course/kit';
import { crdResource } from '../catalog/built-in.ts';
import type { Crd, CrdStatus, StoredCrd } from './crd.ts';
import { computeNamingStatus } from './lifecycle/naming-status.ts';
import type { RuleContext } from './rules/compile-rule.ts';
import { validateCrd } from './validation/validate-crd.ts';

/**
 * Creates the strategy for CustomResourceDefinitions. It checks for name conflicts during the
 * write, whereas a real cluster's controllers do so a moment later.
 * Upstream: apiextensions-apiserver pkg/registry/customresourcedefinition/strategy.go.
 */
export function crdStrategy(
  now: () => number,
  listCrds: () => readonly StoredCrd[],
  context: RuleContext,
): ResourceStrategy {
  return {
    resource: crdResource,
    default: defaultCrd,
    // A CRD that's too incomplete to get a status is rejected by `validate` right after this.
    admit: (object) =>
      isComplete(object) ? { ...object, status: computeStatus(object, listCrds(), now()) } : object,
    validate: (object, old) => validateCrd(object, old as StoredCrd | undefined, context),
  };
}

function defaultCrd(object: Unstructured): Unstructured {
  const { spec } = object as Partial<Crd>;
  const kind: unknown = spec?.names?.kind;
  if (!spec || typeof kind !== 'string' || kind === '') return object;
  const names = { singular: kind.toLowerCase(), listKind: `${kind}List`, ...spec.names };
  return { ...object, spec: { conversion: { strategy: 'None' }, ...spec, names } };
}

function isComplete(object: Unstructured): object is Crd {
  const { spec } = object as Partial<Crd>;
  return Boolean(spec?.names && Array.isArray(spec.versions));
}

function computeStatus(
  definition: Crd,
  existingCrds: readonly StoredCrd[],
  now: number,
): CrdStatus {
  const { storedVersions = [], ...status } = computeNamingStatus(definition, existingCrds, now);
  const storageVersion = definition.spec.versions.find(({ storage }) => storage);
  const isNew = storageVersion && !storedVersions.includes(storageVersion.name);
  return {
    ...status,
    storedVersions: isNew ? [...storedVersions, storageVersion.name] : storedVersions,
  };
}
