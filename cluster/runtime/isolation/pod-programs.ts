import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtFile } from '../../../grader/hosting.ts';
import { formatNodeLauncher } from './node-files.ts';

/** The paths of our programs that run in Pods. */
export interface ProgramPaths {
  /** The bundled Pod program (`shim/main.ts`). */
  readonly program: string;
  /** A script that starts Node.js, for Pods that aren't isolated. */
  readonly nodeLauncher: string;
}

/**
 * A machine's own copies of those programs. Upgrading or rebuilding the course replaces `dist/`,
 * but a shim has to match the daemon that talks to it.
 */
export class PodPrograms {
  readonly #bundle = readFileSync(builtFile('pod.cjs'));
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Writes the copies unless they exist. Throws if it can't, as when the disk is full. */
  install(): ProgramPaths {
    return {
      program: this.#write('pod.cjs', this.#bundle),
      nodeLauncher: this.#write('node', formatNodeLauncher()),
    };
  }

  #write(name: string, contents: string | Buffer): string {
    const path = join(this.#folder, name);
    if (existsSync(path)) return path;
    mkdirSync(this.#folder, { recursive: true });
    writeFileSync(`${path}.partial`, contents, { mode: 0o700 });
    renameSync(`${path}.partial`, path);
    return path;
  }
}
