import type { ImageErrorReason } from './image-gate.ts';

/** Why a container is waiting, as shown in its status, and when the kubelet will retry. */
export interface WaitReason {
  readonly reason:
    | 'ContainerCreating'
    | 'CrashLoopBackOff'
    | 'CreateContainerConfigError'
    | 'ImagePullBackOff'
    | ImageErrorReason;
  readonly message?: string;
  readonly until: number;
}
