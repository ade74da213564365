import { decodeText } from '../../text/index.ts';
import { SubmissionProblem } from '../engine/submission/submission-problem.ts';
import { maxFileBytes } from '../max-file-size.ts';
import { listRelativeImports, type RelativeImport } from './list-imports.ts';
import { classifyProjectPath, isProjectEntry } from './project-paths.ts';
import { type DirectoryEntry, foldName, type Resolution, resolveImport } from './resolve-import.ts';

/** Access to a learner's files. Paths are relative and use `/`. */
export interface FileSource {
  /** `dir` is empty or ends in a slash. A missing directory has no entries. */
  list(dir: string): readonly DirectoryEntry[];
  /** Throws SubmissionProblem. */
  read(file: string): Buffer;
}

/** One file of a solution. */
export interface SourceFile {
  /** Its bytes, or why they can't be read. */
  readonly content: Buffer | SubmissionProblem;
  readonly imports: readonly (RelativeImport & Resolution)[];
}

/** An exercise's file, followed by those that it imports, directly or not. Keyed by path. */
export type Solution = ReadonlyMap<string, SourceFile>;

/** A workspace or an upload. Each file is read at most once, so later changes aren't seen. */
export class SourceTree {
  private readonly files = new Map<string, SourceFile>();
  private readonly directories = new Map<string, ReadonlyMap<string, DirectoryEntry[]>>();

  constructor(private readonly source: FileSource) {}

  /** Creates a tree of files that needn't be on disk, such as those in an archive. */
  static fromPaths(paths: readonly string[], read: FileSource['read']): SourceTree {
    return new SourceTree({ list: (dir) => listEntries(paths, dir), read });
  }

  /**
   * Decides which files make up the solution in `entry`. A file that is imported with the wrong
   * case belongs to it, so that a copy of the solution fails with the same message. `runtimeOnly`
   * leaves out type-only imports, which can't affect a verdict. The final project's solution is
   * its whole directory.
   */
  readSolution(entry: string, { runtimeOnly = false } = {}): Solution {
    if (isProjectEntry(entry)) return this.readProject(entry);
    const solution = new Map([[entry, this.readFile(entry)]]);
    // The loop also visits the files that it adds.
    for (const { imports } of solution.values()) {
      for (const { file, isTypeOnly } of imports) {
        if (file && !(runtimeOnly && isTypeOnly)) solution.set(file, this.readFile(file));
      }
    }
    return solution;
  }

  private readProject(entry: string): Solution {
    const paths = [entry, ...this.listProjectFiles(entry.replace(/[^/]+$/, '')).sort()];
    return new Map(paths.map((path) => [path, { ...this.readFile(path), imports: [] }]));
  }

  private listProjectFiles(dir: string): string[] {
    return this.source.list(dir).flatMap(({ name, kind }) => {
      const path = `${dir}${name}${kind === 'directory' ? '/' : ''}`;
      if (classifyProjectPath(path) !== 'work') return [];
      return kind === 'directory' ? this.listProjectFiles(path) : path;
    });
  }

  private readFile(file: string): SourceFile {
    const parsed = this.files.get(file) ?? this.parseFile(file);
    this.files.set(file, parsed);
    return parsed;
  }

  private parseFile(file: string): SourceFile {
    try {
      const content = this.source.read(file);
      const code = content.length > maxFileBytes ? '' : decodeText(content);
      const imports = listRelativeImports(code).map((each) => ({
        ...each,
        ...resolveImport(file, each.specifier, (dir, name) => this.findEntries(dir, name)),
      }));
      return { content, imports };
    } catch (error) {
      if (error instanceof SubmissionProblem) return { content: error, imports: [] };
      throw error;
    }
  }

  private findEntries(dir: string, name: string): readonly DirectoryEntry[] {
    const entries =
      this.directories.get(dir) ??
      Map.groupBy(this.source.list(dir), (each) => foldName(each.name));
    this.directories.set(dir, entries);
    return entries.get(foldName(name)) ?? [];
  }
}

/** Lists the directory `dir` of a tree that consists of the files in `paths`. */
export function listEntries(paths: readonly string[], dir: string): DirectoryEntry[] {
  const inside = paths.filter((path) => path.startsWith(dir));
  const names = new Set(inside.map((path) => path.slice(dir.length).replace(/\/.*/s, '/')));
  return Array.from(names, (name) =>
    name.endsWith('/') ? { name: name.slice(0, -1), kind: 'directory' } : { name, kind: 'file' },
  );
}
