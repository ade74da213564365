import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../../platform/index.ts';
import { canRun } from '../../images/has-program.ts';
import type { Command, Rootfs, UnpackedImage } from '../messages.ts';
import { withTerminal } from '../terminal.ts';
import type { EnterRoot, ImageRoot, Launch } from './image-root.ts';
import { getMountedFilesPath, imagePaths, type PodLayout } from './pod-layout.ts';
import { findInVolumes, hasExecutable, missingExecutableError } from './resolve-executable.ts';
import { resolveInRoot } from './resolve-in-root.ts';

/**
 * An image may have no `script`, so the terminal is opened outside the container. Ctrl+C then also
 * kills bubblewrap, which sits in between. The command may survive it, as `psql` does, so this
 * shell keeps the terminal open until the process that bubblewrap reported has exited.
 */
const outliveBubblewrap = `
trap : INT QUIT
exec 8>&1
info=$(trap : INT QUIT; "$@" 9>&1 1>&8 8>&-)
status=$?
pid=\${info#*'"child-pid": '}
while [ "$status" -gt 128 ] && kill -0 "\${pid%%,*}" 2>/dev/null; do sleep 0.1; done
exit "$status"`;

/**
 * The root of a loaded image: its unpacked files, with a writable layer on top. Nothing of the host
 * is visible in it. Its symlinks could lead anywhere, so the shim never writes into it.
 */
export class LoadedRoot implements ImageRoot {
  readonly fakesRoot: boolean;
  readonly #layout: PodLayout;
  readonly #rootfs: Rootfs;
  readonly #image: UnpackedImage;
  readonly path: string;

  constructor(layout: PodLayout, rootfs: Rootfs, image: UnpackedImage) {
    this.fakesRoot = image.fakesRoot;
    this.#layout = layout;
    this.#rootfs = rootfs;
    this.#image = image;
    this.path = join(imagePaths.scratch, rootfs.container, 'merged');
  }

  create(): void {
    const lower = join(imagePaths.roots, this.#image.root);
    const scratch = join(imagePaths.scratch, this.#rootfs.container);
    const merged = this.path;
    if (existsSync(merged)) spawnSync('umount', ['-n', '--lazy', merged]);
    removeTree(scratch);
    for (const name of ['upper', 'work', 'merged'])
      mkdirSync(join(scratch, name), { recursive: true });
    const options = `userxattr,lowerdir=${lower},upperdir=${scratch}/upper,workdir=${scratch}/work`;
    const { status } = spawnSync('mount', ['-n', '-t', 'overlay', '-o', options, 'image', merged]);
    // Linux before 5.11 has no overlays for ordinary users, and some file systems can't hold one.
    if (status !== 0) execFileSync('cp', ['-a', '--reflink=auto', `${lower}/.`, merged]);
    // As with Docker and containerd 2, any user may listen on port 80.
    writeFileSync('/proc/sys/net/ipv4/ip_unprivileged_port_start', '0');
  }

  /** The image's own volumes are mounts, so they stay writable if the root is read-only. */
  listMounts(): string[] {
    return this.#image.volumes
      .map((path) => this.resolve(path))
      .filter((path) => lstatSync(join(this.path, path), { throwIfNoEntry: false })?.isDirectory())
      .flatMap((path) => ['--bind', join(this.path, path), path]);
  }

  /** Older versions of bubblewrap follow a link such as `/var/run` out of the new root. */
  resolve(path: string): string {
    return resolveInRoot(this.path, path);
  }

  findBaseFolder(): undefined {
    return undefined;
  }

  resolveExecutable(command: Command): string {
    const [name = ''] = command.command;
    if (hasExecutable(name, command, (path) => canRun(this.#toShimPath(path)))) return name;
    const exists = hasExecutable(name, command, (path) => existsSync(this.#toShimPath(path)));
    throw exists ? new Error(`exec: "${name}": permission denied`) : missingExecutableError(name);
  }

  withTerminal(command: readonly string[], enter: EnterRoot): Launch {
    const bubblewrap = enter(command, ['--info-fd', '9']);
    return { argv: withTerminal(['sh', '-c', outliveBubblewrap, 'sh', ...bubblewrap]), depth: 4 };
  }

  #toShimPath(path: string): string {
    const { container, files } = this.#rootfs;
    if (files.some((file) => file.path === path))
      return join(getMountedFilesPath(this.#layout, container), path);
    const resolved = this.resolve(path);
    return (
      findInVolumes(this.#layout, this.#rootfs, path) ??
      findInVolumes(this.#layout, this.#rootfs, resolved) ??
      join(this.path, resolved)
    );
  }
}
