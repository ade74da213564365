import ts from 'typescript-6';
import { isExported, listDeclaredNames, type Source } from './source.ts';

/** Returns a file's new text, or the same text if the rewrite doesn't apply to it. */
export type Rewrite = (source: Source) => string;

/** What the `top-level logging` style prints. It's in lowercase in the source. */
export const topLevelOutput = 'THE FILE HAS LOADED';

/** Rewrites that keep a solution correct. They're applied in this order. */
export const styles: Readonly<Record<string, Rewrite>> = {
  'detached methods': detachMethods,
  'a Map keyed by objects': lookUpByIdentity,
  'a namespace import': (source) =>
    `import * as kit from 'course/kit';\n${source.rename(
      (node) => ts.isImportSpecifier(node) && `kit.${(node.propertyName ?? node.name).text}`,
    )}`,
  'names from CommonJS': (source) => renameHelpers(source, ['exports', 'require', 'module']),
  'names of globals': (source) => renameHelpers(source, ['name', 'process', 'close', 'self']),
  'standard globals': (source) =>
    `const bytes = new TextEncoder().encode(new URL('http://hi/').hostname);
    const greeting = atob(btoa(globalThis.structuredClone(new TextDecoder().decode(bytes))));
    ${source.prependToBodies(() => "if (greeting !== 'hi') throw new Error(greeting);")}`,
  'using declarations': (source) =>
    `let openScopes = 0;
    const openScope = () => (openScopes++, { [Symbol.dispose]: () => openScopes-- });
    { using scope = openScope(); }
    ${source.prependToBodies(() => "if (openScopes) throw new Error('not disposed');")}`,
  'parameter properties': useParameterProperties,
  'properties instead of #private': (source) =>
    source.replace((node) => ts.isPrivateIdentifier(node) && node.text.replace('#', '_')),
  'methods as class fields': useArrowFields,
  'arrow constants': useArrowConstants,
  'an enum': (source) => moveStringsToEnum(source, 'enum', 'Word'),
  'a const enum': (source) => moveStringsToEnum(source, 'const enum', 'Term'),
  'an export list': useExportList,
  'import.meta': ({ text }) => `${text}\nif (import.meta.main) throw new Error('not imported');`,
  'top-level logging': ({ text }) =>
    `${text}\nconsole.log('${topLevelOutput.toLowerCase()}'.toUpperCase());`,
};

