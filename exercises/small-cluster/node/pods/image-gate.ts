import type { Container } from 'course/kit';

/** Why a container cannot have its image, as its status names it. */
export type ImageRefusal = 'ErrImageNeverPull' | 'ErrImagePull' | 'InvalidImageName';

/** Is asked before each start of a container. */
export interface ImageGate {
  /** Undefined if the node has the image, or may pull it. */
  refusal(container: Container): ImageRefusal | undefined;
}

/** The reason of the Event, and the message. Upstream: kubernetes v1.32: pkg/kubelet/images/image_manager.go. */
export function explainRefusal(
  refusal: ImageRefusal,
  image: string,
): { readonly reason: string; readonly message: string } {
  return {
    ErrImageNeverPull: {
      reason: 'ErrImageNeverPull',
      message: `Container image "${image}" is not present with pull policy of Never`,
    },
    ErrImagePull: {
      reason: 'Failed',
      message: `Failed to pull image "${image}": ensureImage in kubelet/image-store returned ErrImagePull`,
    },
    InvalidImageName: {
      reason: 'InspectFailed',
      message: `Failed to apply default image tag "${image}": couldn't parse image name "${image}": invalid reference format`,
    },
  }[refusal];
}
