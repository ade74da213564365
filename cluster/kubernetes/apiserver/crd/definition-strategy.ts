import type { ResourceStrategy, Unstructured } from 'course/kit';
import { crdResource } from '../catalog/built-in.ts';
import type { Definition, DefinitionStatus, StoredDefinition } from './definition.ts';
import { judgeNames } from './lifecycle/judge-names.ts';
import type { RuleSurroundings } from './rules/compile-rule.ts';
import { checkDefinition } from './validation/check-definition.ts';

/**
 * What is special about CustomResourceDefinitions. In a real cluster, controllers judge the names a moment later. `all` gives the
 * definitions that there are. Upstream: apiextensions-apiserver pkg/registry/customresourcedefinition/strategy.go.
 */
export function definitionStrategy(
  now: () => number,
  all: () => readonly StoredDefinition[],
  given: RuleSurroundings,
): ResourceStrategy {
  return {
    resource: crdResource,
    default: fillNames,
    // What is too broken to be judged is refused right after this.
    admit: (object) =>
      isComplete(object) ? { ...object, status: judge(object, all(), now()) } : object,
    validate: (object, old) => checkDefinition(object, old as StoredDefinition | undefined, given),
  };
}

function fillNames(object: Unstructured): Unstructured {
  const { spec } = object as Partial<Definition>;
  const kind: unknown = spec?.names?.kind;
  if (!spec || typeof kind !== 'string' || kind === '') return object;
  const names = { singular: kind.toLowerCase(), listKind: `${kind}List`, ...spec.names };
  return { ...object, spec: { conversion: { strategy: 'None' }, ...spec, names } };
}

function isComplete(object: Unstructured): object is Definition {
  const { spec } = object as Partial<Definition>;
  return Boolean(spec?.names && Array.isArray(spec.versions));
}

function judge(
  definition: Definition,
  all: readonly StoredDefinition[],
  now: number,
): DefinitionStatus {
  const { storedVersions = [], ...status } = judgeNames(definition, all, now);
  const stored = definition.spec.versions.find(({ storage }) => storage);
  const isNew = stored && !storedVersions.includes(stored.name);
  return { ...status, storedVersions: isNew ? [...storedVersions, stored.name] : storedVersions };
}