/** Rewrites of every file in a solution, which are applied after its layout. */
export const formats: Readonly<Record<string, Rewrite>> = {
  'no semicolons': ({ text }) => text.replace(/;$(?!\s*[([`*{/])/gm, ''),
  'a shebang': ({ text }) => `#!/usr/bin/env node\n${text}`,
  'CRLF line endings': ({ text }) => text.replaceAll('\n', '\r\n'),
  'a byte order mark': ({ text }) => (text.startsWith('#!') ? text : `\uFEFF${text}`),
};

/** Rewrites that throw in an ES module, but not in a sloppy script or with a browser's globals. */
export const mistakes: Readonly<Record<string, Rewrite>> = {
  'an undeclared variable': (source) => source.prependToBodies(() => 'for (counter of [1]) {}'),
  'an undeclared `name`': (source) =>
    `function remember() { name = 'web'; }\n${source.prependToBodies(() => 'remember();')}`,
  'a write to a frozen object': (source) =>
    source.prependToBodies(() => 'Object.freeze({ count: 0 }).count = 1;'),
};

/** A correct rewrite that some places can't run. */
export interface Limitation {
  readonly rewrite: Rewrite;
  /** `everywhere` means in the terminal, the class and the browser. Plain vitest runs them all. */
  readonly rejected: 'in the browser' | 'everywhere';
  /** Text on the line that the error must point to. */
  readonly line: string;
  /** The way out that the error must offer. */
  readonly advice: RegExp;
}

/** The only correct rewrites that may be rejected. */
export const limitations: Readonly<Record<string, Limitation>> = {
  'a namespace': {
    rewrite: moveHelpersToNamespace,
    rejected: 'in the browser',
    line: 'namespace Helpers',
    advice: /move its contents to the top level/,
  },
  'an EventTarget': {
    rewrite: ({ text }) => `${text}\nnew EventTarget().dispatchEvent(new Event('load'));`,
    rejected: 'everywhere',
    line: 'new EventTarget',
    advice: /keep their listeners in an array/,
  },
};

/** Calls the methods of kit objects and dependencies without `this`, as destructuring does. */
function detachMethods(source: Source): string {
  return source.replace((node, print) => {
    if (!ts.isPropertyAccessExpression(node) || ts.isOptionalChain(node)) return;
    if (!ts.isCallExpression(node.parent) || node.parent.expression !== node) return;
    if (/^(this|super)$/.test(node.expression.getText())) return;
    // Event handlers and controllers are the caller's own objects, and may need `this`.
    if (/^(onAdd|onUpdate|onDelete|sync)$/.test(node.name.text)) return;
    const method = source.findDeclaration(node.name);
    if (!method || method.getSourceFile().isDeclarationFile) return;
    if (method.getSourceFile() === source.file && !ts.isTypeElement(method)) return;
    // The object may be an instance of the file's own class, whose methods do need `this`.
    const type = ts.isInterfaceDeclaration(method.parent) && method.parent.name.text;
    if (new RegExp(`implements ${type}\\b`).test(source.text)) return;
    return `(0, ${print(node.expression)}.${node.name.text})`;
  });
}

/** In a function that takes a Node and a snapshot that includes it, finds the Node by identity. */
function lookUpByIdentity(source: Source): string {
  return source.prependToBodies(({ parameters }) => {
    const findParameter = (type: string) =>
      parameters.find((each) => each.type?.getText() === type)?.name.getText();
    const node = findParameter('Node');
    const snapshot = findParameter('Snapshot');
    const byNode = `new Map((${snapshot}).nodeInfos.map((info) => [info.node, info]))`;
    return node && snapshot && `${node} = ${byNode}.get(${node})!.node;`;
  });
}

function listHelpers(source: Source): ts.FunctionDeclaration[] {
  return source.functions.filter((each) => !isExported(each));
}

/** Gives the last helper functions those of the names that the file doesn't use yet. */
function renameHelpers(source: Source, names: readonly string[]): string {
  const unused = names.filter((name) => !new RegExp(`(?<!\\.)\\b${name}\\b`).test(source.text));
  const helpers: ts.Node[] = listHelpers(source).reverse();
  return source.rename((declaration) => unused[helpers.indexOf(declaration)]);
}

function useParameterProperties(source: Source): string {
  const isConverted = (node: ts.Node, name: string) => {
    const owner = ts.findAncestor(node, ts.isClassDeclaration);
    const init = owner?.members.find(ts.isConstructorDeclaration);
    return (
      init?.parameters.some((each) => each.name.getText() === name) &&
      init.getText().includes(`this.#${name} = ${name};`) &&
      !owner?.members.some((each) => each.name?.getText() === name)
    );
  };
  return source.replace((node) => {
    if (ts.isPrivateIdentifier(node))
      return isConverted(node, node.text.slice(1)) && node.text.slice(1);
    if (ts.isParameter(node) && ts.isConstructorDeclaration(node.parent))
      return isConverted(node, node.name.getText()) && `private ${node.getText()}`;
    if (ts.isPropertyDeclaration(node))
      return isConverted(node, node.name.getText().slice(1)) && '';
    const assigned = ts.isExpressionStatement(node) && /^this\.#(\w+) = \1;$/.exec(node.getText());
    return !!assigned && isConverted(node, assigned[1]!) && '';
  });
}

function toArrow(node: ts.FunctionDeclaration | ts.MethodDeclaration): string {
  const signature = node.getSourceFile().text.slice(node.name!.end, node.body!.pos);
  return `${node.name!.getText()} = ${signature} => ${node.body!.getText()};`;
}

/** The new fields come first, because other fields' initializers may call them. */
function useArrowFields(source: Source): string {
  return source.replace((node) => {
    if (!ts.isClassDeclaration(node)) return;
    const isMethod = (member: ts.Node): member is ts.MethodDeclaration =>
      ts.isMethodDeclaration(member) && !member.modifiers && !member.asteriskToken;
    return [
      source.text.slice(node.getStart(), node.members.pos),
      ...node.members.filter(isMethod).map(toArrow),
      ...node.members.filter((each) => !isMethod(each)).map((each) => each.getText()),
      '}',
    ].join('\n');
  });
}

/** The constants come first, because they aren't hoisted. */
function useArrowConstants(source: Source): string {
  const functions = source.functions.filter(({ asteriskToken }) => !asteriskToken);
  const constants = functions.map(
    (each) => `${isExported(each) ? 'export ' : ''}const ${toArrow(each)}\n`,
  );
  return constants.join('') + source.remove(functions);
}

function moveHelpersToNamespace(source: Source): string {
  const helpers = listHelpers(source);
  if (helpers.length === 0) return source.text;
  return `namespace Helpers {\n${helpers.map((each) => `export ${each.getText()}\n`).join('')}}
    const { ${helpers.flatMap(listDeclaredNames)} } = Helpers;\n${source.remove(helpers)}`;
}

function moveStringsToEnum(source: Source, keyword: string, name: string): string {
  const members: string[] = [];
  const text = source.replace((node) => {
    if (!ts.isStringLiteral(node)) return;
    const contexts = [ts.isBinaryExpression, ts.isReturnStatement, ts.isCaseClause];
    if (!contexts.some((matches) => matches(node.parent))) return;
    const member = `Value${members.length}`;
    members.push(`${member} = ${node.getText()}`);
    return `${name}.${member}`;
  });
  return members.length > 0 ? `${keyword} ${name} { ${members} }\n${text}` : text;
}

function useExportList(source: Source): string {
  const exported: ts.Node[] = source.file.statements.filter(
    (each) => isExported(each) && listDeclaredNames(each).length > 0,
  );
  const text = source.replace(
    (node) => exported.includes(node) && node.getText().replace('export ', ''),
  );
  return `${text}\nexport { ${exported.flatMap(listDeclaredNames)} };`;
}
