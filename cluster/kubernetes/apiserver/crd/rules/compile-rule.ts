import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import type { Expression } from '../../cel/cel.ts';
import type { Rule, Schema } from '../schema.ts';

/** What the rules of definitions need. */
export interface RuleSurroundings {
  readonly book: ExpressionCompiler;
  /** Tells the client of the request something. */
  readonly warn: (text: string) => void;
}

/** The expressions of a rule. */
export interface CompiledRule {
  readonly rule: Expression;
  readonly messageExpression?: Expression;
}

const compiled = new WeakMap<Rule, CompiledRule>();

/** `schema` is the one that has the rule. */
export function compileRule(rule: Rule, schema: Schema, book: ExpressionCompiler): CompiledRule {
  const read = (text = '') => book.compileRule(text, schema, rule.optionalOldSelf === true);
  const known = compiled.get(rule) ?? {
    rule: read(rule.rule),
    ...(rule.messageExpression && { messageExpression: read(rule.messageExpression) }),
  };
  compiled.set(rule, known);
  return known;
}

/** The warning for a rule that is stored, but cannot be evaluated. */
export function tellUnchecked({ rule }: Rule, { errors, unsupported }: Expression): string {
  const why = unsupported ?? errors[0]!.split('\n')[0];
  return `this cluster doesn't enforce the rule ${JSON.stringify(rule)}: ${why}`;
}

/** At the root, rules see `apiVersion`, `kind` and `metadata.name`, as in an object within an object. */
export function asResource(schema: Schema): Schema {
  return { ...schema, 'x-kubernetes-embedded-resource': true };
}

/** The schemas of the fields and entries of a value, by their paths in a definition. */
export function listInnerSchemas({
  properties = {},
  additionalProperties: others,
  items,
}: Schema): [string, Schema][] {
  const inner = Object.entries(properties).map(([name, each]): [string, Schema] => [
    `properties[${name}]`,
    each,
  ]);
  if (typeof others === 'object') inner.push(['additionalProperties', others]);
  if (items) inner.push(['items', items]);
  return inner;
}

export function hasRules(schema: Schema): boolean {
  return (
    Boolean(schema['x-kubernetes-validations']?.length) ||
    listInnerSchemas(schema).some(([, each]) => hasRules(each))
  );
}
