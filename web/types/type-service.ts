import ts from 'typescript-6';
import { learnerCompilerOptions } from '../../grader/compiler-options.ts';
import { kitFolder, libraryFolder, type Texts } from './type-files.ts';

/** From and to, as offsets in a file's text. */
interface Range {
  readonly from: number;
  readonly to: number;
}

export interface TypeProblem extends Range {
  readonly line: number;
  readonly column: number;
  readonly code: number;
  /** Its first line says what is wrong, and the others say why. */
  readonly message: string;
}

export interface Suggestion {
  readonly name: string;
  /** TypeScript's word, such as `property`. */
  readonly kind: string;
  /** The lower ones are nearer: a local name comes before a global one. */
  readonly rank: number;
  /** What takes the place of the text from `from` on, where the name alone would be wrong: `?.name`. */
  readonly edit?: { readonly from: number; readonly text: string };
}

export interface Description {
  readonly declaration: readonly ts.SymbolDisplayPart[];
  /** The doc comment, in Markdown. */
  readonly comment: string;
}

const kitIndex = `${kitFolder}/index.d.ts`;
const { options } = ts.convertCompilerOptionsFromJson(
  { ...learnerCompilerOptions(kitIndex), moduleDetection: 'force' },
  '/',
);
const preferences: ts.UserPreferences = { includeCompletionsWithInsertText: true };

/** Answers questions about the file that was opened last. */
export class TypeService {
  private path = '';
  private files: Texts = {};
  private readonly service = ts.createLanguageService({
    getCompilationSettings: () => options,
    // The kit declares the globals, such as `console`, also for a file that does not import it.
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

  /** `declarations` are those of the language and of the kit. */
  constructor(private readonly declarations: Texts) {}

  /** `workspace` has this file, and all that it can import. */
  open(path: string, workspace: Texts): void {
    this.path = path;
    this.files = { ...this.declarations, ...workspace };
  }

  /** As `tsc` does, it tells of types only when the syntax is right. */
  check(): TypeProblem[] {
    const syntax = this.service.getSyntacticDiagnostics(this.path);
    const found = syntax.length > 0 ? syntax : this.service.getSemanticDiagnostics(this.path);
    return ts
      .sortAndDeduplicateDiagnostics(found)
      .map(({ file, start = 0, length = 0, code, messageText }) => {
        const { line, character } = file!.getLineAndCharacterOfPosition(start);
        const message = ts.flattenDiagnosticMessageText(messageText, '\n');
        const range = { from: start, to: start + length };
        return { ...range, line: line + 1, column: character + 1, code, message };
      });
  }

  suggest(at: number): Suggestion[] {
    const entries = this.service.getCompletionsAtPosition(this.path, at, preferences)?.entries;
    return (entries ?? [])
      .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
      .map(({ name, kind, sortText, insertText: text, replacementSpan: span }) => ({
        name,
        kind,
        rank: Number.parseInt(sortText, 10) || 99,
        edit: span && { from: span.start, text: text ?? name },
      }));
  }

  describeSuggestion(at: number, name: string): Description | undefined {
    const { service, path } = this;
    const none = undefined;
    const found = service.getCompletionEntryDetails(path, at, name, none, none, preferences, none);
    return found && describe(found);
  }

  describe(at: number): (Description & Range) | undefined {
    const found = this.service.getQuickInfoAtPosition(this.path, at);
    if (!found) return undefined;
    const { start, length } = found.textSpan;
    return { ...describe(found), from: start, to: start + length };
  }
}

function describe(
  found: Pick<ts.QuickInfo, 'displayParts' | 'documentation' | 'tags'>,
): Description {
  const { displayParts = [], documentation, tags = [] } = found;
  const tagged = tags.map(({ name, text }) => `\`@${name}\` ${ts.displayPartsToString(text)}`);
  const comment = [ts.displayPartsToString(documentation), ...tagged].join('\n\n').trim();
  return { declaration: displayParts, comment };
}
