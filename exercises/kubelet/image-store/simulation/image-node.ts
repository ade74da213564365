import type {
  EnsuredImage,
  ImageDisk,
  ImageFiles,
  ImageRequest,
  ResolveImage,
  StoredImage,
} from 'course/kit';
import { banner, type Drawing, formatList, line, padSpan, type Span, span } from '#simulation';

/** The exports of the exercise's module that this simulation uses. */
export interface ImagePart {
  ensureImage(
    images: readonly StoredImage[],
    request: ImageRequest,
    resolve: ResolveImage,
    now: number,
  ): EnsuredImage;
  mergeLayers(layers: readonly ImageFiles[]): ImageFiles;
  diskUsage(images: readonly StoredImage[]): number;
  imagesToRemove(
    images: readonly StoredImage[],
    inUse: readonly string[],
    disk: ImageDisk,
  ): string[];
}

const disk: ImageDisk = { capacity: 200, otherBytes: 10, highPercent: 85, lowPercent: 80 };

/**
 * A simulated node with an image store. It runs at most one shop container and one job container.
 */
export class ImageNode {
  #images: readonly StoredImage[] = [];
  #used = disk.otherBytes;
  /** The image digest of each running container. */
  readonly #running = new Map<'shop' | 'job', string>();

  constructor(
    readonly name: string,
    private readonly part: ImagePart,
  ) {}

  /** The image of the shop container, if one is running on this node. */
  get shop(): StoredImage | undefined {
    return this.#images.find(({ digest }) => digest === this.#running.get('shop'));
  }

  /** Starts a container, replacing the previous one of its kind, and describes the result. */
  start(kind: 'shop' | 'job', request: ImageRequest, resolve: ResolveImage, now: number): string[] {
    const before = this.#used;
    const result = this.part.ensureImage(this.#images, request, resolve, now);
    this.#setImages(result.images);
    this.#running.delete(kind);
    const requestText = `${this.name} needs ${request.image}, and the pull policy is ${request.policy}.`;
    if (!result.digest) return [requestText, `The container can't start: ${result.outcome}.`];
    this.#running.set(kind, result.digest);
    const runningText = `The container runs ${result.digest}.`;
    if (result.outcome === 'Present')
      return [requestText, 'The image is already present.', runningText];
    const downloaded = `${formatList(result.downloads) || 'nothing'} (${this.#used - before} MB)`;
    return [requestText, `It contacts the registry and downloads ${downloaded}.`, runningText];
  }

  /**
   * Removes images if the disk is too full, and describes what each removal freed. Returns [] if
   * nothing was removed.
   */
  collectGarbage(): string[] {
    const digests = this.part.imagesToRemove(this.#images, [...this.#running.values()], disk);
    if (digests.length === 0) return [];
    const usageText = `The disk on ${this.name} is ${this.#percent}% full.`;
    const removals = digests.map((digest) => this.#remove(digest));
    return [usageText, ...removals, `Now the disk is ${this.#percent}% full.`];
  }

  /** Draws the disk usage, followed by the images, most recently used first. */
  draw(): Drawing {
    const tone = this.#percent >= disk.highPercent ? 'warn' : 'plain';
    const usage = `${this.#used} of ${disk.capacity} MB, ${this.#percent}%`;
    const images = [...this.#images].sort((a, b) => b.lastUsed - a.lastUsed);
    const rows = images.map((image) => this.#buildRow(image));
    const heading = line(span(this.name, 'strong'), '  disk: ', span(usage, tone));
    const lines = rows.map(([tag, digest, state, layers]) =>
      line(
        `  ${tag.padEnd(10)}${digest.padEnd(9)}`,
        padSpan(state, 8),
        layers.map(({ text }) => text).join(' '),
      ),
    );
    return {
      picture: [heading, ...lines],
      panels: [
        banner(this.name, span(`disk: ${usage}`, tone)),
        { kind: 'table', widths: [4, 3, 3, 10], rows },
      ],
    };
  }

  #buildRow({ digest, names, layers }: StoredImage): [string, string, Span, Span[]] {
    const tag = names.find((name) => !name.includes('@'))?.replace(/.*\//, '') ?? '(no tag)';
    const inUse = [...this.#running.values()].includes(digest);
    const state = inUse ? span('in use', 'good') : span('unused', 'dim');
    return [tag, digest, state, layers.map((layer) => span(`[${layer.digest} ${layer.size}]`))];
  }

  #remove(digest: string): string {
    const before = this.#used;
    const { layers } = this.#images.find((image) => image.digest === digest)!;
    const size = layers.reduce((sum, layer) => sum + layer.size, 0);
    this.#setImages(this.#images.filter((image) => image.digest !== digest));
    return `The image ${digest} (${size} MB) is removed, freeing ${before - this.#used} MB.`;
  }

  #setImages(images: readonly StoredImage[]): void {
    this.#images = images;
    this.#used = disk.otherBytes + this.part.diskUsage(images);
  }

  get #percent(): number {
    return (this.#used * 100) / disk.capacity;
  }
}
