import type { Exercise } from '../../../exercises/index.ts';
import { classifyProjectPath, isProjectEntry, projectDir } from '../../../grader/index.ts';
import { isInIgnoredFolder } from './classify-path.ts';
import { handInFileName } from './signature.ts';

/** Where a file belongs in a final project. */
export interface ProjectPlace {
  /** The path to store it under. */
  readonly path: string;
  /** True for installed packages and the course's own files. */
  readonly isOmitted: boolean;
}

/**
 * Picks out the files of a final project while a submission is read. A project that is handed in
 * on its own, for example as a repository, has lost its directory's name. It's found by its `run`
 * script, and gets that name back in a second pass.
 */
export class ProjectLocator {
  readonly #unnamedRoots: string[] = [];

  /** `root` is what `findUnnamedRoot` returned in the first pass. */
  constructor(private readonly root?: string) {}

  /** Returns undefined if the file isn't in a project. */
  locate(name: string): ProjectPlace | undefined {
    const plain = name.replace(/^(?:\.\/)+/, '').normalize('NFC');
    if (`/${plain}`.endsWith(`/${handInFileName}`)) return undefined;
    if (/(?:^|\/)run$/.test(plain) && !isInIgnoredFolder(plain))
      this.#unnamedRoots.push(plain.slice(0, -'run'.length));
    const { root } = this;
    const path =
      root !== undefined && plain.startsWith(root)
        ? `${root}${projectDir}/${plain.slice(root.length)}`
        : plain;
    const kind = classifyProjectPath(path);
    return kind === 'outside' ? undefined : { path, isOmitted: kind === 'omitted' };
  }

  /**
   * Returns the outermost folder with a `run` script, which is empty or ends in a slash, unless the
   * `stored` files already have a project or are a workspace.
   */
  findUnnamedRoot(stored: readonly string[], catalog: readonly Exercise[]): string | undefined {
    const [root, ...others] = this.#unnamedRoots.toSorted((a, b) => a.length - b.length);
    if (root === undefined || this.root !== undefined || stored.some(isProjectEntry))
      return undefined;
    const isWorkspace = catalog.some(({ file }) => stored.includes(root + file));
    return !isWorkspace && others.every((other) => other.startsWith(root)) ? root : undefined;
  }
}
