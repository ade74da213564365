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
import type { ImageErrorReason, ImageGate, LoadedImageInfo, PodEvent } from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import { type Run, toImageRequest } from '../runtime/pod-record.ts';
import type { RuntimeState } from '../runtime/runtime-state.ts';
import { isImageName } from './is-image-name.ts';
import type { LoadedImages } from './loaded-images.ts';
import { imageDisk, manifestOf, repositoryOf } from './manifest.ts';

type ImageStorePart = ClusterParts['kubelet/image-store'];

// The real kubelet's garbage collection interval, and its limits for a Node's `status.images`.
const gcIntervalMs = 300_000;
const maxImages = 50;
const maxNamesPerImage = 5;

/**
 * Manages a node's images using the `kubelet/image-store` exercise. Only the machine (the host side
 * that runs the containers) knows which images are supplied, and it reveals that by starting a container
 * or failing to. So the exercise is called twice per run of a container: `findError` checks the
 * pull policy before the start, and `recordPulls` updates the stored images after it.
 */
export class ImageManager implements ImageGate {
  readonly #part: ImageStorePart;
  readonly #state: RuntimeState;
  readonly #clock: Clock;
  readonly #loaded: LoadedImages | undefined;
  #nextGcAt: number;

  constructor(part: ImageStorePart, state: RuntimeState, clock: Clock, loaded?: LoadedImages) {
    this.#loaded = loaded;
    this.#part = part;
    this.#state = state;
    this.#clock = clock;
    this.#nextGcAt = clock.now() + gcIntervalMs;
  }

  isLoaded({ metadata }: Pod, { image }: Container): boolean {
    return this.#loaded?.find(metadata?.namespace, image) !== undefined;
  }

  explainMissingTag({ metadata }: Pod, { image }: Container): string | undefined {
    return this.#loaded?.explainMissingTag(metadata?.namespace, image);
  }

  findError(pod: Pod, container: Container): ImageErrorReason | undefined {
    const request = toImageRequest(container);
    if (!isImageName(request.image)) return 'InvalidImageName';
    if (this.explainMissingTag(pod, container))
      return request.policy === 'Never' ? 'ErrImageNeverPull' : 'ErrImagePull';
    const loaded = this.#loaded?.find(pod.metadata?.namespace, request.image);
    const { outcome } = this.#ensure(request, loaded);
    return outcome === 'Present' || outcome === 'Pulled' ? undefined : outcome;
  }

  /**
   * Records the images of the Pod's containers that have started since the last call, and returns
   * the resulting Events.
   */
  recordPulls(pod: Stored<Pod>): PodEvent[] {
    const { runs = [] } = this.#state.find(pod.metadata.uid) ?? {};
    return runs
      .filter(({ startedAt, imageID }) => startedAt !== undefined && imageID === undefined)
      .flatMap((run) => (run.request ? this.#pull(run, run.request) : this.#adopt(run, pod)));
  }

  /** Removes the images that the exercise selects. Runs every five minutes and after a pull. */
  collectGarbage(): void {
    const now = this.#clock.now();
    if (now < this.#nextGcAt) return;
    this.#nextGcAt = now + gcIntervalMs;
    const inUse = this.#listInUse();
    const images = this.#state.images.map((image) =>
      inUse.includes(image.digest) ? { ...image, lastUsed: now } : image,
    );
    const removed = this.#part.imagesToRemove([...images], inUse, imageDisk);
    this.#state.setImages(images.filter(({ digest }) => !removed.includes(digest)));
  }

  /** Returns a Node's `status.images`: largest image first, with digest names before tags. */
  getNodeImages(): ContainerImage[] {
    const byDigest = (name: string) => Number(name.includes('@'));
    return this.#state.images
      .toSorted((a, b) => sizeOf(b) - sizeOf(a) || a.digest.localeCompare(b.digest))
      .slice(0, maxImages)
      .map((image) => ({
        names: image.names
          .toSorted((a, b) => byDigest(b) - byDigest(a) || a.localeCompare(b))
          .slice(0, maxNamesPerImage),
        sizeBytes: sizeOf(image),
      }));
  }

  /**
   * As after `kind load`, a loaded image is on every node without a pull. The cluster's store keeps
   * it, so a node that has removed it gets it back.
   */
  #ensure(request: ImageRequest, loaded: LoadedImageInfo | undefined): EnsuredImage {
    const resolve = loaded ? () => ({ digest: loaded.digest, layers: loaded.layers }) : manifestOf;
    const ensure = (images: readonly StoredImage[], policy: ImageRequest['policy']) =>
      this.#part.ensureImage([...images], { ...request, policy }, resolve, this.#clock.now());
    // Loading or removing an image moves its name at once, whatever the pull policy.
    const name = this.#part.fullName(request.image);
    const { digest } = resolve(name);
    const images = this.#state.images.map((each) =>
      each.digest === digest
        ? each
        : { ...each, names: each.names.filter((other) => other !== name) },
    );
    return ensure(loaded ? ensure(images, 'IfNotPresent').images : images, request.policy);
  }

  /** The messages match kubernetes v1.32, pkg/kubelet/images/image_manager.go. */
  #pull({ id, loadedImage }: Run, request: ImageRequest): PodEvent[] {
    const { image } = request;
    const { outcome, digest, images } = this.#ensure(request, loadedImage);
    this.#state.setImages(images);
    const imageID = `${repositoryOf(this.#part.fullName(image))}@${digest}`;
    this.#state.updateRun(id, { imageID });
    if (outcome !== 'Pulled')
      return [normalEvent('Pulled', `Container image "${image}" already present on machine`)];
    this.#nextGcAt = this.#clock.now();
    const size = sizeOf(images.find((each) => each.digest === digest));
    const summary = `in 0s (0s including waiting). Image size: ${size} bytes.`;
    return [
      normalEvent('Pulling', `Pulling image "${image}"`),
      normalEvent('Pulled', `Successfully pulled image "${image}" ${summary}`),
    ];
  }

  /**
   * Handles a run saved by an older version, which didn't record images. An image that has run on
   * the node counts as present, even with the `Never` policy.
   */
  #adopt(run: Run, { spec }: Pod): PodEvent[] {
    const { containers = [], initContainers = [], ephemeralContainers = [] } = spec ?? {};
    const allContainers = [...containers, ...initContainers, ...ephemeralContainers];
    // Match by hash, because the Pod may specify a different image by now.
    const { image = '' } = allContainers.find((each) => hashContainer(each) === run.specHash) ?? {};
    if (isImageName(image)) this.#pull(run, { image, policy: 'IfNotPresent' });
    else this.#state.updateRun(run.id, { imageID: '' });
    return [];
  }

  /**
   * Returns the digests in use. Containers that are still starting count, and so do exited ones as
   * long as their Pod exists.
   */
  #listInUse(): string[] {
    const digests = this.#state.pods
      .flatMap(({ runs }) => runs)
      .map(
        ({ imageID, request, loadedImage }) =>
          imageID?.split('@')[1] ?? (request && this.#ensure(request, loadedImage).digest),
      );
    return [...new Set(digests.filter((digest) => digest !== undefined))];
  }
}

function sizeOf(image: StoredImage | undefined): number {
  return (image?.layers ?? []).reduce((sum, { size }) => sum + size, 0);
}

function normalEvent(reason: string, message: string): PodEvent {
  return { type: 'Normal', reason, message };
}
