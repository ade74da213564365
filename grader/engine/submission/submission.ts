import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ModuleAnswer } from '../../boundary/protocol.ts';
import { hashText } from '../../bundle/hash.ts';
import { listModulePaths } from '../../module-paths.ts';
import type { Place } from '../../verdict/record.ts';
import { codeFrame } from './code-frame.ts';
import {
  type LearnerCode,
  LearnerSyntaxError,
  transformForDebugger,
  transformLearnerFile,
} from './learner-code.ts';
import { quoteCall } from './quote-call.ts';
import { SubmissionFolder } from './submission-folder.ts';
import { SubmissionProblem } from './submission-problem.ts';
import { NeverEnds } from './type-stripper.ts';

const filesCap = 64;

/** How a submission is read. */
export interface SubmissionOptions {
  /** Makes code for a box that lets debuggers in. */
  readonly forDebuggers?: boolean;
  /** Lines that the learner was given. The place of an error is rather in another one. */
  readonly given?: ReadonlySet<string>;
}

/** A learner's folder and the file in it that is graded. Only files below the folder are ever read. */
export class Submission {
  private readonly modules = new Map<string, LearnerCode>();
  private readonly folder: SubmissionFolder;
  /** Of the graded file's text; empty until it is read. */
  hash = '';

  /**
   * `file` is relative to `root`, with `/`. Throws SubmissionProblem when the folder is not there.
   */
  constructor(
    private readonly root: string,
    readonly file: string,
    private readonly options: SubmissionOptions = {},
  ) {
    this.folder = new SubmissionFolder(root);
  }

  /** Reads and transforms the graded file. Throws SubmissionProblem. */
  async entry(): Promise<{ file: string; code: string }> {
    const text = this.folder.read(this.file);
    this.hash = hashText(text);
    return { file: this.file, code: (await this.transformText(this.file, text)).code };
  }

  /** The same for another file of the folder, which plays a part beside the graded one. */
  async part(file: string): Promise<{ file: string; code: string }> {
    return { file, code: (await this.transformText(file, this.folder.read(file))).code };
  }

  /** Another file that the graded code imports: `specifier` as written in the file `from`. Never throws. */
  async module(from: string, specifier: string): Promise<ModuleAnswer> {
    try {
      const file = this.resolve(from, specifier);
      const known = this.modules.get(file);
      if (!known && this.modules.size >= filesCap)
        throw new SubmissionProblem('unreadable', `your code imports more than ${filesCap} files`);
      const { code } = known ?? (await this.transformText(file, this.folder.read(file)));
      return { file, code };
    } catch (error) {
      return { refused: (error as Error).message };
    }
  }

  /**
   * The first place in the learner's own files that a stack names, as they wrote them; if it can be, in a line that they were not
   * given. The stack is what the box says.
   */
  place(stack: string | null): Place | null {
    const places = this.listPlaces(stack);
    return places.find((place) => !this.isGiven(place)) ?? places[0] ?? null;
  }

  /** Up to three other lines of the same file whose calls led to that place, the nearest first. */
  listCallers(stack: string | null): number[] {
    const at = this.place(stack);
    const callers = this.listPlaces(stack).filter(
      (place) => place.file === at?.file && place.line !== at.line && !this.isGiven(place),
    );
    return [...new Set(callers.map(({ line }) => line))].slice(0, 3);
  }

  private listPlaces(stack: string | null): Place[] {
    const ownUrl = `${pathToFileURL(this.root).href}/`;
    const lines = (stack ?? '').slice(0, stackChars).split('\n');
    return lines.flatMap((line) => {
      const said = this.options.forDebuggers ? line.replace(ownUrl, '') : line;
      const [, file, row, column] = frame.exec(said.slice(-frameChars)) ?? [];
      const place = file && this.modules.get(file)?.original(Number(row), Number(column));
      return place ? [{ file, ...place }] : [];
    });
  }

  private isGiven({ file, line }: Place): boolean {
    const text = this.modules.get(file)?.text.split('\n')[line - 1] ?? '';
    return this.options.given?.has(text.trim()) ?? false;
  }

  /** The JavaScript of all files that were read. */
  listCode(): string[] {
    return Array.from(this.modules.values(), ({ code }) => code);
  }

  /** All files that were read, as the learner wrote them. */
  listTexts(): [file: string, text: string][] {
    return Array.from(this.modules, ([file, { text }]) => [file, text]);
  }

  /** What the learner wrote at a place that `place` gave: the whole call that begins there. */
  quote({ file, line, column }: Place): string {
    return quoteCall(this.modules.get(file)?.text ?? '', line, column);
  }

  private resolve(from: string, specifier: string): string {
    const shown = JSON.stringify(specifier.slice(0, 200));
    if (!/^\.{1,2}\//.test(specifier) || !this.modules.has(from))
      throw new SubmissionProblem(
        'missing',
        `${from.slice(0, 200)} imports ${shown}, but you can only import course/kit and your own files (./...)`,
      );
    const wanted = posix.join(posix.dirname(from), specifier);
    const found = listModulePaths(wanted).find(
      (path) => !path.startsWith('../') && this.folder.holds(path),
    );
    if (found) return found;
    if (wanted.endsWith('.json'))
      throw new SubmissionProblem(
        'missing',
        `${from} imports ${shown}, but you can only import .ts files: put the data in one, as \`export const data = ...\``,
      );
    throw new SubmissionProblem(
      'missing',
      `${from} imports ${shown}, but there is no such .ts file in the workspace`,
    );
  }

  private async transformText(file: string, text: string): Promise<LearnerCode> {
    try {
      const code = this.options.forDebuggers
        ? await transformForDebugger(file, text, join(this.root, file))
        : await transformLearnerFile(file, text);
      this.modules.set(file, code);
      return code;
    } catch (error) {
      if (error instanceof NeverEnds)
        throw new SubmissionProblem('unreadable', `${file}: ${error.message}`);
      if (!(error instanceof LearnerSyntaxError)) throw error;
      const { line, column } = error;
      const said = `${file}:${line}:${column}: ${error.message}`;
      const message = [said, codeFrame(text, line, column)].filter(Boolean).join('\n');
      throw new SubmissionProblem('syntax', message, { file, line, column });
    }
  }
}

const stackChars = 16_384;
const frameChars = 400;
/** The end of a line of a stack: `at put (etcd/mvcc-store.ts:1:234)`. */
const frame = /(?:^|[\s(])([^\s():]+\.ts):(\d{1,9}):(\d{1,9})\)?$/;
