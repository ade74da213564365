import type { Container } from 'course/kit';
import type { MountedFile } from '#kubernetes-logic';
import type { Command, Rootfs } from '../shim/messages.ts';
import type { PodProcess } from './pod-process.ts';

/**
 * A container's image, which the course supplies or the learner has loaded. `LocalPod` picks one of
 * the two when the container starts, and nothing after that asks which it is.
 */
export interface ContainerImage {
  readonly ports: ContainerPorts;
  /** Works out how to run the container, and readies its Pod for it. Rejects with the reason. */
  prepare(pod: PodProcess): Promise<ContainerPlan>;
  /** Adds what the user should know about this image to a start error. */
  explainStartError(message: string): string;
  /** Called once the container has exited, or has failed to start. */
  release(): void;
}

/** The ports that a container listens on, as far as its spec and its image reveal them. */
export interface ContainerPorts {
  readonly tcp: readonly number[];
  readonly udp: readonly number[];
  /** Those on which its Pod can't reach any peer, because the container would answer instead. */
  readonly wildcard: readonly number[];
  /** If set, the container counts as started only once it listens here. */
  readonly awaited?: number | undefined;
}

/** What a container's spec and its image amount to. */
export interface ContainerPlan
  extends Pick<Rootfs, 'image' | 'user'>,
    Pick<Command, 'command' | 'folder' | 'stopSignal'> {
  /** Returns the user and the environment for a command: the container's own, or any other. */
  getIdentity(command: readonly string[]): Pick<Command, 'user' | 'env'>;
  /** Files to mount, unless the spec mounts something else there. */
  readonly files?: readonly MountedFile[];
  /** Explains a decision that the spec doesn't show. It becomes an Event. */
  readonly notice?: string | undefined;
}

/** What an image has to know about the Pod that it runs in. */
export interface ImageContext {
  /** As in the Pod's spec, with `env` resolved to literal values. */
  readonly container: Container;
  readonly hostname: string;
  /** The Pod's IP address, or '' if it uses the host network. */
  readonly ip: string;
  /** To be called if the image's `ports` change. */
  readonly onPortsChange: () => void;
}
