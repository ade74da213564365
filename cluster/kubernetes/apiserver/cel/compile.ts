import type { Schema } from '../crd/schema.ts';
import { run } from './budget.ts';
import type { AskedAccess, Expression, Expressions, VariableTypes } from './cel.ts';
import { estimateCost } from './estimate-cost.ts';
import { evaluate } from './evaluate.ts';
import { makeAuthorizer } from './functions/access.ts';
import { inferType, type Scope } from './infer-type.ts';
import { typeOfSchema, valueBySchema } from './schema-values.ts';
import { readSyntax, Unsupported } from './syntax.ts';
import { Mistake } from './tokens.ts';
import { dyn, fits, objectOf, optionalOf, type Type, tellType, typeOfApi } from './types.ts';
import { LazyMap, optional, toValue, type Value } from './values.ts';

/** Gives the value of a variable. */
type Convert = (json: unknown, name: string) => Value | undefined;

/** What `require` gives to the core. */
export const expressions: Expressions = {
  compile(text, variables) {
    return compile(text, makeScope(variables), (json, name) =>
      (special.get(name) ?? toValue)(json),
    );
  },
  compileRule(text, schema, isOldOptional) {
    const self = typeOfSchema(schema);
    const scope = new Map(
      self && [
        ['self', self],
        ['oldSelf', isOldOptional ? optionalOf(self) : self],
      ],
    );
    const convert: Convert = (json, name) => {
      const value = json === undefined ? undefined : valueBySchema(json, schema);
      return name === 'oldSelf' && isOldOptional ? optional(value) : value;
    };
    return compile(text, scope, convert, schema);
  },
};

/** Variables that are no plain JSON. */
const special = new Map<string, (json: unknown) => Value>([
  ['authorizer', (json) => makeAuthorizer(json as Partial<AskedAccess>)],
  ['variables', (json) => new LazyMap(json as Record<string, () => Value>)],
]);

function makeScope(variables: VariableTypes): Scope {
  return new Map(Object.entries(variables).map(([name, type]) => [name, readType(type)]));
}

function readType(type: VariableTypes[string]): Type {
  if (typeof type === 'string') return dyn;
  return 'fields' in type
    ? typeOfApi(type)
    : objectOf((name) => (type.includes(name) ? dyn : undefined));
}

function compile(text: string, scope: Scope, convert: Convert, self?: Schema): Expression {
  try {
    const root = readSyntax(text);
    const { type, mistakes, used } = inferType(root, scope);
    return {
      mistakes: mistakes.map((each) => each.showIn(text)),
      type: tellType(type),
      ...(self && mistakes.length === 0 && { cost: estimateCost(root, self) }),
      gives: (name) => fits(type, { name }),
      uses: (name) => used.has(name),
      evaluate: (values) =>
        run(values, () => {
          const names = [...used].filter((name) => scope.has(name));
          const known = new Map(names.map((name) => [name, convert(values.variables[name], name)]));
          return evaluate(root, (name) => known.get(name));
        }),
    };
  } catch (error) {
    // A chain of some thousand operators is too deep for the stack.
    if (error instanceof RangeError) return unreadable(text, new Unsupported(0, 'it is too long'));
    if (error instanceof Mistake) return unreadable(text, error);
    throw error;
  }
}

function unreadable(text: string, mistake: Mistake): Expression {
  const shown = mistake.showIn(text);
  return {
    mistakes: [shown],
    ...(mistake instanceof Unsupported && { unsupported: mistake.message }),
    type: 'dyn',
    gives: () => true,
    uses: () => false,
    evaluate() {
      throw new Error(`compilation failed: ${shown}`);
    },
  };
}
