import type { FakedCapability } from '../messages.ts';

/**
 * The part of a container's file system that comes from its image. Everything that differs between
 * a supplied image and a loaded one is behind this interface.
 */
export interface ImageRoot {
  /** The directory that the container sees as `/`. */
  readonly path: string;
  /** Creates the root directory, discarding anything that an earlier run wrote. */
  create(): void;
  /** Returns the mounts that the image needs on top of it. */
  listMounts(): BindMount[];
  /** Returns the path at which to mount something that the container should find at `path`. */
  resolve(path: string): string;
  /** Returns where the shim finds the file that the container sees at `path`. */
  locate(path: string): string;
  /**
   * Returns the directory to write a mounted file under, if no volume holds it. Undefined if the
   * file has to be mounted from outside the root.
   */
  findBaseFolder(path: string): string | undefined;
  /** Returns the names under which to look for a command's program, in order. */
  listProgramNames(name: string): string[];
  /** Whether `script`, which opens terminals, can run inside the container. */
  readonly hasHostPrograms: boolean;
  /** If false, a small init is PID 1, so that SIGTERM stops even a plain `sleep`. */
  readonly runsAsPidOne: boolean;
  readonly fakedCapabilities: readonly FakedCapability[];
}

/** Makes one of the shim's files or directories appear in a container. */
export interface BindMount {
  readonly source: string;
  readonly target: string;
  readonly isReadOnly?: boolean;
}
