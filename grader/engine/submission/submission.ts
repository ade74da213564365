import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { decodeText } from '../../../text/index.ts';
import type { ModuleResponse } from '../../boundary/protocol.ts';
import { hashText } from '../../bundle/hash.ts';
import { isRelativeSpecifier } from '../../solution/list-imports.ts';
import { foldName } from '../../solution/resolve-import.ts';
import { type SourceFile, SourceTree } from '../../solution/source-tree.ts';
import { SubmissionFolder } from '../../solution/submission-folder.ts';
import type { SourceLocation } from '../../verdict/record.ts';
import { formatCodeFrame } from './code-frame.ts';
import {
  type LearnerCode,
  LearnerSyntaxError,
  transformForDebugger,
  transformLearnerFile,
} from './learner-code.ts';
import { quoteCall } from './quote-call.ts';
import { framePattern, listFrames } from './stack-frames.ts';
import { SubmissionProblem } from './submission-problem.ts';
import { ParseTimeoutError } from './type-stripper.ts';

const maxFiles = 64;

export interface SubmissionOptions {
  /** Compiles the code for a sandbox that a debugger can attach to. */
  readonly forDebuggers?: boolean;
  /** Lines that came with the stub. Errors are attributed to other lines where possible. */
  readonly providedLines?: ReadonlySet<string>;
  /** Replaces the text of the graded file. It must have the same imports. */
  readonly source?: string | undefined;
}

/**
 * A learner's directory and the file in it that is graded. Files outside the directory are never
 * read. A file's imports are read along with it, so later saves don't affect them.
 */
export class Submission {
  private readonly modules = new Map<string, LearnerCode>();
  private readonly sources = new Map<string, SourceFile>();
  private readonly syntaxErrors = new Map<string, SubmissionProblem>();
  private readonly tree: SourceTree;
  /** Hash of the graded file's source. Empty until the file has been read. */
  hash = '';

  /**
   * `file` is relative to `root` and uses `/`. Throws SubmissionProblem if the directory doesn't
   * exist.
   */
  constructor(
    private readonly root: string,
    readonly file: string,
    private readonly options: SubmissionOptions = {},
  ) {
    if (!existsSync(root))
      throw new SubmissionProblem('missing', `the directory ${root} doesn't exist`);
    this.tree = new SourceTree(new SubmissionFolder(root));
  }

  /** Reads and compiles the graded file. Throws SubmissionProblem. */
  async readEntry(): Promise<{ file: string; code: string }> {
    const entry = await this.readPart(this.file);
    this.hash = hashText(this.getText(this.file));
    return entry;
  }

  /**
   * Reads and compiles another exercise's file that runs alongside the graded one. Throws
   * SubmissionProblem.
   */
  async readPart(file: string): Promise<{ file: string; code: string }> {
    for (const [path, source] of this.tree.readSolution(file)) this.sources.set(path, source);
    return { file, code: (await this.compile(file, this.getText(file))).code };
  }

  /** Resolves and compiles the import `specifier` in the file `from`. Never throws. */
  async importModule(from: string, specifier: string): Promise<ModuleResponse> {
    try {
      const file = this.resolve(from, specifier);
      const cached = this.modules.get(file);
      if (!cached && this.modules.size >= maxFiles)
        throw new SubmissionProblem(
          'unreadable',
          `your code imports more than ${maxFiles} files: merge some of them`,
        );
      const { code } = cached ?? (await this.compile(file, this.getText(file)));
      return { file, code };
    } catch (error) {
      return { rejected: (error as Error).message };
    }
  }

  /** Returns the syntax error in an imported file that made loading fail with this message. */
  findSyntaxError(message: string): SubmissionProblem | undefined {
    return [...this.syntaxErrors].find(([summary]) => message.includes(summary))?.[1];
  }

  /**
   * Maps a stack trace from the sandbox to its first location in the learner's source files,
   * preferring lines that the learner wrote over provided ones.
   */
  locate(stack: string | null): SourceLocation | null {
    const locations = this.listLocations(stack);
    return locations.find((location) => !this.isProvidedLine(location)) ?? locations[0] ?? null;
  }

