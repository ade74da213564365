import {
  type ApiResource,
  apiResources,
  type RuleWithOperations,
  type ValidatingAdmissionPolicy,
} from 'course/kit';
import { findKindType } from '#apimachinery';
import type { ExpressionBook } from '../../admission/cel/expression-book.ts';
import { listVariables } from '../../admission/policies/evaluate-policy.ts';

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type TypeChecking = NonNullable<NonNullable<ValidatingAdmissionPolicy['status']>['typeChecking']>;

/** More kinds are not looked at. */
const mostKinds = 10;

/**
 * Compares the expressions of a policy with the built-in kinds that it names. What it finds are warnings: the policy counts all the
 * same. Upstream: apiserver pkg/admission/plugin/policy/validating/typechecking.go.
 */
export function checkTypes(book: ExpressionBook, spec: Spec): TypeChecking {
  const kinds = listKinds(spec).slice(0, mostKinds);
  const names = (spec.variables ?? []).map(({ name }) => name);
  const find = (text: string | undefined) =>
    text ? kinds.flatMap((kind) => findMistakes(book, spec, names, kind, text)) : [];
  const expressionWarnings = (spec.validations ?? []).flatMap((validation, i) =>
    (['expression', 'messageExpression'] as const).flatMap((field) => {
      const warnings = find(validation[field]);
      if (warnings.length === 0) return [];
      return [{ fieldRef: `spec.validations[${i}].${field}`, warning: warnings.join('\n') }];
    }),
  );
  return expressionWarnings.length > 0 ? { expressionWarnings } : {};
}

function findMistakes(
  book: ExpressionBook,
  spec: Spec,
  names: readonly string[],
  { apiVersion, kind }: ApiResource,
  text: string,
): string[] {
  const type = findKindType(apiVersion, kind);
  if (!type) return [];
  const variables = { ...listVariables(spec, names), object: type, oldObject: type };
  const mistakes = book.findTypeMistakes(text, variables);
  return mistakes.length > 0 ? [`${apiVersion}, Kind=${kind}: ${mistakes.join('\n')}`] : [];
}

/** The kinds that the rules name. Where a rule says `*`, nobody looks. */
function listKinds({ matchConstraints }: Spec): ApiResource[] {
  const rules = (matchConstraints?.resourceRules ?? []) as readonly RuleWithOperations[];
  return Object.values(apiResources).filter(({ group, version, resource }) =>
    rules.some(
      ({ apiGroups = [], apiVersions = [], resources = [] }) =>
        apiGroups.includes(group) && apiVersions.includes(version) && resources.includes(resource),
    ),
  );
}
