import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { ImageStore } from '../image-store.ts';
import { type LoadOptions, type LoadResult, loadImages } from '../load-images.ts';
import { packTar, type TarEntries, toDockerFiles } from './build-archive.ts';

/** An image store in a temporary workspace. */
export class TestStore {
  readonly workspace = createTempDir('images-');
  readonly store = new ImageStore(this.workspace);

  async load(
    archive: TarEntries | Buffer,
    options: Partial<LoadOptions> = {},
  ): Promise<LoadResult> {
    const path = join(createTempDir('archive-'), 'image.tar');
    writeFileSync(path, Buffer.isBuffer(archive) ? archive : await packTar(archive));
    return loadImages(this.store, { getArchive: () => path, ...options });
  }

  async loadLayers(name: string, layers: readonly TarEntries[], config = {}): Promise<LoadResult> {
    const image = { layers: await Promise.all(layers.map(packTar)), config };
    return this.load(toDockerFiles(image, [name]));
  }

  get names(): string[] {
    return this.store.list().flatMap(({ names }) => names);
  }

  /** The layers on disk, and anything else that's in the store's directory. */
  get leftovers(): { layers: number; others: string[] } {
    const { path } = this.store;
    const others = readdirSync(path).filter(
      (name) => !['.gitignore', 'index.json', 'layers'].includes(name),
    );
    return { layers: readdirSync(join(path, 'layers')).length, others };
  }
}
