import { Evaluator, type Scope } from './evaluate.ts';
import type { Branch, Node } from './nodes.ts';
import type { NamedTemplates } from './parse-template.ts';
import { type SourcePosition, TemplateError } from './template-error.ts';
import { formatTemplateValue, getRangeEntries, isEmpty } from './values.ts';
import { Variables } from './variables.ts';

const maxIncludeDepth = 100;

/** Renders parsed templates to text. */
export class TemplateRenderer {
  readonly #definitions: NamedTemplates;
  readonly #evaluator = new Evaluator((name, dot, at) => this.render(name, dot, at));
  #depth = 0;

  constructor(definitions: NamedTemplates) {
    this.#definitions = definitions;
  }

  /**
   * Renders the named template. `at` is the call site, for error messages. Throws TemplateError.
   */
  render(name: string, dot: unknown, at: SourcePosition = { file: name, line: 1 }): string {
    const body = this.#definitions.get(name);
    if (!body) throw new TemplateError(at, `there is no template named ${JSON.stringify(name)}`);
    if (this.#depth >= maxIncludeDepth)
      throw new TemplateError(at, `${name} includes itself endlessly`);
    this.#depth++;
    try {
      return this.#renderAll(body, { dot, variables: new Variables().declare('$', dot) });
    } finally {
      this.#depth--;
    }
  }

  #renderAll(body: readonly Node[], scope: Scope): string {
    return body.map((node) => this.#renderNode(node, scope)).join('');
  }

  #renderNode(node: Node, scope: Scope): string {
    switch (node.kind) {
      case 'text':
        return node.text;
      case 'print': {
        const value = this.#evaluator.evaluate(node.pipe, scope);
        return node.pipe.variables.length > 0 ? '' : formatTemplateValue(value);
      }
      case 'template': {
        const dot = node.pipe && this.#evaluator.evaluate(node.pipe, scope);
        return this.render(node.name, dot, node.at);
      }
      default:
        return this.#renderBranches(node.kind, node.branches, scope);
    }
  }

  #renderBranches(
    kind: 'if' | 'with' | 'range',
    branches: readonly Branch[],
    scope: Scope,
  ): string {
    const inner = { ...scope, variables: scope.variables.createChild() };
    for (const { pipe, body } of branches) {
      if (!pipe) return this.#renderAll(body, inner);
      const value = this.#evaluator.evaluate(pipe, inner);
      if (isEmpty(value)) continue;
      if (kind !== 'range')
        return this.#renderAll(body, kind === 'with' ? { ...inner, dot: value } : inner);
      const entries = getRangeEntries(value);
      if (!entries)
        throw new TemplateError(
          pipe.at,
          `"range" expects a list, but got ${formatTemplateValue(value)}`,
        );
      return entries
        .map((entry) => this.#renderIteration(body, inner, pipe.variables, entry))
        .join('');
    }
    return '';
  }

  /**
   * Renders one iteration of a `range`. A single variable receives the value, and two receive the
   * key and the value.
   */
  #renderIteration(
    body: readonly Node[],
    scope: Scope,
    names: readonly string[],
    [key, value]: readonly [unknown, unknown],
  ): string {
    const variables = scope.variables.createChild();
    const values = names.length > 1 ? [key, value] : [value];
    for (const [index, name] of names.entries()) variables.declare(name, values[index]);
    return this.#renderAll(body, { dot: value, variables });
  }
}
