import { withEvaluation } from './budget.ts';
import type { AccessCheck, CelEngine, Expression, VariableTypes } from './cel.ts';
import { deviceSchema, deviceType, requireSelectorResult, toDeviceValue } from './device-values.ts';
import { estimateCost, type SchemasByName } from './estimate-cost.ts';
import { evaluate } from './evaluate.ts';
import { createAuthorizer } from './functions/authorizer.ts';
import { inferType, type Scope } from './infer-type.ts';
import { parseExpression, UnsupportedSyntaxError } from './parser.ts';
import { toSchemaValue, typeOfSchema } from './schema-values.ts';
import { CompileError } from './tokens.ts';
import {
  dyn,
  formatType,
  isAssignable,
  objectOf,
  optionalOf,
  type Type,
  typeOfApi,
} from './types.ts';
import { LazyMap, optional, toValue, type Value } from './values.ts';

/** Converts a variable from JSON to a CEL value. */
type Convert = (json: unknown, name: string) => Value | undefined;

interface CompileOptions {
  /** The variables' schemas. Without them, the cost isn't estimated. */
  readonly schemas?: SchemasByName;
  /** Whether `cel.bind` is available. */
  readonly canBind?: boolean;
}

/** The CEL implementation, which the cluster's core loads on demand with `require`. */
export const expressions: CelEngine = {
  compile(source, variables) {
    return compile(source, createScope(variables), (json, name) =>
      (specialVariables.get(name) ?? toValue)(json),
    );
  },
  compileRule(source, schema, isOldOptional) {
    const self = typeOfSchema(schema);
    const scope = new Map(
      self && [
        ['self', self],
        ['oldSelf', isOldOptional ? optionalOf(self) : self],
      ],
    );
    const convert: Convert = (json, name) => {
      const value = json === undefined ? undefined : toSchemaValue(json, schema);
      return name === 'oldSelf' && isOldOptional ? optional(value) : value;
    };
    return compile(source, scope, convert, {
      schemas: new Map([
        ['self', schema],
        ['oldSelf', schema],
      ]),
    });
  },
  compileDeviceSelector(source) {
    const options = { schemas: new Map([['device', deviceSchema]]), canBind: true };
    const expression = compile(source, new Map([['device', deviceType]]), toDeviceValue, options);
    return {
      ...expression,
      evaluate: (values) => requireSelectorResult(expression.evaluate(values) as Value),
    };
  },
};

/** Converters for the variables that aren't plain JSON. */
const specialVariables = new Map<string, (json: unknown) => Value>([
  ['authorizer', (json) => createAuthorizer(json as Partial<AccessCheck>)],
  ['variables', (json) => new LazyMap(json as Record<string, () => Value>)],
]);

function createScope(variables: VariableTypes): Scope {
  return new Map(Object.entries(variables).map(([name, type]) => [name, toCelType(type)]));
}

function toCelType(type: VariableTypes[string]): Type {
  if (typeof type === 'string') return dyn;
  return 'fields' in type
    ? typeOfApi(type)
    : objectOf((name) => (type.includes(name) ? dyn : undefined));
}

function compile(
  source: string,
  scope: Scope,
  convert: Convert,
  { schemas, canBind }: CompileOptions = {},
): Expression {
  try {
    const root = parseExpression(source, canBind);
    const { type, errors, used } = inferType(root, scope);
    return {
      errors: errors.map((each) => each.format(source)),
      type: formatType(type),
      ...(schemas && errors.length === 0 && { cost: estimateCost(root, schemas) }),
      canReturn: (name) => isAssignable(type, { name }),
      uses: (name) => used.has(name),
      evaluate: (values) =>
        withEvaluation(values, () => {
          const names = [...used].filter((name) => scope.has(name));
          const bindings = new Map(
            names.map((name) => [name, convert(values.variables[name], name)]),
          );
          return evaluate(root, (name) => bindings.get(name));
        }),
    };
  } catch (error) {
    // A chain of a few thousand operators overflows the stack.
    if (error instanceof RangeError)
      return invalidExpression(source, new UnsupportedSyntaxError(0, 'it is too long'));
    if (error instanceof CompileError) return invalidExpression(source, error);
    throw error;
  }
}

function invalidExpression(source: string, error: CompileError): Expression {
  const message = error.format(source);
  return {
    errors: [message],
    ...(error instanceof UnsupportedSyntaxError && { unsupported: error.message }),
    type: 'dyn',
    canReturn: () => true,
    uses: () => false,
    evaluate() {
      throw new Error(`compilation failed: ${message}`);
    },
  };
}
