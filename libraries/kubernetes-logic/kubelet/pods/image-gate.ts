import type { Container, Pod } from 'course/kit';
import { suggestLoading } from '../image-name.ts';

/** The reason in a container's status when its image is unavailable. */
export type ImageErrorReason = 'ErrImageNeverPull' | 'ErrImagePull' | 'InvalidImageName';

/** Checks a container's image before each start. */
export interface ImageGate {
  /** Returns undefined if the node has the image or is allowed to pull it. */
  findError(pod: Pod, container: Container): ImageErrorReason | undefined;
  /** Returns whether the learner has loaded the image, so that it needs no pull. */
  isLoaded(pod: Pod, container: Container): boolean;
  /** Says what to do if the learner has loaded only other tags of the image. */
  explainMissingTag(pod: Pod, container: Container): string | undefined;
}

/**
 * Returns the Event reason and message for an image error. `advice` replaces the usual explanation.
 * Upstream: kubernetes v1.32, pkg/kubelet/images/image_manager.go.
 */
export function describeImageError(
  imageError: ImageErrorReason,
  image: string,
  advice?: string,
): { readonly reason: string; readonly message: string } {
  return {
    ErrImageNeverPull: {
      reason: 'ErrImageNeverPull',
      message: `Container image "${image}" is not present with pull policy of Never. ${advice ?? suggestLoading(image)}`,
    },
    ErrImagePull: {
      reason: 'Failed',
      message: `Failed to pull image "${image}": ${advice ?? 'ensureImage in kubelet/image-store returned ErrImagePull'}`,
    },
    InvalidImageName: {
      reason: 'InspectFailed',
      message: `Failed to apply default image tag "${image}": couldn't parse image name "${image}": invalid reference format`,
    },
  }[imageError];
}
