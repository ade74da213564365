import type { ApiType } from '#apimachinery';
import type { Schema } from '../crd/schema.ts';

/** What a client or a program can do, for expressions that ask for it: `authorizer.group('apps').resource('deployments').check('get')`. */
export interface AskedAccess {
  readonly verb: string;
  readonly path?: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  /** `namespace:name` of a ServiceAccount; absent: the sender of the request. */
  readonly serviceAccount?: string;
}

/** Says who may do what. */
export type Authorize = (asked: AskedAccess) => {
  readonly allowed: boolean;
  readonly reason: string;
};

/** With what an expression is evaluated. */
export interface Values {
  /**
   * Its variables by their names, as plain JSON. Two are special: `authorizer` is the access that the request needs, and `variables`
   * has functions that give its fields, as each is evaluated when it is first looked at.
   */
  readonly variables: Readonly<Record<string, unknown>>;
  readonly authorize?: Authorize;
  /** More work than this is not done for the expression. What was done is taken off. */
  readonly budget: Budget;
}

/** How much work expressions may still make: about one for each step. */
export interface Budget {
  left: number;
}

/** An expression that can be evaluated as often as needed. */
export interface Expression {
  /** What the real server has against it: `ERROR: <input>:1:1: undeclared reference to 'x' ...`. A stored one is evaluated all the same. */
  readonly mistakes: readonly string[];
  /** Why it cannot be evaluated here, although the real server may take it. */
  readonly unsupported?: string;
  /** The type of its result: `list(string)`. */
  readonly type: string;
  /** Of a rule: the most work that it can make. */
  readonly cost?: number;
  /** Whether its result can be of this type. */
  gives(type: string): boolean;
  uses(variable: string): boolean;
  /** True, false, null and texts are those of JavaScript; other results are only for other expressions. Throws Error: `no such key: replicas`. */
  evaluate(values: Values): unknown;
}

/** What is known of variables before there are values: their types, by name. `dyn`: anything. A list: an object with these fields. */
export type VariableTypes = Readonly<Record<string, ApiType | 'dyn' | readonly string[]>>;

/** The Common Expression Language, as Kubernetes speaks it. It is large, so it is loaded when the first expression is used. */
export interface Expressions {
  compile(text: string, variables: VariableTypes): Expression;
  /** An expression of a definition: `self` and `oldSelf` are values of this schema. */
  compileRule(text: string, schema: Schema, isOldOptional: boolean): Expression;
}
