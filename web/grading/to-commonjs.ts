// Converts an ES module to the CommonJS that the sandbox loads, as esbuild does on a computer.
// Sucrase has such a transform, but it changes what code means: it doesn't hoist imports or
// exported functions, it makes exported constants writable, and a variable named `exports` breaks it.
import type {
  ExportAllDeclaration,
  ExportDefaultDeclaration,
  ExportNamedDeclaration,
  Identifier,
  ImportDeclaration,
  Literal,
  Node,
} from 'acorn';
import { analyze, type ScopeManager, type Variable } from 'eslint-scope';
import type { MappedCode } from '../../grader/browser.ts';
import { type HoistedLine, type Insertion, insertText, prependLines } from './insert-text.ts';
import type { ParsedModule } from './parse-module.ts';

/** The loader's parameters. A module's own variables with these names are renamed. */
const reservedNames = ['exports', 'require', 'module'];

/**
 * Converts a module. The first line has none of the learner's code, so a function's header can go
 * there without shifting any columns. `importMeta` is the source of the `import.meta` object.
 */
export function toCommonJs(parsed: ParsedModule, importMeta: string): MappedCode {
  return new Converter(parsed).convert(importMeta);
}

class Converter {
  private code: string;
  private readonly scopes: ScopeManager;
  private readonly insertions: Insertion[] = [];
  /** The statements that load other modules, in order. */
  private readonly requires: HoistedLine[] = [];
  /** The expression behind each imported and each exported name. */
  private readonly imports = new Map<string, string>();
  private readonly exports = new Map<string, string>();

  constructor(private readonly parsed: ParsedModule) {
    this.code = parsed.code;
    this.scopes = analyze(parsed.program as never, { ecmaVersion: 2026, sourceType: 'module' });
  }

  convert(importMeta: string): MappedCode {
    const { program, parents, missingSemicolons, map } = this.parsed;
    for (const node of program.body) {
      if (node.type === 'ImportDeclaration') this.addImport(node);
    }
    for (const node of program.body) {
      if ('source' in node && node.source) this.addRequire(node, node.source);
      if (node.type === 'ExportAllDeclaration') this.addExportAll(node);
      if (node.type === 'ExportNamedDeclaration') this.addNamedExport(node);
      if (node.type === 'ExportDefaultDeclaration') this.addDefaultExport(node);
    }
    for (const variable of this.scopes.globalScope!.childScopes[0]!.variables)
      this.rename(variable);
    for (const node of parents.keys()) {
      if (node.type === 'MetaProperty' && node.meta.name === 'import') this.replace(node, '__meta');
    }
    // Without these, a line that now starts with a parenthesis would continue the previous one.
    for (const offset of missingSemicolons) this.insert(offset, ';');
    const body = insertText({ code: this.code, map }, this.insertions);
    return prependLines(body, [{ text: this.generateHeader(importMeta) }, ...this.requires]);
  }

  /** The exports are defined before anything is loaded, so that circular imports can use them. */
  private generateHeader(importMeta: string): string {
    const exported = `Object.getOwnPropertyDescriptors(${generateGetters(this.exports)})`;
    return [
      '"use strict"',
      `var __meta=${importMeta}`,
      `var __imports=${generateGetters(this.imports)}`,
      `globalThis.Object.defineProperties(exports,globalThis.${exported})`,
      '',
    ].join(';');
  }

  private addRequire(node: Node, source: Literal): void {
    const text = `var ${getModuleName(node)}=require(${JSON.stringify(source.value)});`;
    this.requires.push({ text, from: source.loc!.start });
    this.replace(node, ';');
  }

  private addImport(node: ImportDeclaration): void {
    for (const specifier of node.specifiers) {
      const name = specifier.type === 'ImportSpecifier' ? getName(specifier.imported) : 'default';
      const isNamespace = specifier.type === 'ImportNamespaceSpecifier';
      const value = isNamespace ? getModuleName(node) : generateAccess(node, name);
      this.imports.set(specifier.local.name, value);
    }
  }

