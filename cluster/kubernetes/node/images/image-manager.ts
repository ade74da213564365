import {
  type Clock,
  type Container,
  type ContainerImage,
  type EnsuredImage,
  hashContainer,
  type ImageRequest,
  type Pod,
  type Stored,
  type StoredImage,
} from 'course/kit';
import type { ImageErrorReason, ImageGate, PodEvent } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import { type Run, requestImage } from '../ordering/pod-record.ts';
import type { RuntimeState } from '../ordering/runtime-state.ts';
import { isImageName } from './is-image-name.ts';
import { imageDisk, manifestOf, repositoryOf } from './manifest.ts';

type ImageStorePart = ClusterParts['kubelet/image-store'];

/** As in a real kubelet: how often it collects, and how much a Node's status lists. */
const [collectMs, mostImages, mostNames] = [300_000, 50, 5];

/**
 * The images of one node, as `kubelet/image-store` decides. Only the machine knows which images exist, and it says so by starting a
 * container or not. So the part is asked twice: before the start whether it refuses, and after it for what is kept.
 */
export class ImageManager implements ImageGate {
  readonly #part: ImageStorePart;
  readonly #books: RuntimeState;
  readonly #clock: Clock;
  #collectAt: number;

  constructor(part: ImageStorePart, books: RuntimeState, clock: Clock) {
    this.#part = part;
    this.#books = books;
    this.#clock = clock;
    this.#collectAt = clock.now() + collectMs;
  }

  findError(container: Container): ImageErrorReason | undefined {
    const request = requestImage(container);
    if (!isImageName(request.image)) return 'InvalidImageName';
    const { outcome } = this.#ensure(request);
    return outcome === 'Present' || outcome === 'Pulled' ? undefined : outcome;
  }

  /** Keeps the images of the Pod's containers that have started since the last call. Gives what people are told of it. */
  notePulls(pod: Stored<Pod>): PodEvent[] {
    const { runs = [] } = this.#books.find(pod.metadata.uid) ?? {};
    return runs
      .filter(({ startedAt, imageID }) => startedAt !== undefined && imageID === undefined)
      .flatMap((run) => (run.request ? this.#pull(run, run.request) : this.#adopt(run, pod)));
  }

  /** Removes what the part wants to be gone: every five minutes, and after a pull. */
  collectGarbage(): void {
    const now = this.#clock.now();
    if (now < this.#collectAt) return;
    this.#collectAt = now + collectMs;
    const inUse = this.#listInUse();
    const images = this.#books.images.map((image) =>
      inUse.includes(image.digest) ? { ...image, lastUsed: now } : image,
    );
    const removed = this.#part.imagesToRemove([...images], inUse, imageDisk);
    this.#books.setImages(images.filter(({ digest }) => !removed.includes(digest)));
  }

  /** A Node's `status.images`: the largest first, and of each its names with a digest first. */
  describe(): ContainerImage[] {
    const byDigest = (name: string) => Number(name.includes('@'));
    return this.#books.images
      .toSorted((a, b) => sizeOf(b) - sizeOf(a) || a.digest.localeCompare(b.digest))
      .slice(0, mostImages)
      .map((image) => ({
        names: image.names
          .toSorted((a, b) => byDigest(b) - byDigest(a) || a.localeCompare(b))
          .slice(0, mostNames),
        sizeBytes: sizeOf(image),
      }));
  }

  #ensure(request: ImageRequest): EnsuredImage {
    return this.#part.ensureImage([...this.#books.images], request, manifestOf, this.#clock.now());
  }

  /** The words are those of kubernetes v1.32: pkg/kubelet/images/image_manager.go. */
  #pull({ id }: Run, request: ImageRequest): PodEvent[] {
    const { image } = request;
    const { outcome, digest, images } = this.#ensure(request);
    this.#books.setImages(images);
    const imageID = `${repositoryOf(this.#part.fullName(image))}@${digest}`;
    this.#books.updateRun(id, { imageID });
    if (outcome !== 'Pulled')
      return [normal('Pulled', `Container image "${image}" already present on machine`)];
    this.#collectAt = this.#clock.now();
    const size = sizeOf(images.find((each) => each.digest === digest));
    const done = `in 0s (0s including waiting). Image size: ${size} bytes.`;
    return [
      normal('Pulling', `Pulling image "${image}"`),
      normal('Pulled', `Successfully pulled image "${image}" ${done}`),
    ];
  }

  /** Books of older versions name no images. What has run on the node is there, also for the policy `Never`. */
  #adopt(run: Run, { spec }: Pod): PodEvent[] {
    const { containers = [], initContainers = [], ephemeralContainers = [] } = spec ?? {};
    const all = [...containers, ...initContainers, ...ephemeralContainers];
    // The Pod can name another image by now.
    const { image = '' } = all.find((each) => hashContainer(each) === run.specHash) ?? {};
    if (isImageName(image)) this.#pull(run, { image, policy: 'IfNotPresent' });
    else this.#books.updateRun(run.id, { imageID: '' });
    return [];
  }

  /** Containers that have ended count as long as their Pod is there, and so do those that are on their way. */
  #listInUse(): string[] {
    const digests = this.#books.pods
      .flatMap(({ runs }) => runs)
      .map(
        ({ imageID, request }) =>
          imageID?.split('@')[1] ?? (request && this.#ensure(request).digest),
      );
    return [...new Set(digests.filter((digest) => digest !== undefined))];
  }
}

function sizeOf(image: StoredImage | undefined): number {
  return (image?.layers ?? []).reduce((sum, { size }) => sum + size, 0);
}

function normal(reason: string, message: string): PodEvent {
  return { type: 'Normal', reason, message };
}
