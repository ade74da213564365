import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  findInitializer,
  functionPattern,
  listDescendants,
  listUses,
  type Node,
  resolveVariable,
  splitCall,
} from '../syntax/syntax-tree.ts';
import { neverRight, shows } from './evidence.ts';
import type { Rule } from './rule.ts';

const aliasMessage = msg(
  "Assignment doesn't copy, so changing this variable also changes `{fix}`. Copy it with `structuredClone({fix})`.",
);
const throwMessage = msg("Creating or returning an error doesn't raise it. Write `throw new ...`.");

/** Traps in statements and declarations. */
export const statementRules: readonly Rule[] = [
  {
    name: 'no-aliased-argument',
    on: /^VariableDeclaration/,
    test: findAliased,
    evidence: shows(({ description }, node) =>
      description.includes('changed its argument')
        ? !findInitializer(node.children.at(-1))
        : /\b(modif|mutat|cop(y|ies)|frozen)/.test(description),
    ),
    message: aliasMessage,
  },
  {
    name: 'no-aliased-variable',
    on: /^VariableDeclaration/,
    test: (node) => {
      const original = findAliased(node);
      const value = node.children.at(-1)!;
      return (
        original &&
        findInitializer(value) &&
        listUses(value).some(({ from }) => from > value.from) &&
        original
      );
    },
    evidence: neverRight,
    message: aliasMessage,
  },
  {
    name: 'no-unused-shadow',
    on: /^VariableDeclaration/,
    test: ({ children: [, variable], parent }) =>
      variable &&
      parent?.name === 'Block' &&
      resolveVariable({ ...variable, from: parent.from - 1 })?.parent?.text.startsWith('let ') &&
      !listDescendants(parent).some(
        (each) => each.from > variable.from && each.text === variable.text,
      ) &&
      variable.text,
    evidence: neverRight,
    message: msg(
      'This declares a second `{fix}`, and leaves the outer one unchanged. Remove `let` or `const`.',
    ),
  },
  {
    name: 'no-misleading-indentation',
    on: /^(If|For|While)Statement/,
    test: (node) => {
      const body = node.children.at(-1)!;
      const next = node.parent?.children[node.parent.children.indexOf(node) + 1];
      return (
        body.name !== 'Block' &&
        next &&
        getIndent(body) > getIndent(node) &&
        getIndent(next) === getIndent(body)
      );
    },
    evidence: neverRight,
    message: msg(
      "Indentation doesn't make a block, so only the first statement belongs to this one. Put braces around all of them.",
    ),
  },
  {
    name: 'no-cond-assign',
    on: /^Assignment/,
    test: (node) =>
      node.parent?.parent?.name === 'IfStatement' &&
      node.parent.name === 'ParenthesizedExpression' &&
      !/^(get|find|exec|match|shift|pop)$/.test(splitCall(node.children[2]).property),
    evidence: neverRight,
    message: msg('`=` assigns, even in a condition. Write `===` to compare.'),
  },
  {
    name: 'no-multiple-assignment',
    on: /^VariableDeclaration/,
    test: ({ text, children: [, first] }) =>
      /^(let|var) \w+(, ?\w+)+ ?=/.test(text) &&
      !listUses(first!).some(
        (use) =>
          use.parent?.name === 'ArrayPattern' ||
          (use.parent?.children[0] === use &&
            /^(=|\?\?=|of|in)$/.test(use.parent.children[1]?.text ?? '')),
      ),
    evidence: neverRight,
    message: msg(
      'This assigns only to the last variable. To unpack an array, write `const [a, b] = pair`, and for an object, `const { a, b } = result`.',
    ),
  },
  {
    name: 'no-case-list',
    on: /^CaseLabel/,
    test: (node) =>
      findChild(node, 'SequenceExpression') || node.children[1]?.children[1]?.text === '||',
    evidence: neverRight,
    message: msg('A `case` matches only one value. Write `case a: case b:`.'),
  },
  {
    name: 'no-fallthrough',
    on: /^CaseLabel/,
    test: (node) => {
      const rest = node.parent!.children.filter(({ from }) => from > node.from);
      const count = rest.findIndex(({ name }) => name.endsWith('Label'));
      return (
        count > 0 &&
        !exits(rest[count - 1]) &&
        !/^(BreakStatement|)$/.test(rest[count + 1]?.name ?? '') &&
        !/falls? ?thr/i.test(node.parent!.text)
      );
    },
    evidence: neverRight,
    message: msg(
      'This `case` falls through and runs the next one too. End it with `break` or `return`.',
    ),
  },
  {
    name: 'no-line-break-after-return',
    on: /^ReturnStatement/,
    test: (node) =>
      node.text === 'return' &&
      node.parent?.name === 'Block' &&
      node.parent.children.at(-1) !== node &&
      node.parent.children.at(-1)?.name !== 'FunctionDeclaration',
    evidence: neverRight,
    message: msg(
      'A line break ends `return`, so this returns `undefined`. Start the value on the same line.',
    ),
  },
  {
    name: 'no-unthrown-error',
    on: /^ExpressionStatement/,
    test: ({ text }) => /^new \w*Error\(/.test(text),
    evidence: neverRight,
    message: throwMessage,
  },
  {
    name: 'no-returned-error',
    on: /^ReturnStatement/,
    test: (node) =>
      /^return new \w*Error\(/.test(node.text) &&
      !/Error/.test(findChild(findAncestor(node, functionPattern), 'TypeAnnotation')?.text ?? ''),
    evidence: shows(
      ({ description, calls }) =>
        description.includes('returned an error') ||
        (/\bthrow/.test(description) && /-> \w*Error/.test(calls)),
    ),
    message: throwMessage,
  },
];

/** Returns what a variable is a second name for, if the code goes on to modify it. */
function findAliased({ text, parent, from }: Node): string | false {
  const [, alias, original] =
    /^(?:const|let) (\w+)(?:: [^=]+)? = ((?:this\.#?)?\w+)!?;?$/.exec(text) ?? [];
  // `const log = this.#log` is a deliberate abbreviation.
  if (!alias || !original || original.toLowerCase().includes(alias.toLowerCase())) return false;
  const rest = parent!.text.slice(from - parent!.from + text.length);
  const change = String.raw`(\.\w+|\[\w+\])+( [-+]?= |\+\+)|\.(push|pop|shift|splice|sort|reverse|add|set|delete)\(`;
  return (
    new RegExp(`(?<![\\w.#])${alias}(${change})`).test(rest) &&
    ![alias, original].some((name) => rest.includes(` ${name} = `)) &&
    !parent!.text.includes(`let ${original}`) &&
    original
  );
}

/** Returns the number of spaces before a node, or NaN if it doesn't start its line. */
function getIndent({ file, from }: Node): number {
  const before = file.text.slice(file.text.lastIndexOf('\n', from) + 1, from);
  return before.trim() === '' ? before.length : Number.NaN;
}

function exits(statement: Node | undefined): boolean {
  if (statement?.text.startsWith('while (true)')) return true;
  if (statement?.name === 'Block') return exits(statement.children.at(-1));
  if (statement?.name === 'IfStatement')
    return exits(statement.children[2]) && exits(statement.children[4]);
  return /^(Return|Break|Continue|Throw|Switch|Try)Statement$/.test(statement?.name ?? '');
}
