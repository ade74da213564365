import { join } from 'node:path';
import ts from 'typescript-6';
import { courseRoot } from '../../../grader/course-root.ts';

/** Returns a node's new text, or nothing to keep it. `print` returns a child's rewritten text. */
type Visitor = (node: ts.Node, print: (child: ts.Node) => string) => string | false | undefined;

const options: ts.CompilerOptions = {
  lib: ['lib.es2023.d.ts'],
  module: ts.ModuleKind.Preserve,
  types: [],
  paths: { 'course/kit': [join(courseRoot, 'libraries/kit/index.ts')] },
};
const host = ts.createCompilerHost(options);
const libraries = new Map<string, ts.SourceFile | undefined>();

/** A parsed solution. Its methods return new text, and leave the rest of the file as written. */
export class Source {
  readonly file: ts.SourceFile;
  #checker: ts.TypeChecker | undefined;

  constructor(readonly text: string) {
    this.file = ts.createSourceFile('/solution.ts', text, ts.ScriptTarget.Latest, true);
  }

  /** The top-level function declarations. */
  get functions(): ts.FunctionDeclaration[] {
    return this.file.statements.filter(ts.isFunctionDeclaration);
  }

  replace(visit: Visitor): string {
    const print = (node: ts.Node): string => {
      const replacement = visit(node, print);
      if (typeof replacement === 'string') return replacement;
      let result = '';
      let position = node === this.file ? 0 : node.getStart();
      node.forEachChild((child) => {
        result += this.text.slice(position, child.getStart()) + print(child);
        position = child.end;
      });
      return result + this.text.slice(position, node.end);
    };
    return print(this.file);
  }

  remove(nodes: readonly ts.Node[]): string {
    return this.replace((node) => nodes.includes(node) && '');
  }

  /** Starts each function and method with a statement, unless `getStatement` returns nothing. */
  prependToBodies(getStatement: (owner: ts.SignatureDeclaration) => string | undefined): string {
    return this.replace((node) => {
      const { parent } = node;
      if (!ts.isBlock(node)) return;
      if (!ts.isFunctionDeclaration(parent) && !ts.isMethodDeclaration(parent)) return;
      const statement = getStatement(parent);
      return statement && `{\n${statement}${node.getText().slice(1)}`;
    });
  }

  /** Replaces each identifier, outside of imports and exports, by the name for its declaration. */
  rename(getName: (declaration: ts.Declaration) => string | false | undefined): string {
    return this.replace((node) => {
      if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.getText();
      const declaration = ts.isIdentifier(node) && this.findDeclaration(node);
      const name = declaration && getName(declaration);
      if (!name) return;
      return ts.isShorthandPropertyAssignment(node.parent) ? `${node.getText()}: ${name}` : name;
    });
  }

  findDeclaration(name: ts.Node): ts.Declaration | undefined {
    this.#checker ??= createChecker(this.file);
    const symbol =
      this.#checker.getShorthandAssignmentValueSymbol(name.parent) ??
      this.#checker.getSymbolAtLocation(name);
    return symbol?.declarations?.[0];
  }
}

function createChecker(file: ts.SourceFile): ts.TypeChecker {
  const getSourceFile: typeof host.getSourceFile = (name, version) => {
    if (name === file.fileName) return file;
    if (!libraries.has(name)) libraries.set(name, host.getSourceFile(name, version));
    return libraries.get(name);
  };
  return ts.createProgram([file.fileName], options, { ...host, getSourceFile }).getTypeChecker();
}

export function isExported(node: ts.Node): boolean {
  return node.getText().startsWith('export ');
}

/** Lists the values, as opposed to types, that a statement declares. */
export function listDeclaredNames(node: ts.Node): string[] {
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isVariableStatement(node))
    return node.declarationList.declarations.flatMap(({ name }) => listDeclaredNames(name));
  if (ts.isObjectBindingPattern(node))
    return node.elements.flatMap(({ name }) => listDeclaredNames(name));
  return ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node) || ts.isEnumDeclaration(node)
    ? [node.name!.text]
    : [];
}
