import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  listDefinitions,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
} from '../syntax/syntax-tree.ts';
import { globals, lookUp, methods, statics } from './equivalents.ts';
import { alwaysThrows, neverRight, throws } from './evidence.ts';
import { inferType, is } from './infer-type.ts';
import type { Rule } from './rule.ts';

/** Traps in using the names of another language. */
export const nameRules: readonly Rule[] = [
  {
    name: 'no-foreign-global',
    on: /^VariableName/,
    test: (node) =>
      lookUp(globals, node.text) && !mayBeDeclared(node) && lookUp(globals, node.text),
    evidence: alwaysThrows,
    message: msg("JavaScript doesn't define `{name}`. Write `{fix}`."),
  },
  {
    name: 'block-scoped-var',
    on: /^VariableName/,
    test: (node) =>
      !resolveVariable(node) &&
      // For a plain assignment, the failure's own message has the fix.
      !isAssigned(node) &&
      (listDefinitions(node).some(({ parent }) => parent?.name === 'VariableDeclaration') ||
        (node.parent?.name === 'AssignmentExpression' && node.parent.children[0] === node)),
    evidence: throws(({ text }) => ` ${text} is not defined`),
    message: msg(
      'A variable must be declared, and exists only inside its braces. Write `let {name}` in a block that contains all of its uses.',
    ),
  },
  {
    name: 'require-private-hash',
    on: /^PropertyName/,
    test: ({ text, parent, file }) => {
      const body = findAncestor(parent!, /^ClassBody$/);
      const isDeclared = (name: string) =>
        file.definitions.get(name)?.some((each) => each.parent?.parent === body);
      return (
        splitAccess(parent).object?.text === 'this' &&
        isDeclared(`#${text}`) &&
        (!isDeclared(text) ||
          (parent!.parent?.name === 'AssignmentExpression' &&
            parent!.parent.children[0] === parent &&
            !body?.text.includes(`set ${text}(`) &&
            body?.text.includes(`get ${text}(`)))
      );
    },
    evidence: neverRight,
    message: msg('The `#` is part of a private name. Write `this.#{name}`.'),
  },
  {
    name: 'no-java-static',
    on: /^Member/,
    test: ({ text }) => lookUp(statics, text),
    evidence: neverRight,
    message: msg("This doesn't do what it does in Java. Write `{fix}`."),
  },
  {
    name: 'valid-size-property',
    on: /^PropertyName/,
    test: ({ text, parent }) => /^(length|size)$/.test(text) && findSizeFix(parent!),
    evidence: neverRight,
    message: msg("This isn't how to get the size of this value. Write `{fix}`."),
  },
  {
    name: 'no-foreign-method',
    on: /^PropertyName/,
    test: ({ text, parent }) => {
      if (parent?.parent?.name !== 'CallExpression') return false;
      const { object } = splitAccess(parent);
      const kind = (['array', 'map', 'set', 'string'] as const).find((each) => is(object, each));
      if (text === 'equals')
        return kind === 'string' || /^['"]/.test(splitCall(parent.parent).args[0]?.text ?? '')
          ? 'a === b'
          : 'deepEqual(a, b)';
      return (
        lookUp(methods[kind ?? (is(object, 'object') ? 'object' : 'array')], text) ??
        lookUp({ ...methods.string, ...methods.object }, text)
      );
    },
    evidence: throws(({ text }) => `.${text} is not a function`),
    message: msg('This value has no method `{name}`. Write `{fix}`.'),
  },
  {
    name: 'no-property-call',
    on: /^PropertyName/,
    test: ({ parent }) =>
      parent?.parent?.name === 'CallExpression' &&
      is(parent, 'number', 'string', 'boolean', 'array', 'object'),
    evidence: throws(({ text }) => `.${text} is not a function`),
    message: msg('`{name}` is a property, not a method. Remove the parentheses.'),
  },
];

/** Returns whether a name is the target of `=`, or a loop's variable. */
function isAssigned(node: Node): boolean {
  const [target, operator] = node.parent?.children ?? [];
  return (
    target === node &&
    /^(AssignmentExpression|For(Of|In)Spec)$/.test(node.parent!.name) &&
    /^(=|of|in)$/.test(operator?.text ?? '')
  );
}

/** Also allows for what `resolveVariable` misses: `var` and destructuring. */
function mayBeDeclared(node: Node): boolean {
  const mayDeclare = ({ name, parent }: Node) =>
    /^(var|PatternProperty)$/.test(name) && parent?.text.split(/\W+/).includes(node.text);
  return !!resolveVariable(node) || node.file.nodes.some(mayDeclare);
}

function findSizeFix(access: Node): string | false {
  const { object, property } = splitAccess(access);
  const isCalled = access.parent?.name === 'CallExpression';
  if (is(object, 'map', 'set')) return (isCalled || property !== 'size') && '.size';
  if (is(object, 'array', 'string')) return (isCalled || property !== 'length') && '.length';
  return (
    is(object, 'object') && inferType(object).includes('Record<') && 'Object.keys(object).length'
  );
}
