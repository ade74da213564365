import type {
  EnsuredImage,
  ImageDisk,
  ImageFiles,
  ImageRequest,
  ResolveImage,
  StoredImage,
} from 'course/kit';
import { type Line, line, listNames, span } from '#simulation';

/** What the exercise's file exports, as far as this simulation needs it. */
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

/** A node with its images, and with at most one shop and one job. */
export class ImageNode {
  #images: readonly StoredImage[] = [];
  #used = disk.otherBytes;
  /** The digest of the image that each container runs. */
  readonly #running = new Map<'shop' | 'job', string>();

  constructor(
    readonly name: string,
    private readonly part: ImagePart,
  ) {}

  /** The image from which the shop runs here. */
  get shop(): StoredImage | undefined {
    return this.#images.find(({ digest }) => digest === this.#running.get('shop'));
  }

  /** Starts a container in place of the last one of its kind, and tells how it went. */
  start(kind: 'shop' | 'job', request: ImageRequest, resolve: ResolveImage, now: number): string[] {
    const before = this.#used;
    const answer = this.part.ensureImage(this.#images, request, resolve, now);
    this.#keep(answer.images);
    this.#running.delete(kind);
    const wanted = `${this.name} needs ${request.image}, and the pull policy is ${request.policy}.`;
    if (!answer.digest) return [wanted, `The container can't start: ${answer.outcome}.`];
    this.#running.set(kind, answer.digest);
    const runs = `The container runs ${answer.digest}.`;
    if (answer.outcome === 'Present') return [wanted, 'The image is already present.', runs];
    const downloaded = `${listNames(answer.downloads) || 'nothing'} (${this.#used - before} MB)`;
    return [wanted, `It contacts the registry and downloads ${downloaded}.`, runs];
  }

  /** Removes images if the disk is too full, and tells what each has freed. Empty: nothing had to go. */
  collect(): string[] {
    const digests = this.part.imagesToRemove(this.#images, [...this.#running.values()], disk);
    if (digests.length === 0) return [];
    const full = `The disk on ${this.name} is ${this.#percent}% full.`;
    const removals = digests.map((digest) => this.#remove(digest));
    return [full, ...removals, `Now the disk is ${this.#percent}% full.`];
  }

  /** The disk, and below it the images, the one that was last used first. */
  picture(): Line[] {
    const isFull = this.#percent >= disk.highPercent;
    const usage = `${this.#used} of ${disk.capacity} MB, ${this.#percent}%`;
    const images = [...this.#images].sort((a, b) => b.lastUsed - a.lastUsed);
    return [
      line(span(this.name, 'strong'), '  disk: ', span(usage, isFull ? 'warn' : 'plain')),
      ...images.map((image) => this.#row(image)),
    ];
  }

  #row({ digest, names, layers }: StoredImage): Line {
    const tag = names.find((name) => !name.includes('@'))?.replace(/.*\//, '') ?? '(no tag)';
    const inUse = [...this.#running.values()].includes(digest);
    return line(
      `  ${tag.padEnd(10)}${digest.padEnd(9)}`,
      span(inUse ? 'in use  ' : 'unused  ', inUse ? 'good' : 'dim'),
      layers.map((layer) => `[${layer.digest} ${layer.size}]`).join(' '),
    );
  }

  #remove(digest: string): string {
    const before = this.#used;
    const { layers } = this.#images.find((image) => image.digest === digest)!;
    const size = layers.reduce((sum, layer) => sum + layer.size, 0);
    this.#keep(this.#images.filter((image) => image.digest !== digest));
    return `The image ${digest} (${size} MB) is removed, freeing ${before - this.#used} MB.`;
  }

  #keep(images: readonly StoredImage[]): void {
    this.#images = images;
    this.#used = disk.otherBytes + this.part.diskUsage(images);
  }

  get #percent(): number {
    return (this.#used * 100) / disk.capacity;
  }
}
