import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ModuleResponse } from '../../boundary/protocol.ts';
import { hashText } from '../../bundle/hash.ts';
import { listModulePaths } from '../../module-paths.ts';
import type { SourceLocation } from '../../verdict/record.ts';
import { formatCodeFrame } from './code-frame.ts';
import {
  type LearnerCode,
  LearnerSyntaxError,
  transformForDebugger,
  transformLearnerFile,
} from './learner-code.ts';
import { quoteCall } from './quote-call.ts';
import { SubmissionFolder } from './submission-folder.ts';
import { SubmissionProblem } from './submission-problem.ts';
import { ParseTimeoutError } from './type-stripper.ts';

const maxFiles = 64;

export interface SubmissionOptions {
  /** Compiles the code for a sandbox that a debugger can attach to. */
  readonly forDebuggers?: boolean;
  /** Lines that came with the stub. Errors are attributed to other lines where possible. */
  readonly providedLines?: ReadonlySet<string>;
}

/**
 * A learner's directory and the file in it that is graded. Files outside the directory are never
 * read.
 */
export class Submission {
  private readonly modules = new Map<string, LearnerCode>();
  private readonly folder: SubmissionFolder;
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
    this.folder = new SubmissionFolder(root);
  }

  /** Reads and compiles the graded file. Throws SubmissionProblem. */
  async readEntry(): Promise<{ file: string; code: string }> {
    const text = this.folder.read(this.file);
    this.hash = hashText(text);
    return { file: this.file, code: (await this.compile(this.file, text)).code };
  }

  /**
   * Reads and compiles another exercise's file that runs alongside the graded one. Throws
   * SubmissionProblem.
   */
  async readPart(file: string): Promise<{ file: string; code: string }> {
    return { file, code: (await this.compile(file, this.folder.read(file))).code };
  }

  /** Resolves and compiles the import `specifier` in the file `from`. Never throws. */
  async importModule(from: string, specifier: string): Promise<ModuleResponse> {
    try {
      const file = this.resolve(from, specifier);
      const cached = this.modules.get(file);
      if (!cached && this.modules.size >= maxFiles)
        throw new SubmissionProblem('unreadable', `your code imports more than ${maxFiles} files`);
      const { code } = cached ?? (await this.compile(file, this.folder.read(file)));
      return { file, code };
    } catch (error) {
      return { rejected: (error as Error).message };
    }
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
    const rootUrl = `${pathToFileURL(this.root).href}/`;
    const lines = (stack ?? '').slice(0, maxStackChars).split('\n');
    return lines.flatMap((line) => {
      const frame = this.options.forDebuggers ? line.replace(rootUrl, '') : line;
      const [, file, row, column] = framePattern.exec(frame.slice(-maxFrameChars)) ?? [];
      const location = file && this.modules.get(file)?.original(Number(row), Number(column));
      return location ? [{ file, ...location }] : [];
    });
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
    const quoted = JSON.stringify(specifier.slice(0, 200));
    if (!/^\.{1,2}\//.test(specifier) || !this.modules.has(from))
      throw new SubmissionProblem(
        'missing',
        `${from.slice(0, 200)} imports ${quoted}, but you can only import course/kit and your own files (./...)`,
      );
    const target = posix.join(posix.dirname(from), specifier);
    const resolved = listModulePaths(target).find(
      (path) => !path.startsWith('../') && this.folder.hasFile(path),
    );
    if (resolved) return resolved;
    if (target.endsWith('.json'))
      throw new SubmissionProblem(
        'missing',
        `${from} imports ${quoted}, but you can only import .ts files: put the data in one, as \`export const data = ...\``,
      );
    throw new SubmissionProblem(
      'missing',
      `${from} imports ${quoted}, but there is no such .ts file in the workspace`,
    );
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
      throw new SubmissionProblem('syntax', message, { file, line, column });
    }
  }
}

const maxStackChars = 16_384;
const maxFrameChars = 400;
/** Matches the end of a stack frame, such as `at put (etcd/mvcc-store.ts:1:234)`. */
const framePattern = /(?:^|[\s(])([^\s():]+\.ts):(\d{1,9}):(\d{1,9})\)?$/;
