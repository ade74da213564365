import type { Container, KillReason, Pod, ProbeType, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { Rejection } from './admission/rejection.ts';
import type { HookType } from './machine.ts';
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
  LivenessProbe: [msg('its liveness probe failed'), 'failed liveness probe'],
  StartupProbe: [msg('its startup probe failed'), 'failed startup probe'],
  SpecChanged: [msg('its spec changed'), 'definition changed'],
  Unknown: [msg('its state is unknown'), 'is in unknown state'],
};

/** Display these with `t`. */
export const probeNames: Readonly<Record<ProbeType, string>> = {
  startup: msg('probe::startup'),
  liveness: msg('probe::liveness'),
  readiness: msg('probe::readiness'),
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
    message: ip
      ? t('Sandbox {attempt} is created with IP address {ip}.', { attempt, ip })
      : t('Sandbox {attempt} is created.', { attempt }),
    apiEvents: [],
  }),
  sandboxChanged: (): KubeletEvent => ({
    reason: 'SandboxChanged',
    message: t('The sandbox is no longer usable, so everything in it is stopped and restarted.'),
    apiEvents: [normal('SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')],
  }),
  podStopped: (cause: string, containers: readonly string[]): KubeletEvent => ({
    reason: 'Killing',
    message: t('The kubelet stops everything still running: {cause}.', { cause }),
    apiEvents: containers.map((name) => normal('Killing', `Stopping container ${name}`)),
  }),
  created: ({ name, image = '' }: Container): KubeletEvent => ({
    reason: 'Created',
    message: t('{name} is created from the image {image}.', { name, image }),
    apiEvents: [normal('Created', `Created container: ${name}`)],
  }),
  started: (container: string, restartCount: number): KubeletEvent => ({
    reason: 'Started',
    message:
      restartCount > 0
        ? t('{container} starts again (restart {restartCount}).', { container, restartCount })
        : t('{container} starts.', { container }),
    apiEvents: [normal('Started', `Started container ${container}`)],
  }),
  exited: (container: string, exitCode: number): KubeletEvent => ({
    reason: 'Exited',
    message: t('{container} has exited with code {exitCode}.', { container, exitCode }),
    apiEvents: [],
  }),
  killing: (container: string, reason: KillReason): KubeletEvent => ({
    reason: 'Killing',
    message: t('The kubelet stops {container}: {reason}.', {
      container,
      reason: t(killReasonTexts[reason][0]),
    }),
    apiEvents: [
      normal('Killing', `Container ${container} ${killReasonTexts[reason][1]}, will be restarted`),
    ],
  }),
  resizing: (container: string): KubeletEvent => ({
    reason: 'Killing',
    message: t('The kubelet stops {container}: its resize requires a restart.', { container }),
    apiEvents: [normal('Killing', `Container ${container} resize requires restart`)],
  }),
  unhealthy: (container: string, type: ProbeType, detail: string): KubeletEvent => ({
    reason: 'Unhealthy',
    message: t('The {type} probe for {container} fails.', { type: t(probeNames[type]), container }),
    apiEvents: [warning('Unhealthy', `${capitalize(type)} probe failed: ${detail}`)],
  }),
  backOff: (pod: Stored<Pod>, container: string, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: t(
      '{container} keeps exiting, so the kubelet waits {seconds} s before restarting it.',
      { container, seconds: Math.ceil(ms / 1000) },
    ),
    apiEvents: [
      warning(
        'BackOff',
        `Back-off restarting failed container ${container} in pod ${formatPod(pod)}`,
      ),
    ],
  }),
  noImage: ({ name, image = '' }: Container, detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: t('{name} cannot start, because the image {image} was not found.', { name, image }),
    apiEvents: [
      normal('Pulling', `Pulling image "${image}"`),
      warning('Failed', `Failed to pull image "${image}": ${detail}`),
      warning('Failed', 'Error: ErrImagePull'),
    ],
  }),
  imageFailed: (
    { name, image = '' }: Container,
    imageError: ImageErrorReason,
    advice?: string,
  ): KubeletEvent => {
    const { reason, message } = describeImageError(imageError, image, advice);
    return {
      reason: 'Failed',
      message: t('{container} cannot start: {detail}.', { container: name, detail: message }),
      apiEvents: [warning(reason, message), warning('Failed', `Error: ${imageError}`)],
    };
  },
  imageBackOff: ({ name, image = '' }: Container, ms: number): KubeletEvent => ({
    reason: 'BackOff',
    message: t('The kubelet waits {seconds} s before retrying the image pull for {name}.', {
      seconds: Math.ceil(ms / 1000),
      name,
    }),
    apiEvents: [
      normal('BackOff', `Back-off pulling image "${image}"`),
      warning('Failed', 'Error: ImagePullBackOff'),
    ],
  }),
  cannotStart: (container: string, detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: t('{container} cannot start: {detail}.', { container, detail }),
    apiEvents: [warning('Failed', `Error: ${detail}`)],
  }),
  rejected: ({ reason, message }: Rejection): KubeletEvent => ({
    reason: 'Rejected',
    message: t('The kubelet rejects the Pod: {message}.', { message }),
    apiEvents: [warning(reason, message)],
  }),
  failedDevices: (detail: string): KubeletEvent => ({
    reason: 'Failed',
    message: t('A device cannot be prepared: {detail}.', { detail }),
    apiEvents: [
      warning('FailedPrepareDynamicResources', `Failed to prepare dynamic resources: ${detail}`),
    ],
  }),
  failedMount: (detail: string): KubeletEvent => ({
    reason: 'FailedMount',
    message: t('A volume cannot be set up: {detail}.', { detail }),
    apiEvents: [podEvents.failedMount(detail)],
  }),
};

/**
 * Creates the Events that only real containers cause, and that are never narrated.
 * Upstream: kubernetes v1.34, pkg/kubelet/kuberuntime, prober, network/dns and kubelet_pods.go.
 */
export const podEvents = {
  /** A hook's output may contain secrets, so it's left out. */
  hookFailed: (type: HookType): PodEvent[] => [
    warning(`Failed${capitalize(type)}Hook`, `${capitalize(type)}Hook failed`),
    ...(type === 'postStart' ? [normal('Killing', 'FailedPostStartHook')] : []),
  ],
  probeWarning: (type: ProbeType, detail: string): PodEvent =>
    warning('ProbeWarning', `${capitalize(type)} probe warning: ${detail}`),
  evicted: (message: string): PodEvent => warning('Evicted', message),
  imageUser: (notice: string): PodEvent => normal('ImageUser', notice),
  missingPullSecrets: (names: readonly string[]): PodEvent =>
    warning(
      'FailedToRetrieveImagePullSecret',
      `Unable to retrieve some image pull secrets (${names.join(', ')}); attempting to pull the image may not succeed.`,
    ),
  tooManyNameservers: (applied: readonly string[]): PodEvent =>
    warning(
      'DNSConfigForming',
      `Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: ${applied.join(' ')}`,
    ),
  failedMount: (detail: string): PodEvent => warning('FailedMount', detail),
};

function capitalize(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1);
}

/** Formats a Pod's name as a real kubelet does in its messages: `web_default(1f0c...)`. */
function formatPod({ metadata }: Stored<Pod>): string {
  return `${metadata.name}_${metadata.namespace ?? 'default'}(${metadata.uid})`;
}