  /**
   * Returns up to three other lines in the same file whose calls led to the error's location,
   * nearest first.
   */
  listCallers(stack: string | null): number[] {
    const errorLocation = this.locate(stack);
    const callers = this.listLocations(stack).filter(
      (location) =>
        location.file === errorLocation?.file &&
        location.line !== errorLocation.line &&
        !this.isProvidedLine(location),
    );
    return [...new Set(callers.map(({ line }) => line))].slice(0, 3);
  }

  private listLocations(stack: string | null): SourceLocation[] {
    return listFrames(stack ?? '').flatMap((line) => {
      const [, frame, row, column] = framePattern.exec(line)!;
      const file = frame && this.findFileOfFrame(frame);
      const location = file && this.modules.get(file)?.original(Number(row), Number(column));
      return location ? [{ file, ...location }] : [];
    });
  }

  /** A path may contain spaces and parentheses, so only the known paths show where it starts. */
  private findFileOfFrame(frame: string): string | undefined {
    const endsWith = (name: string): boolean =>
      frame.endsWith(name) && /(?:^|[\s(])$/.test(frame.slice(0, -name.length));
    const toUrl = (file: string): string => pathToFileURL(join(this.root, file)).href;
    return [...this.modules.keys()]
      .filter((file) => endsWith(file) || (this.options.forDebuggers && endsWith(toUrl(file))))
      .sort((a, b) => b.length - a.length)[0];
  }

  private isProvidedLine({ file, line }: SourceLocation): boolean {
    const text = this.modules.get(file)?.text.split('\n')[line - 1] ?? '';
    return this.options.providedLines?.has(text.trim()) ?? false;
  }

  /** Returns the compiled JavaScript of every file read so far. */
  listCode(): string[] {
    return Array.from(this.modules.values(), ({ code }) => code);
  }

  /** Returns the original source of every file read so far. */
  listSources(): [file: string, text: string][] {
    return Array.from(this.modules, ([file, { text }]) => [file, text]);
  }

  /** Returns the source of the whole call that starts at a location returned by `locate`. */
  quote({ file, line, column }: SourceLocation): string {
    return quoteCall(this.modules.get(file)?.text ?? '', line, column);
  }

  private resolve(from: string, specifier: string): string {
    const reject = (reason: string): Error =>
      new Error(
        `${from.slice(0, 200)} imports ${JSON.stringify(specifier.slice(0, 200))}, but ${reason}`,
      );
    if (!isRelativeSpecifier(specifier) || !this.modules.has(from))
      throw reject('you can only import course/kit and your own files (./...)');
    const found = this.sources
      .get(from)!
      .imports.find((each) => each.specifier === specifier && !each.isTypeOnly);
    if (!found)
      throw reject("a path can't be computed: write `import ... from` at the top of the file");
    if (found.rejected !== undefined) throw reject(found.rejected);
    const { file } = found;
    const twin = [...this.sources.keys()].find(
      (other) => other !== file && foldName(other) === foldName(file),
    );
    if (twin) throw reject(`macOS and Windows can't tell ${file} from ${twin}: rename one of them`);
    return file;
  }

  /** Returns the source of a file that has been read. */
  getText(file: string): string {
    if (file === this.file && this.options.source !== undefined) return this.options.source;
    const { content } = this.sources.get(file)!;
    if (content instanceof Error) throw content;
    return decodeText(content);
  }

  private async compile(file: string, text: string): Promise<LearnerCode> {
    try {
      const code = this.options.forDebuggers
        ? await transformForDebugger(file, text, join(this.root, file))
        : await transformLearnerFile(file, text);
      this.modules.set(file, code);
      return code;
    } catch (error) {
      if (error instanceof ParseTimeoutError)
        throw new SubmissionProblem('unreadable', `${file}: ${error.message}`);
      if (!(error instanceof LearnerSyntaxError)) throw error;
      const { line, column } = error;
      const summary = `${file}:${line}:${column}: ${error.message}`;
      const message = [summary, formatCodeFrame(text, line, column)].filter(Boolean).join('\n');
      const problem = new SubmissionProblem('syntax', message, { file, line, column });
      this.syntaxErrors.set(summary, problem);
      throw problem;
    }
  }
}
