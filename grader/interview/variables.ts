import type { AnyNode, Identifier, Node } from 'acorn';
import { isFunction, lineOf, listChildren, type Program } from './program.ts';

/**
 * Finds the top-level variables and static fields that may change. A call that uses one can't be
 * replayed, and a question about it wouldn't show all of its input.
 */
export function findModuleState(program: Program): Set<string> {
  const names = program.nodes.flatMap((node) => {
    if (node.type === 'PropertyDefinition' && node.static)
      return program.text(node.key).replace('#', '');
    const isGlobal = node.type === 'VariableDeclarator' && program.isTopLevel(node);
    return isGlobal ? listBindings(node.id).map(({ name }) => name) : [];
  });
  const written = program.nodes.flatMap((node) => {
    const target = findWriteTarget(node, program);
    if (!target || !program.ancestors(node).some(isFunction)) return [];
    return (
      program
        .text(target)
        .split('[')[0]!
        .match(/[\p{ID_Continue}$]+/gu) ?? []
    );
  });
  // An instance or a closure can change without being written to by name.
  const opaque = program.nodes.flatMap((node) => {
    if (node.type !== 'VariableDeclarator' || !node.init || !program.isTopLevel(node)) return [];
    const isBuiltIn =
      /^(new )?(Map|Set|RegExp|Object|Array|Math|Intl|Number|BigInt|String|Text\w+)\b/.test(
        program.text(node.init),
      );
    return /^(New|Call)/.test(node.init.type) && !isBuiltIn
      ? listBindings(node.id).map(({ name }) => name)
      : [];
  });
  return new Set([...names.filter((name) => written.includes(name)), ...opaque]);
}

/** Finds the fields that the student added to remember something from one call to the next. */
export function findOwnState(program: Program): Set<string> {
  const names = program.nodes.flatMap((node) => {
    const target = findWriteTarget(node, program);
    return target && program.findFunction(lineOf(node))
      ? listFields(program.text(target)).slice(0, 1)
      : [];
  });
  const isMethod = (name: string) =>
    program.functions.some((each) => each.className && each.name === name);
  return new Set(names.filter((name) => !program.isStubField(name) && !isMethod(name)));
}

/** Lists the private fields and the fields of `this` that a text mentions. */
export function listFields(text: string): string[] {
  return text.match(/(#|(?<=\bthis\.))[\p{ID_Continue}$]+/gu) ?? [];
}

function findWriteTarget(node: AnyNode, program: Program): Node | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  if (node.type === 'UpdateExpression') return node.argument;
  if (node.type !== 'MemberExpression') return undefined;
  return /^(set|add|push|unshift|splice)$/.test(program.text(node.property))
    ? node.object
    : undefined;
}

/** Lists the variables that a pattern declares. */
export function listBindings(pattern: AnyNode): Identifier[] {
  if (pattern.type === 'Identifier') return [pattern];
  if (pattern.type === 'AssignmentPattern') return listBindings(pattern.left);
  return (pattern.type === 'Property' ? [pattern.value] : listChildren(pattern)).flatMap(
    listBindings,
  );
}

/** Lists the lines in a scope that read a variable or call a function, going by its name. */
export function listUses(program: Program, name: string, scope: Node): number[] {
  const isUse = (node: AnyNode) => {
    const [parent, grandparent] = program.ancestors(node) as [AnyNode, AnyNode];
    if (parent.type === 'Property') return parent.value === node;
    // Only a method is used as a property, and its scope is the whole file.
    if (parent.type === 'MemberExpression' && parent.property === node)
      return parent.computed || scope.type === 'Program';
    const isShadowed = program
      .ancestors(node)
      .some(
        (outer) =>
          isFunction(outer) &&
          outer.start > scope.start &&
          outer.params.flatMap(listBindings).some((id) => id.name === name),
      );
    return (
      !isShadowed &&
      ![parent, grandparent].some((each) => findWriteTarget(each, program)?.start === node.start)
    );
  };
  const uses = program.nodes
    .filter(
      ({ type, start, end }) =>
        type.endsWith('Identifier') && scope.start <= start && end <= scope.end,
    )
    .filter((node) => program.text(node) === name && isUse(node));
  return [...new Set(uses.map(lineOf))];
}
