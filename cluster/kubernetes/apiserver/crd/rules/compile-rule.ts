import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import type { Expression } from '../../cel/cel.ts';
import type { Rule, Schema } from '../schema.ts';

/** The dependencies for compiling and evaluating a CRD's validation rules. */
export interface RuleContext {
  readonly compiler: ExpressionCompiler;
  /** Sends a warning to the client. */
  readonly warn: (source: string) => void;
}

export interface CompiledRule {
  readonly rule: Expression;
  readonly messageExpression?: Expression;
}

const cache = new WeakMap<Rule, CompiledRule>();

/** Compiles a rule and caches the result. `schema` is the schema that declares the rule. */
export function compileRule(
  rule: Rule,
  schema: Schema,
  compiler: ExpressionCompiler,
): CompiledRule {
  const compile = (source = '') =>
    compiler.compileRule(source, schema, rule.optionalOldSelf === true);
  const compiledRule = cache.get(rule) ?? {
    rule: compile(rule.rule),
    ...(rule.messageExpression && { messageExpression: compile(rule.messageExpression) }),
  };
  cache.set(rule, compiledRule);
  return compiledRule;
}

/** Formats the warning for a rule that's stored but can't be evaluated. */
export function formatUnenforcedWarning(
  { rule }: Rule,
  { errors, unsupported }: Expression,
): string {
  const reason = unsupported ?? errors[0]!.split('\n')[0];
  return `this cluster doesn't enforce the rule ${JSON.stringify(rule)}: ${reason}`;
}

/**
 * Marks a root schema as an embedded resource, so that rules can see `apiVersion`, `kind` and
 * `metadata.name`.
 */
export function asResource(schema: Schema): Schema {
  return { ...schema, 'x-kubernetes-embedded-resource': true };
}

/** Returns the schemas of a value's fields and items, each with its relative path in the CRD. */
export function listChildSchemas({
  properties = {},
  additionalProperties: additional,
  items,
}: Schema): [string, Schema][] {
  const children = Object.entries(properties).map(([name, each]): [string, Schema] => [
    `properties[${name}]`,
    each,
  ]);
  if (typeof additional === 'object') children.push(['additionalProperties', additional]);
  if (items) children.push(['items', items]);
  return children;
}

export function hasRules(schema: Schema): boolean {
  return (
    Boolean(schema['x-kubernetes-validations']?.length) ||
    listChildSchemas(schema).some(([, each]) => hasRules(each))
  );
}
