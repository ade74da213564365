import type { Command } from '../messages.ts';

/**
 * The part of a container's file system that comes from its image. Everything that differs between
 * a supplied image and a loaded one is behind this interface.
 */
export interface ImageRoot {
  /** The directory that the container sees as `/`. */
  readonly path: string;
  /** Creates the root directory, discarding anything that an earlier run wrote. */
  create(): void;
  /** Returns the bubblewrap arguments for the mounts that the image needs on top of it. */
  listMounts(): string[];
  /** Returns the path at which to mount something that the container should find at `path`. */
  resolve(path: string): string;
  /**
   * Returns the directory to write a mounted file under, if no volume holds it. Undefined if the
   * file has to be mounted from outside the root.
   */
  findBaseFolder(path: string): string | undefined;
  /** Returns the name to run a command's program by. Throws a container runtime's error. */
  resolveExecutable(command: Command): string;
  /** Gives a command a terminal. `enter` returns a command that runs another in the container. */
  withTerminal(command: readonly string[], enter: EnterRoot): Launch;
  /** Whether changing a file's owner or a process's user should pretend to work. */
  readonly fakesRoot: boolean;
}

export type EnterRoot = (command: readonly string[], options?: readonly string[]) => string[];

/** A command line for the shim to spawn. */
export interface Launch {
  readonly argv: readonly string[];
  /** How many processes there are above the one that gets the stop signal, with isolation. */
  readonly depth: number;
}
