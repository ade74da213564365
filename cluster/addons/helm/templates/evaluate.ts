import { isObject } from 'course/kit';
import { templateFunctions } from './functions/functions.ts';
import type { Command, Operand, Pipeline } from './nodes.ts';
import { type SourcePosition, TemplateError } from './template-error.ts';
import { formatTemplateValue, isEmpty } from './values.ts';
import type { Variables } from './variables.ts';

/** The data visible to a template: the current value (`.`) and the variables. */
export interface Scope {
  readonly dot: unknown;
  readonly variables: Variables;
}

/** Renders another template. */
type Include = (name: string, dot: unknown, at: SourcePosition) => string;

/** Evaluates the pipelines in template actions (`{{ ... }}`). */
export class Evaluator {
  readonly #include: Include;

  constructor(include: Include) {
    this.#include = include;
  }

  /**
   * Returns the pipeline's value and assigns it to the pipeline's variables. Throws TemplateError.
   */
  evaluate({ variables: names, isDeclaration, commands, at }: Pipeline, scope: Scope): unknown {
    const [first, ...laterCommands] = commands;
    let value = this.#evalCommand(first!, [], scope, at);
    for (const command of laterCommands) value = this.#evalCommand(command, [value], scope, at);
    for (const name of names) {
      if (isDeclaration) scope.variables.declare(name, value);
      else if (!scope.variables.assign(name, value)) throw undefinedVariableError(name, at);
    }
    return value;
  }

  /** `piped` holds the previous command's result, which becomes the last argument. */
  #evalCommand(
    [first, ...rest]: Command,
    piped: unknown[],
    scope: Scope,
    at: SourcePosition,
  ): unknown {
    if (first!.kind === 'function') return this.#evalCall(first!.name, rest, piped, scope, at);
    const value = this.#evalOperand(first!, scope, at);
    const hasArguments = rest.length + piped.length > 0;
    if (!hasArguments) return value;
    if (typeof value !== 'function') throw new TemplateError(at, 'only functions take arguments');
    return value(...rest.map((each) => this.#evalOperand(each, scope, at)), ...piped);
  }

  #evalCall(
    name: string,
    operands: Command,
    piped: unknown[],
    scope: Scope,
    at: SourcePosition,
  ): unknown {
    if (name === 'and' || name === 'or')
      return this.#evalShortCircuit(name, operands, piped, scope, at);
    const args = [...operands.map((each) => this.#evalOperand(each, scope, at)), ...piped];
    if (name === 'include') return this.#include(formatTemplateValue(args[0]), args[1], at);
    const fn = templateFunctions.get(name);
    if (!fn) throw new TemplateError(at, `the course doesn't support the function "${name}"`);
    if (args.length < fn.length)
      throw new TemplateError(
        at,
        `"${name}" expects ${fn.length} arguments, but got ${args.length}`,
      );
    try {
      return fn(...args);
    } catch (error) {
      throw new TemplateError(at, (error as Error).message);
    }
  }

  /**
   * Evaluates `and`, which returns its first empty argument, or `or`, which returns its first
   * non-empty one. If there is none, both return the last.
   */
  #evalShortCircuit(
    name: string,
    operands: Command,
    piped: unknown[],
    scope: Scope,
    at: SourcePosition,
  ): unknown {
    let value: unknown;
    for (const operand of operands) {
      value = this.#evalOperand(operand, scope, at);
      if (isEmpty(value) === (name === 'and')) return value;
    }
    return piped.length > 0 ? piped[0] : value;
  }

  #evalOperand(operand: Operand, scope: Scope, at: SourcePosition): unknown {
    switch (operand.kind) {
      case 'value':
        return operand.value;
      case 'dot':
        return scope.dot;
      case 'variable':
        if (!scope.variables.has(operand.name)) throw undefinedVariableError(operand.name, at);
        return scope.variables.get(operand.name);
      case 'pipe':
        return this.evaluate(operand.pipe, scope);
      case 'function':
        return this.#evalCall(operand.name, [], [], scope, at);
      case 'fields':
        return resolveFields(this.#evalOperand(operand.of, scope, at), operand, at);
    }
  }
}

/**
 * Resolves a field chain such as `.a.b`. A missing field is undefined, but reading a field of
 * anything other than a map is an error.
 */
function resolveFields(
  start: unknown,
  operand: Operand & { kind: 'fields' },
  at: SourcePosition,
): unknown {
  let value = start;
  for (const [index, name] of operand.names.entries()) {
    if (!isObject(value)) {
      const path = `${formatOperand(operand.of)}${operand.names
        .slice(0, index)
        .map((each) => `.${each}`)
        .join('')}`;
      const problem = value === undefined || value === null ? "isn't set" : "isn't a map";
      throw new TemplateError(at, `${path || '.'} ${problem}, so it has no field "${name}"`);
    }
    value = Object.hasOwn(value, name) ? value[name] : undefined;
  }
  return value;
}

function formatOperand(operand: Operand): string {
  if (operand.kind === 'variable') return operand.name;
  return operand.kind === 'pipe' ? '(...)' : '';
}

function undefinedVariableError(name: string, at: SourcePosition): TemplateError {
  return new TemplateError(at, `the variable ${name} isn't defined`);
}
