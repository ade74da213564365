import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../../platform/index.ts';
import type { FakedCapability, Rootfs, UnpackedImage } from '../messages.ts';
import type { BindMount, ImageRoot } from './image-root.ts';
import { getMountedFilesPath, imagePaths, type PodLayout } from './pod-layout.ts';
import { findInVolumes } from './resolve-executable.ts';
import { resolveInRoot } from './resolve-in-root.ts';

/**
 * The root of a loaded image: its unpacked files, with a writable layer on top. Nothing of the host
 * is visible in it. Its symlinks could lead anywhere, so the shim never writes into it once a
 * container runs there.
 */
export class LoadedRoot implements ImageRoot {
  readonly hasHostPrograms = false;
  readonly runsAsPidOne = true;
  readonly fakedCapabilities: readonly FakedCapability[];
  readonly #layout: PodLayout;
  readonly #rootfs: Rootfs;
  readonly #image: UnpackedImage;
  readonly path: string;

  constructor(layout: PodLayout, rootfs: Rootfs, image: UnpackedImage) {
    this.fakedCapabilities = image.fakedCapabilities;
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
    for (const { source } of this.#listVolumes()) {
      if (!existsSync(source)) mkdirSync(source, { recursive: true });
    }
  }

  /** The image's own volumes stay writable if the root is read-only. */
  listMounts(): BindMount[] {
    return this.#rootfs.isReadOnly ? this.#listVolumes() : [];
  }

  /** Older versions of bubblewrap follow a link such as `/var/run` out of the new root. */
  resolve(path: string): string {
    return resolveInRoot(this.path, path);
  }

  findBaseFolder(): undefined {
    return undefined;
  }

  listProgramNames(name: string): string[] {
    return [name];
  }

  locate(path: string): string {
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

  #listVolumes(): BindMount[] {
    return this.#image.volumes
      .map((path) => this.resolve(path))
      .map((target) => ({ source: join(this.path, target), target }));
  }
}
