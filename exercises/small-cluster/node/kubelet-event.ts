import type { Container, KillReason, Pod, ProbeType, Stored } from 'course/kit';
import type { Rejection } from './admission/rejection.ts';
import { describeImageError, type ImageErrorReason } from './pods/image-gate.ts';

/** A Kubernetes Event from the kubelet, as shown by `kubectl describe pod`. */
export interface PodEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

/**
 * Something that the kubelet did or observed. The reasons match a real kubelet's Events where it
 * has an equivalent.
 */
export interface KubeletEvent {
  readonly reason:
    | 'SandboxCreated'
    | 'SandboxChanged'
    | 'Created'
    | 'Started'
    | 'Exited'
    | 'Killing'
    | 'Unhealthy'
    | 'BackOff'
    | 'Failed'
    | 'FailedMount'
    | 'Rejected';
  /** A full sentence, for narration. */
  readonly message: string;
  /** The Kubernetes Events to record. Empty if the Pod's status already conveys it. */
  readonly apiEvents: readonly PodEvent[];
}

const killReasonTexts: Readonly<
  Record<KillReason, readonly [narration: string, apiEventText: string]>
> = {
  LivenessProbe: ['its liveness probe failed', 'failed liveness probe'],
  StartupProbe: ['its startup probe failed', 'failed startup probe'],
  SpecChanged: ['its spec changed', 'definition changed'],
  Unknown: ['its state is unknown', 'is in unknown state'],
};

const normal = (reason: string, message: string): PodEvent => ({ type: 'Normal', reason, message });
const warning = (reason: string, message: string): PodEvent => ({
  type: 'Warning',
  reason,
  message,
});

/**
 * Creates the kubelet's events. The text of the Kubernetes Events matches upstream.
 * Upstream: kubernetes v1.32, pkg/kubelet/kuberuntime, images and prober.
 */
export const kubeletEvents = {
  sandboxCreated: (attempt: number, ip: string): KubeletEvent => ({
    reason: 'SandboxCreated',
    message: `Sandbox ${attempt} is created${ip && ` with IP address ${ip}`}.`,
    apiEvents: [],
  }),
  sandboxChanged: (): KubeletEvent => ({
    reason: 'SandboxChanged',
    message: 'The sandbox is no longer usable, so everything in it is stopped and restarted.',
    apiEvents: [normal('SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')],
  }),
  podStopped: (cause: string, containers: readonly string[]): KubeletEvent => ({
    reason: 'Killing',
    message: `The kubelet stops everything still running: ${cause}.`,
    apiEvents: containers.map((name) => normal('Killing', `Stopping container ${name}`)),
  }),
  created: ({ name, image = '' }: Container): KubeletEvent => ({
    reason: 'Created',
    message: `${name} is created from the image ${image}.`,
    apiEvents: [normal('Created', `Created container: ${name}`)],
  }),
  started: (container: string, restartCount: number): KubeletEvent => ({
    reason: 'Started',
    message: `${container} starts${restartCount > 0 ? ` again (restart ${restartCount})` : ''}.`,
    apiEvents: [normal('Started', `Started container ${container}`)],
  }),
  exited: (container: string, exitCode: number): KubeletEvent => ({
    reason: 'Exited',
    message: `${container} has exited with code ${exitCode}.`,
    apiEvents: [],
  }),
  killing: (container: string, reason: KillReason): KubeletEvent => ({
    reason: 'Killing',
    message: `The kubelet stops ${container}: ${killReasonTexts[reason][0]}.`,
    apiEvents: [
      normal('Killing', `Container ${container} ${killReasonTexts[reason][1]}, will be restarted`),
    ],
  }),
  resizing: (container: string): KubeletEvent => ({
    reason: 'Killing',
    message: `The kubelet stops ${container}: its resize requires a restart.`,
    apiEvents: [normal('Killing', `Container ${container} resize requires restart`)],
  }),
  unhealthy: (container: string, type: ProbeType, detail: string): KubeletEvent => ({
    reason: 'Unhealthy',
    message: `The ${type} probe for ${container} fails.`,
    apiEvents: [warning('Unhealthy', `${capitalize(type)} probe failed: ${detail}`)],
  }),
  backOff: (pod: Stored<Pod>, container: string, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: `${container} keeps exiting, so the kubelet waits ${Math.ceil(ms / 1000)} s before restarting it.`,
    apiEvents: [
      warning(
        'BackOff',
        `Back-off restarting failed container ${container} in pod ${formatPod(pod)}`,
      ),
    ],
  }),
  noImage: ({ name, image = '' }: Container, detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: `${name} cannot start, because the image ${image} was not found.`,
    apiEvents: [
      normal('Pulling', `Pulling image "${image}"`),
      warning('Failed', `Failed to pull image "${image}": ${detail}`),
      warning('Failed', 'Error: ErrImagePull'),
    ],
  }),
  imageFailed: ({ name, image = '' }: Container, imageError: ImageErrorReason): KubeletEvent => {
    const { reason, message } = describeImageError(imageError, image);
    return {
      reason: 'Failed',
      message: `${name} cannot start: ${message}.`,
      apiEvents: [warning(reason, message), warning('Failed', `Error: ${imageError}`)],
    };
  },
  imageBackOff: ({ name, image = '' }: Container, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: `The kubelet waits ${Math.ceil(ms / 1000)} s before retrying the image pull for ${name}.`,
    apiEvents: [
      normal('BackOff', `Back-off pulling image "${image}"`),
      warning('Failed', 'Error: ImagePullBackOff'),
    ],
  }),
  cannotStart: (container: string, detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: `${container} cannot start: ${detail}.`,
    apiEvents: [warning('Failed', `Error: ${detail}`)],
  }),
  rejected: ({ reason, message }: Rejection): KubeletEvent => ({
    reason: 'Rejected',
    message: `The kubelet rejects the Pod: ${message}.`,
    apiEvents: [warning(reason, message)],
  }),
  failedDevices: (detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: `A device cannot be prepared: ${detail}.`,
    apiEvents: [
      warning('FailedPrepareDynamicResources', `Failed to prepare dynamic resources: ${detail}`),
    ],
  }),
  failedMount: (detail: string): KubeletEvent => ({
    reason: 'FailedMount',
    message: `A volume cannot be set up: ${detail}.`,
    apiEvents: [warning('FailedMount', detail)],
  }),
};

function capitalize(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1);
}

/** Formats a Pod's name as a real kubelet does in its messages: `web_default(1f0c...)`. */
function formatPod({ metadata }: Stored<Pod>): string {
  return `${metadata.name}_${metadata.namespace ?? 'default'}(${metadata.uid})`;
}
