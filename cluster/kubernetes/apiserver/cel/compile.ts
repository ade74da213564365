import { type CelInput, plan } from '@bufbuild/cel';
import type { AskedAccess, Expression, Expressions, VariableTypes } from './cel.ts';
import { makeAuthorizer } from './functions/access.ts';
import { environment, step } from './functions/all.ts';
import { inferType, type Scope } from './infer-type.ts';
import { run } from './run.ts';
import { type Part, readSyntax } from './syntax.ts';
import { dyn, fits, type Type, tellType } from './types.ts';
import { LazyMap, toInput, toPlain } from './values.ts';

/** What `require` gives to the core. */
export const expressions: Expressions = {
  compile(text, variables, results) {
    const syntax = refuse(() => readSyntax(text));
    const mistakes: string[] = [];
    const type = inferType(syntax, makeScope(variables), (mistake) => mistakes.push(mistake));
    if (mistakes.length > 0) throw new Error(`compilation failed: ${mistakes.join('\n')}`);
    if (!results.some((each) => fits(type, each))) {
      const wanted = results.length > 1 ? `one of [${results.join(' ')}]` : results[0];
      throw new Error(`must evaluate to ${wanted} but got ${tellType(type)}`);
    }
    return makeExpression(syntax.root);
  },
  findTypeMistakes(text, variables) {
    const mistakes: string[] = [];
    inferType(readSyntax(text), makeScope(variables), (mistake) => mistakes.push(mistake));
    return mistakes;
  },
};

function refuse<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new Error(`compilation failed: ${(error as Error).message}`);
  }
}

function makeScope(variables: VariableTypes): Scope {
  const entries = Object.entries(variables).map(([name, type]): [string, Type] => [
    name,
    readType(type),
  ]);
  return new Map(entries);
}

function readType(type: VariableTypes[string]): Type {
  if (typeof type === 'string') return dyn;
  return 'fields' in type ? { name: 'object', api: type } : { name: 'object', fields: type };
}

/** Variables that are no plain JSON. */
const special: Readonly<Record<string, (value: unknown) => CelInput>> = {
  authorizer: (value) => makeAuthorizer(value as Partial<AskedAccess>) as CelInput,
  variables: (value) => new LazyMap(value as Record<string, () => unknown>),
};

function makeExpression(root: Part): Expression {
  const evaluate = plan(environment, countSteps(root));
  return {
    evaluate: (values) =>
      run(values, () => {
        const inputs = Object.entries(values.variables).map(([name, value]) => [
          name,
          special[name]?.(value) ?? toInput(value),
        ]);
        return toPlain(evaluate(Object.fromEntries(inputs)));
      }),
  };
}

/** The same expression, in which each step of a loop calls a function: functions have a price, and loops can be in loops. */
function countSteps(part: Part): Part {
  const copy = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(copy);
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
    const fields = Object.entries(value).map(([name, each]) => {
      const same = copy(each);
      return [name, name === 'loopStep' ? callStep(same as Part) : same];
    });
    return Object.fromEntries(fields);
  };
  return copy(part) as Part;
}

function callStep(part: Part): Part {
  const value = { $typeName: 'cel.expr.Expr.Call' as const, function: step, args: [part] };
  return { ...part, exprKind: { case: 'callExpr', value } };
}