  private addExportAll(node: ExportAllDeclaration): void {
    const module = getModuleName(node);
    if (node.exported) this.exports.set(getName(node.exported), module);
    else this.requires.push({ text: generateExportAll(module) });
  }

  private addNamedExport(node: ExportNamedDeclaration): void {
    const { declaration, specifiers, source, start, end } = node;
    for (const { local, exported } of specifiers) {
      const name = getName(local);
      const value = source ? generateAccess(node, name) : this.getPrefix(name) + name;
      this.exports.set(getName(exported), value);
    }
    const declared = declaration ? this.scopes.getDeclaredVariables(declaration as never) : [];
    for (const { name, scope } of declared) {
      if (scope.type === 'module') this.exports.set(name, this.getPrefix(name) + name);
    }
    this.replace({ start, end: declaration?.start ?? end }, ';');
  }

  private addDefaultExport({ declaration, start, end }: ExportDefaultDeclaration): void {
    const isDeclaration =
      declaration.type === 'FunctionDeclaration' || declaration.type === 'ClassDeclaration';
    const name = isDeclaration ? declaration.id?.name : undefined;
    this.exports.set('default', name ? this.getPrefix(name) + name : '__default');
    const keywords = { start, end: this.code.indexOf('default', start) + 'default'.length };
    this.replace(keywords, name ? '' : 'var __default=');
    this.insert(end, ';');
  }

  private getPrefix(name: string): string {
    if (this.imports.has(name)) return '__imports.';
    return reservedNames.includes(name) ? '__' : '';
  }

  private rename({ name, identifiers, references }: Variable): void {
    const prefix = this.getPrefix(name);
    if (prefix === '') return;
    const uses = [...identifiers, ...references.map(({ identifier }) => identifier)];
    for (const node of new Set(uses as unknown as Identifier[])) this.addPrefix(node, prefix);
  }

  private addPrefix(node: Identifier, prefix: string): void {
    const { parents } = this.parsed;
    const parent = parents.get(node)!;
    if (parent.type.endsWith('Specifier')) return;
    const property = parent.type === 'AssignmentPattern' ? parents.get(parent)! : parent;
    const isShorthand = property.type === 'Property' && property.start === node.start;
    const isCalled =
      parent.type === 'TaggedTemplateExpression' ||
      (parent.type === 'CallExpression' && parent.callee === node);
    this.insert(node.start, prefix);
    if (isShorthand) this.insert(node.start, `${node.name}:`);
    if (!isCalled) return;
    // `(0, a.f)()` calls the function without a `this`.
    this.insert(node.start, '(0,');
    this.insert(node.end, ')');
  }

  private insert(offset: number, text: string): void {
    this.insertions.push({ offset, text });
  }

  /** Blanks out a range, apart from its line breaks, and puts `text` in front of it. */
  private replace({ start, end }: Pick<Node, 'start' | 'end'>, text: string): void {
    const blank = this.code.slice(start, end).replace(/./g, ' ');
    this.code = this.code.slice(0, start) + blank + this.code.slice(end);
    this.insert(start, text);
  }
}

function getName(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value);
}

/** Returns the variable that holds the module that a statement imports. */
function getModuleName(statement: Node): string {
  return `__module${statement.start}`;
}

function generateAccess(statement: Node, name: string): string {
  return `${getModuleName(statement)}[${JSON.stringify(name)}]`;
}

/** Imports and exports are getters, because they're read-only views of variables that can change. */
function generateGetters(bindings: ReadonlyMap<string, string>): string {
  const getters = Array.from(
    bindings,
    ([name, value]) => `get ${JSON.stringify(name)}(){return ${value}}`,
  );
  return `{${getters}}`;
}

function generateExportAll(module: string): string {
  const define = `globalThis.Object.defineProperty(exports,name,{enumerable:true,get:()=>${module}[name]})`;
  return `for(const name in ${module})if(name!=="default"&&!globalThis.Object.hasOwn(exports,name))${define};`;
}
