import type { Container, KillReason, Pod, ProbeType, Stored } from 'course/kit';
import type { Rejection } from './admission/rejection.ts';
import { explainRefusal, type ImageRefusal } from './pods/image-gate.ts';

/** An Event as a real kubelet makes it; `kubectl describe pod` shows it. */
export interface PodEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

/** What a kubelet did or noticed. The reasons are those of a real one's Events, as far as it has them. */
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
  /** A full sentence. */
  readonly message: string;
  /** What people are told of it; nothing where the Pod's status tells it. */
  readonly shown: readonly PodEvent[];
}

const why: Readonly<Record<KillReason, readonly [tale: string, shown: string]>> = {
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

/** The words of a kubelet. What is shown has those of kubernetes v1.32: pkg/kubelet/kuberuntime, images, prober. */
export const kubeletEvents = {
  sandboxCreated: (attempt: number, ip: string): KubeletEvent => ({
    reason: 'SandboxCreated',
    message: `Sandbox ${attempt} is created${ip && ` with IP address ${ip}`}.`,
    shown: [],
  }),
  sandboxChanged: (): KubeletEvent => ({
    reason: 'SandboxChanged',
    message: 'The sandbox is no longer usable, so everything in it is stopped and restarted.',
    shown: [normal('SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')],
  }),
  podStopped: (why: string, containers: readonly string[]): KubeletEvent => ({
    reason: 'Killing',
    message: `The kubelet stops everything still running: ${why}.`,
    shown: containers.map((name) => normal('Killing', `Stopping container ${name}`)),
  }),
  created: ({ name, image = '' }: Container): KubeletEvent => ({
    reason: 'Created',
    message: `${name} is created from the image ${image}.`,
    shown: [normal('Created', `Created container: ${name}`)],
  }),
  started: (container: string, restartCount: number): KubeletEvent => ({
    reason: 'Started',
    message: `${container} starts${restartCount > 0 ? ` again (restart ${restartCount})` : ''}.`,
    shown: [normal('Started', `Started container ${container}`)],
  }),
  exited: (container: string, exitCode: number): KubeletEvent => ({
    reason: 'Exited',
    message: `${container} has exited with code ${exitCode}.`,
    shown: [],
  }),
  killing: (container: string, reason: KillReason): KubeletEvent => ({
    reason: 'Killing',
    message: `The kubelet stops ${container}: ${why[reason][0]}.`,
    shown: [normal('Killing', `Container ${container} ${why[reason][1]}, will be restarted`)],
  }),
  unhealthy: (container: string, type: ProbeType, said: string): KubeletEvent => ({
    reason: 'Unhealthy',
    message: `The ${type} probe for ${container} fails.`,
    shown: [warning('Unhealthy', `${capitalize(type)} probe failed: ${said}`)],
  }),
  backOff: (pod: Stored<Pod>, container: string, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: `${container} keeps exiting, so the kubelet waits ${Math.ceil(ms / 1000)} s before restarting it.`,
    shown: [
      warning(
        'BackOff',
        `Back-off restarting failed container ${container} in pod ${longName(pod)}`,
      ),
    ],
  }),
  noImage: ({ name, image = '' }: Container, said: string): KubeletEvent => ({
    reason: 'Failed',
    message: `${name} cannot start, because the image ${image} was not found.`,
    shown: [
      normal('Pulling', `Pulling image "${image}"`),
      warning('Failed', `Failed to pull image "${image}": ${said}`),
      warning('Failed', 'Error: ErrImagePull'),
    ],
  }),
  imageRefused: ({ name, image = '' }: Container, refusal: ImageRefusal): KubeletEvent => {
    const { reason, message } = explainRefusal(refusal, image);
    return {
      reason: 'Failed',
      message: `${name} cannot start: ${message}.`,
      shown: [warning(reason, message), warning('Failed', `Error: ${refusal}`)],
    };
  },
  imageBackOff: ({ name, image = '' }: Container, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: `The kubelet waits ${Math.ceil(ms / 1000)} s before retrying the image pull for ${name}.`,
    shown: [
      normal('BackOff', `Back-off pulling image "${image}"`),
      warning('Failed', 'Error: ImagePullBackOff'),
    ],
  }),
  cannotStart: (container: string, said: string): KubeletEvent => ({
    reason: 'Failed',
    message: `${container} cannot start: ${said}.`,
    shown: [warning('Failed', `Error: ${said}`)],
  }),
  rejected: ({ reason, message }: Rejection): KubeletEvent => ({
    reason: 'Rejected',
    message: `The kubelet rejects the Pod: ${message}.`,
    shown: [warning(reason, message)],
  }),
  failedMount: (said: string): KubeletEvent => ({
    reason: 'FailedMount',
    message: `A volume cannot be set up: ${said}.`,
    shown: [warning('FailedMount', said)],
  }),
};

function capitalize(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1);
}

/** As a real kubelet names a Pod in its messages: `web_default(1f0c...)`. */
function longName({ metadata }: Stored<Pod>): string {
  return `${metadata.name}_${metadata.namespace ?? 'default'}(${metadata.uid})`;
}
