import {
  type ApiResource,
  apiResources,
  type RuleWithOperations,
  type ValidatingAdmissionPolicy,
} from 'course/kit';
import { findKindType } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { getPolicyVariableTypes } from '../../admission/policies/evaluate-policy.ts';

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type TypeChecking = NonNullable<NonNullable<ValidatingAdmissionPolicy['status']>['typeChecking']>;

/** Kinds beyond this limit aren't type checked. */
const maxKindsToCheck = 10;

/**
 * Type checks a policy's expressions against the built-in kinds that it matches. Problems are only
 * warnings, so the policy still applies.
 * Upstream: apiserver pkg/admission/plugin/policy/validating/typechecking.go.
 */
export function typeCheckPolicy(compiler: ExpressionCompiler, spec: Spec): TypeChecking {
  const kinds = listKinds(spec).slice(0, maxKindsToCheck);
  const variableNames = (spec.variables ?? []).map(({ name }) => name);
  const getWarnings = (expression: string | undefined) =>
    expression
      ? kinds.flatMap((kind) => findTypeErrors(compiler, spec, variableNames, kind, expression))
      : [];
  const expressionWarnings = (spec.validations ?? []).flatMap((validation, i) =>
    (['expression', 'messageExpression'] as const).flatMap((field) => {
      const warnings = getWarnings(validation[field]);
      if (warnings.length === 0) return [];
      return [{ fieldRef: `spec.validations[${i}].${field}`, warning: warnings.join('\n') }];
    }),
  );
  return expressionWarnings.length > 0 ? { expressionWarnings } : {};
}

function findTypeErrors(
  compiler: ExpressionCompiler,
  spec: Spec,
  variableNames: readonly string[],
  { apiVersion, kind }: ApiResource,
  expression: string,
): string[] {
  const type = findKindType(apiVersion, kind);
  if (!type) return [];
  const variables = {
    ...getPolicyVariableTypes(spec, variableNames),
    object: type,
    oldObject: type,
  };
  const errors = compiler.findTypeErrors(expression, variables);
  return errors.length > 0 ? [`${apiVersion}, Kind=${kind}: ${errors.join('\n')}`] : [];
}

/** Returns the kinds that the rules name explicitly. Wildcards (`*`) aren't expanded. */
function listKinds({ matchConstraints }: Spec): ApiResource[] {
  const rules = (matchConstraints?.resourceRules ?? []) as readonly RuleWithOperations[];
  return Object.values(apiResources).filter(({ group, version, resource }) =>
    rules.some(
      ({ apiGroups = [], apiVersions = [], resources = [] }) =>
        apiGroups.includes(group) && apiVersions.includes(version) && resources.includes(resource),
    ),
  );
}
