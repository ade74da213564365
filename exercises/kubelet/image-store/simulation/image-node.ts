import type { ImageDisk, ImageRequest, ResolveImage, StoredImage } from 'course/kit';
import { banner, joinWithAnd, type Span, span, type TextPanel, t } from '#simulation';

/** The exercise's module. */
export type ImagePart = typeof import('#exercise/kubelet/image-store');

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
    const requestText = t('{node} needs {image}, and the pull policy is {policy}.', {
      node: this.name,
      image: request.image,
      policy: request.policy,
    });
    if (!result.digest)
      return [requestText, t("The container can't start: {reason}.", { reason: result.outcome })];
    this.#running.set(kind, result.digest);
    const runningText = t('The container runs {digest}.', { digest: result.digest });
    if (result.outcome === 'Present')
      return [requestText, t('The image is already present.'), runningText];
    const layers = joinWithAnd(result.downloads);
    const size = this.#used - before;
    const downloadText = layers
      ? t('It contacts the registry and downloads {layers} ({size} MB).', { layers, size })
      : t('It contacts the registry and downloads nothing ({size} MB).', { size });
    return [requestText, downloadText, runningText];
  }

  /**
   * Removes images if the disk is too full, and describes what each removal freed. Returns [] if
   * nothing was removed.
   */
  collectGarbage(): string[] {
    const digests = this.part.imagesToRemove(this.#images, [...this.#running.values()], disk);
    if (digests.length === 0) return [];
    const usageText = t('The disk on {node} is {percent}% full.', {
      node: this.name,
      percent: this.#percent,
    });
    const removals = digests.map((digest) => this.#remove(digest));
    return [
      usageText,
      ...removals,
      t('Now the disk is {percent}% full.', { percent: this.#percent }),
    ];
  }

  /** Describes the disk usage, followed by the images, most recently used first. */
  buildPanels(): TextPanel[] {
    const tone = this.#percent >= disk.highPercent ? 'warn' : 'plain';
    const usage = t('{used} of {capacity} MB, {percent}%', {
      used: this.#used,
      capacity: disk.capacity,
      percent: this.#percent,
    });
    const label = t('label::disk: ');
    const images = [...this.#images].sort((a, b) => b.lastUsed - a.lastUsed);
    const rows = images.map((image) => this.#buildRow(image));
    return [
      banner(this.name, span(label + usage, tone)),
      { kind: 'table', widths: [4, 3, 3, 10], columns: [2, 12, 21, 29], rows },
    ];
  }

  #buildRow({ digest, names, layers }: StoredImage): [string, string, Span, Span[]] {
    const tag = names.find((name) => !name.includes('@'))?.replace(/.*\//, '') ?? t('(no tag)');
    const inUse = [...this.#running.values()].includes(digest);
    const state = inUse ? span(t('image::in use'), 'good') : span(t('image::unused'), 'dim');
    return [tag, digest, state, layers.map((layer) => span(`[${layer.digest} ${layer.size}]`))];
  }

  #remove(digest: string): string {
    const before = this.#used;
    const { layers } = this.#images.find((image) => image.digest === digest)!;
    const size = layers.reduce((sum, layer) => sum + layer.size, 0);
    this.#setImages(this.#images.filter((image) => image.digest !== digest));
    return t('The image {digest} ({size} MB) is removed, freeing {freed} MB.', {
      digest,
      size,
      freed: before - this.#used,
    });
  }

  #setImages(images: readonly StoredImage[]): void {
    this.#images = images;
    this.#used = disk.otherBytes + this.part.diskUsage(images);
  }

  get #percent(): number {
    return (this.#used * 100) / disk.capacity;
  }
}
