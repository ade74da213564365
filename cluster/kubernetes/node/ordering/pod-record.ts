import type {
  Container,
  ImageRequest,
  Pod,
  RuntimeContainer,
  RuntimeSandbox,
  Stored,
} from 'course/kit';
import {
  type HookType,
  type MachineEvent,
  mountFailurePrefix,
  type PodIdentity,
} from '#small-cluster';

/** One run of a container, as the books have it. */
export interface Run extends RuntimeContainer {
  /** True for an ephemeral container, which the Pod can do without. */
  readonly isGuest?: true;
  /** Absent in the books of older versions. */
  readonly request?: ImageRequest;
  /** Known once it has started: `docker.io/library/web@sha256:4c0f...`. */
  readonly imageID?: string;
  /** What it said when it ended. */
  readonly message?: string;
  /** What it wants to be done, as in its spec, with the ports by which that can name them. */
  readonly wishes?: Pick<Container, 'lifecycle' | 'ports'>;
  /** What it got at its start. Absent if its spec has all values. */
  readonly env?: Container['env'];
  /** It was told to end, with so many seconds to do it. */
  readonly graceSeconds?: number;
  /** The hook that is at work. */
  readonly hook?: RunningHook | undefined;
}

/** A hook that is at work: when it began, and when nobody waits for it any longer. */
export interface RunningHook {
  readonly type: HookType;
  readonly question: string;
  readonly since: number;
  readonly until: number;
}

/** What is known of one Pod; newest first. */
export interface PodRecord {
  readonly pod: PodIdentity;
  readonly sandboxes: readonly RuntimeSandbox[];
  readonly runs: readonly Run[];
  /** Runs that never came to be, by the name of their container, until the next try. */
  readonly refusals: Readonly<Record<string, Refusal>>;
}

type End = Extract<MachineEvent, { news: 'ended' }>;

/** Why a run never came to be. */
export interface Refusal {
  readonly id: string;
  readonly message: string;
}

/** Whether something of it may use the machine: it runs, or is about to. */
export function isAlive({ state }: Pick<RuntimeContainer, 'state'>): boolean {
  return state === 'Running' || state === 'Created';
}

/** Whether the spec of this container does not tell all values of its variables. */
export function hasVariableSources({ spec }: Pod, name: string): boolean {
  const { env = [], envFrom = [] } = spec?.containers.find((each) => each.name === name) ?? {};
  return envFrom.length > 0 || env.some(({ valueFrom }) => valueFrom);
}

/** The room after a container turned out to have no image, or to lack a volume. */
export function refuseRun(room: PodRecord, { id, name }: Run, message: string): PodRecord {
  const runs = room.runs.filter((run) => run.id !== id);
  return { ...room, runs, refusals: { ...room.refusals, [name]: { id, message } } };
}

/** Whether a run never came to be because the machine could not mount a volume. */
export function lacksVolume({ reason, message = '' }: End): boolean {
  return reason === 'StartError' && message.startsWith(mountFailurePrefix);
}

/** What changes about a run that has ended. */
export function endRun(run: Run, news: End): Partial<Run> {
  const { at, exitCode, reason, message = run.message } = news;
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

/** The room after its machine was switched off and on. Containers end then as containerd tells it. */
export function rebootRoom(room: PodRecord, finishedAt: number): PodRecord {
  const lost = { state: 'Exited', exitCode: 255, reason: 'Unknown', finishedAt } as const;
  return {
    ...room,
    runs: room.runs
      .filter(({ state }) => state !== 'Created')
      .map((run) => (isAlive(run) ? { ...run, ...lost, hook: undefined } : run)),
    sandboxes: closeSandboxes(room),
  };
}

/** Its sandboxes, none of which can be used any more. */
export function closeSandboxes({ sandboxes }: PodRecord): RuntimeSandbox[] {
  return sandboxes.map((sandbox) => ({ ...sandbox, state: 'NotReady' }));
}

/** What a container asks of its node's images. */
export function requestImage({ image = '', imagePullPolicy }: Container): ImageRequest {
  return { image, policy: (imagePullPolicy ?? 'IfNotPresent') as ImageRequest['policy'] };
}

export function identifyPod({ metadata }: Stored<Pod>): PodIdentity {
  const { namespace = 'default', name, uid } = metadata;
  return { namespace, name, uid };
}
