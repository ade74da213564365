// The container runtime's record of a Pod, and pure functions that update it from the events of the
// machine that runs the containers. These types are saved to disk, so their field names must not
// change.
import type {
  Container,
  ImageRequest,
  Pod,
  Random,
  ResourceRequirements,
  RuntimeContainer,
  RuntimeSandbox,
  Stored,
} from 'course/kit';
import {
  type Eviction,
  type HookType,
  type LoadedImageInfo,
  type MachineEvent,
  mountFailurePrefix,
  type PodIdentity,
} from '#kubernetes-logic';

/** One run of a container. Each restart is a new run. */
export interface Run extends RuntimeContainer {
  /** True for an ephemeral container. */
  readonly isGuest?: true;
  /** Missing from state saved by older versions. */
  readonly request?: ImageRequest;
  /** The image as it was when the container was created, if it's a loaded one. */
  readonly loadedImage?: LoadedImageInfo;
  /** Set once the container has started, for example `docker.io/library/web@sha256:4c0f...`. */
  readonly imageID?: string;
  /** The termination message. */
  readonly message?: string;
  /**
   * The container's lifecycle hooks, the ports that they can refer to by name, and its grace period
   * if postStart fails.
   */
  readonly wishes?: Pick<Container, 'lifecycle' | 'ports'> & { readonly graceSeconds?: number };
  /** The resolved environment at startup. Absent if the spec has only literal values. */
  readonly env?: Container['env'];
  /** The resources in effect. Missing from state saved by older versions. */
  readonly resources?: ResourceRequirements;
  /** Why the last attempt to resize it failed. */
  readonly resizeError?: string | undefined;
  /** The grace period. Set once the container has been told to stop. */
  readonly graceSeconds?: number;
  /** Until its signal is sent: when the grace period began, and the runs that must exit first. */
  readonly pendingSignal?:
    | { readonly since: number; readonly after: readonly string[] }
    | undefined;
  /** The hook that's currently running. */
  readonly hook?: RunningHook | undefined;
}

/** A hook in progress. `question` is its request id, and `until` its deadline. */
export interface RunningHook {
  readonly type: HookType;
  readonly question: string;
  readonly until: number;
}

/** A Pod's sandboxes and container runs, newest first. */
export interface PodRecord {
  readonly pod: PodIdentity;
  readonly sandboxes: readonly RuntimeSandbox[];
  readonly runs: readonly Run[];
  /** Failed starts by container name, kept until the next attempt. */
  readonly refusals: Readonly<Record<string, StartFailure>>;
  readonly eviction?: Eviction;
  /** Each container's latest restart count in earlier sandboxes, which drop their init runs. */
  readonly restartCounts?: Readonly<Record<string, number>>;
}

type ExitEvent = Extract<MachineEvent, { type: 'ended' }>;
type ResizeEvent = Extract<MachineEvent, { type: 'resized' }>;

/** The reason that a run failed to start. */
export interface StartFailure {
  readonly id: string;
  readonly message: string;
}

/** Returns true if a container is running or about to run. */
export function isAlive({ state }: Pick<RuntimeContainer, 'state'>): boolean {
  return state === 'Running' || state === 'Created';
}

/** Returns true if a container uses `envFrom` or `valueFrom`. */
export function hasVariableSources({ spec }: Pod, name: string): boolean {
  const { env = [], envFrom = [] } = spec?.containers.find((each) => each.name === name) ?? {};
  return envFrom.length > 0 || env.some(({ valueFrom }) => valueFrom);
}

/** Replaces a run with a start failure, for a missing image or volume. */
export function recordStartFailure(
  record: PodRecord,
  { id, name }: Run,
  message: string,
): PodRecord {
  const runs = record.runs.filter((run) => run.id !== id);
  return { ...record, runs, refusals: { ...record.refusals, [name]: { id, message } } };
}

/** Returns true if a run failed to start because the machine couldn't mount a volume. */
export function isMountFailure({ reason, message = '' }: ExitEvent): boolean {
  return reason === 'StartError' && message.startsWith(mountFailurePrefix);
}

/** Returns the fields to update when a run exits. */
export function getExitFields(run: Run, event: ExitEvent): Partial<Run> {
  const { at, exitCode, reason, message = run.message } = event;
  const { startedAt = at } = run;
  return {
    state: 'Exited',
    startedAt,
    finishedAt: at,
    exitCode,
    reason,
    hook: undefined,
    ...(message !== undefined && { message }),
  };
}

/** Returns the fields to update after an attempt to resize a run. */
export function getResizeFields({ resources, error }: ResizeEvent): Partial<Run> {
  return { resizeError: error, ...(!error && { resources }) };
}

/**
 * Returns the record as it is after a machine reboot. Running containers get the exit status that
 * containerd reports in that case.
 */
export function afterReboot(record: PodRecord, finishedAt: number): PodRecord {
  const lost = { state: 'Exited', exitCode: 255, reason: 'Unknown', finishedAt } as const;
  return {
    ...record,
    runs: record.runs
      .filter(({ state, startedAt }) => state !== 'Created' || startedAt !== undefined)
      .map((run) => (isAlive(run) ? { ...run, ...lost, hook: undefined } : run)),
    sandboxes: closeSandboxes(record),
  };
}

/** Returns the Pod's sandboxes, all marked NotReady. */
export function closeSandboxes({ sandboxes }: PodRecord): RuntimeSandbox[] {
  return sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady' }));
}

/** Returns a container's image and pull policy. */
export function toImageRequest({ image = '', imagePullPolicy }: Container): ImageRequest {
  return { image, policy: (imagePullPolicy ?? 'IfNotPresent') as ImageRequest['policy'] };
}

export function identifyPod({ metadata }: Stored<Pod>): PodIdentity {
  const { namespace = 'default', name, uid } = metadata;
  return { namespace, name, uid };
}

/** Returns 64 hex digits, like containerd's ids. */
export function createId(random: Random): string {
  const digits = () =>
    random
      .intn(2 ** 32)
      .toString(16)
      .padStart(8, '0');
  return Array.from({ length: 8 }, digits).join('');
}
