import ts from 'typescript-6';
import { learnerCompilerOptions } from '../../grader/compiler-options.ts';
import { type FileContents, kitFolder, libraryFolder } from './type-files.ts';

/** A range of character offsets in a file. */
interface Range {
  readonly from: number;
  readonly to: number;
}

export interface TypeProblem extends Range {
  readonly line: number;
  readonly column: number;
  readonly code: number;
  /** The first line states the error, and any others explain it. */
  readonly message: string;
}

export interface Suggestion {
  readonly name: string;
  /** TypeScript's element kind, such as `property`. */
  readonly kind: string;
  /** Lower ranks sort first, so a local name comes before a global one. */
  readonly rank: number;
  /**
   * The replacement for the text starting at `from`, if inserting only the name would be wrong, as
   * with `?.name`.
   */
  readonly edit?: { readonly from: number; readonly text: string };
}

export interface Description {
  readonly declaration: readonly ts.SymbolDisplayPart[];
  /** The doc comment, in Markdown. */
  readonly comment: string;
}

const kitIndex = `${kitFolder}/index.d.ts`;
const { options } = ts.convertCompilerOptionsFromJson(learnerCompilerOptions(kitIndex), '/');
const preferences: ts.UserPreferences = { includeCompletionsWithInsertText: true };

/** Provides diagnostics, completions and hover info for the most recently opened file. */
export class TypeService {
  private path = '';
  private files: FileContents = {};
  private readonly service = ts.createLanguageService({
    getCompilationSettings: () => options,
    // Always include the kit, because it declares globals such as `console`.
    getScriptFileNames: () => [this.path, kitIndex],
    getScriptVersion: (path) => this.files[path] ?? '',
    getScriptSnapshot: (path) =>
      path in this.files ? ts.ScriptSnapshot.fromString(this.files[path]!) : undefined,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => `${libraryFolder}/lib.d.ts`,
    useCaseSensitiveFileNames: () => true,
    fileExists: (path) => path in this.files,
    readFile: (path) => this.files[path],
  });

  /** `declarations` holds TypeScript's lib files and the kit's types. */
  constructor(private readonly declarations: FileContents) {}

  /** Opens a file. `workspace` must contain it and everything it can import. */
  open(path: string, workspace: FileContents): void {
    this.path = path;
    this.files = { ...this.declarations, ...workspace };
  }

  /**
   * Returns the file's errors. Like `tsc`, it only reports type errors if there are no syntax
   * errors.
   */
  check(): TypeProblem[] {
    const syntax = this.service.getSyntacticDiagnostics(this.path);
    const diagnostics = syntax.length > 0 ? syntax : this.service.getSemanticDiagnostics(this.path);
    return ts
      .sortAndDeduplicateDiagnostics(diagnostics)
      .map(({ file, start = 0, length = 0, code, messageText }) => {
        const { line, character } = file!.getLineAndCharacterOfPosition(start);
        const message = ts.flattenDiagnosticMessageText(messageText, '\n');
        const range = { from: start, to: start + length };
        return { ...range, line: line + 1, column: character + 1, code, message };
      });
  }

  suggest(offset: number): Suggestion[] {
    const entries = this.service.getCompletionsAtPosition(this.path, offset, preferences)?.entries;
    return (entries ?? [])
      .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
      .map(({ name, kind, sortText, insertText: text, replacementSpan: span }) => ({
        name,
        kind,
        rank: Number.parseInt(sortText, 10) || 99,
        edit: span && { from: span.start, text: text ?? name },
      }));
  }

  describeSuggestion(offset: number, name: string): Description | undefined {
    const { service, path } = this;
    const none = undefined;
    const info = service.getCompletionEntryDetails(
      path,
      offset,
      name,
      none,
      none,
      preferences,
      none,
    );
    return info && describe(info);
  }

  describe(offset: number): (Description & Range) | undefined {
    const info = this.service.getQuickInfoAtPosition(this.path, offset);
    if (!info) return undefined;
    const { start, length } = info.textSpan;
    return { ...describe(info), from: start, to: start + length };
  }
}

function describe(
  info: Pick<ts.QuickInfo, 'displayParts' | 'documentation' | 'tags'>,
): Description {
  const { displayParts = [], documentation, tags = [] } = info;
  const tagged = tags.map(({ name, text }) => `\`@${name}\` ${ts.displayPartsToString(text)}`);
  const comment = [ts.displayPartsToString(documentation), ...tagged].join('\n\n').trim();
  return { declaration: displayParts, comment };
}
