import { classifyProjectPath } from '../../../../grader/index.ts';
import { toImportablePath, validatePath } from '../classify-path.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { type Git, tooLargeMessage } from './git.ts';
import { readObject } from './read-tree.ts';

/** Stops a crafted tree, which can have billions of paths. A diff would hold them all in memory. */
const maxPaths = 50_000;

/** A file in a commit that may be part of a solution. */
export interface SourceBlob {
  readonly path: string;
  readonly id: string;
  /** Undefined if the repository lacks the content, as a partial clone does. */
  size?: number | undefined;
  /** Only read once it's needed. */
  content?: Buffer;
}

/** The part of a git tree that a solution could import. It's updated from commit to commit. */
export class SourceFolder {
  #id = '';
  #pathCount = 0;
  #files: SourceBlob[] = [];
  readonly #children = new Map<string, SourceFolder | SourceBlob>();

  constructor(
    private readonly git: Git,
    private readonly collectsProject: boolean,
    private readonly prefix: string,
  ) {}

  /** Lists the files in a tree, reading only what differs from the last one. Throws IntakeProblem. */
  async list(tree: string, cache = new Map<string, Buffer>()): Promise<readonly SourceBlob[]> {
    if (tree === this.#id) return this.#files;
    if (!cache.has(tree)) cache.set(tree, await readObject(this.git, tree));
    const files: SourceBlob[] = [];
    const names = new Set<string>();
    this.#pathCount = 1;
    for (const [name, id] of parseTree(cache.get(tree)!, tree.length / 2)) {
      let child = this.#children.get(name) ?? this.#createChild(name, id);
      if (!child) continue;
      if (child instanceof SourceFolder) {
        for (const file of await child.list(id, cache)) files.push(file);
      } else {
        if (child.id !== id) child = { path: child.path, id };
        files.push(child);
      }
      this.#children.set(name, child);
      names.add(name);
      this.#pathCount += child instanceof SourceFolder ? child.#pathCount : 1;
      if (this.#pathCount > maxPaths) throw new IntakeProblem(tooLargeMessage);
    }
    for (const name of this.#children.keys()) {
      if (!names.has(name)) this.#children.delete(name);
    }
    [this.#id, this.#files] = [tree, files];
    return files;
  }

  #createChild(name: string, id: string): SourceFolder | SourceBlob | undefined {
    const isFolder = name.endsWith('/');
    const fullName = this.prefix + name;
    const kind = this.collectsProject ? classifyProjectPath(fullName) : 'outside';
    if (kind === 'omitted') return undefined;
    if (kind === 'work' && !isFolder)
      return validatePath(fullName) === null ? { path: fullName.normalize('NFC'), id } : undefined;
    const path = toImportablePath(fullName + (isFolder ? '.ts' : ''));
    if (path === null) return undefined;
    return isFolder ? new SourceFolder(this.git, this.collectsProject, fullName) : { path, id };
  }
}

/**
 * Yields a tree's regular files and its folders, whose names get a slash. Each entry is stored as
 * `<mode> <name>\0<binary id>`.
 */
function* parseTree(tree: Buffer, idBytes: number): Generator<[name: string, id: string]> {
  const text = tree.toString('latin1');
  const entry = new RegExp(`(\\d+) ([^\\0]+)\\0.{${idBytes}}`, 'sy');
  while (entry.lastIndex < text.length) {
    const [, mode, name] = entry.exec(text) ?? [];
    if (!mode || !name) throw new IntakeProblem('one of its commits is damaged');
    const isFolder = /^0*40/.test(mode);
    if (!isFolder && !mode.startsWith('100')) continue;
    const end = entry.lastIndex - idBytes - 1;
    const id = tree.toString('hex', end + 1, entry.lastIndex);
    yield [tree.toString('utf8', end - name.length, end) + (isFolder ? '/' : ''), id];
  }
}
