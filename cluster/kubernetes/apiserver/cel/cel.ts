import type { ApiType } from '#apimachinery';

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

/** Finds what fits a pattern with the syntax of Go, in linear time. The core has what it needs. */
export type FindMatches = (text: string, pattern: string, most: number) => string[];

/** With what an expression is evaluated. */
export interface Values {
  /**
   * Its variables by their names, as plain JSON. Two are special: `authorizer` is the access that the request needs, and `variables`
   * has functions that give its fields, as each is evaluated when it is first looked at.
   */
  readonly variables: Readonly<Record<string, unknown>>;
  readonly authorize?: Authorize;
  readonly findMatches?: FindMatches;
  /** More work than this is not done for the expression. What was done is taken off. */
  readonly budget: Budget;
}

/** How much work expressions may still make: about one for each step. */
export interface Budget {
  left: number;
}

/** An expression that can be evaluated as often as needed. */
export interface Expression {
  /** Gives plain JSON. Throws Error if it cannot be evaluated: `no such key: replicas`. */
  evaluate(values: Values): unknown;
}

/** What is known of variables before there are values: their types, by name. `dyn`: anything. A list: an object with these fields. */
export type VariableTypes = Readonly<Record<string, ApiType | 'dyn' | readonly string[]>>;

/** The Common Expression Language, as Kubernetes speaks it. It is large, so it is loaded when the first expression is used. */
export interface Expressions {
  /**
   * Reads an expression whose result must have one of these types. Throws Error with the text of the real server for one that makes
   * no sense: `compilation failed: ERROR: <input>:1:1: undeclared reference to 'x' ...`.
   */
  compile(text: string, variables: VariableTypes, results: readonly string[]): Expression;
  /** What seems wrong with an expression by the types of its variables. It can be evaluated all the same. */
  findTypeMistakes(text: string, variables: VariableTypes): string[];
}
