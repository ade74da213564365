import type { MachineCommand } from '#small-cluster';
import type { Run, RunningHook } from './pod-record.ts';

/** Whoever has a preStop hook has at least so long to end after it. Upstream: kuberuntime_container.go, killContainer. */
const leastGraceSeconds = 2;
/** A real kubelet waits for a postStart hook as long as the container runs. */
const longestStartSeconds = 3600;

/** A hook that begins, and what the machine has to do for it; nothing for one that only waits. */
export interface BegunHook {
  readonly hook: RunningHook;
  readonly order?: MachineCommand;
}

/** Begins a hook, if the container has one of this type. `seconds`: how long it can take at most. */
export function beginHook(
  { id, wishes }: Run,
  type: RunningHook['type'],
  now: number,
  question: string,
  seconds = longestStartSeconds,
): BegunHook | undefined {
  const handler = wishes?.lifecycle?.[type];
  if (!handler || seconds <= 0) return undefined;
  // In the API since 1.29, but not yet in its types here.
  const { sleep, ...probe } = handler as typeof handler & { sleep?: { seconds: number } };
  const lasts = Math.min(seconds, sleep?.seconds ?? seconds);
  const hook = { type, question, since: now, until: now + lasts * 1000 };
  if (sleep) return { hook };
  const asked = { question, container: id, type, probe: { ...probe, timeoutSeconds: seconds } };
  return { hook, order: { do: 'probe', ...asked, ports: wishes?.ports } };
}

/** How long a container has to end after its preStop hook. */
export function graceAfter({ since }: RunningHook, graceSeconds: number, now: number): number {
  return Math.max(leastGraceSeconds, graceSeconds - Math.floor((now - since) / 1000));
}

/** Whether a hook has only to let time pass, so that its end is no failure. */
export function onlyWaits({ wishes }: Run, { type }: RunningHook): boolean {
  return 'sleep' in (wishes?.lifecycle?.[type] ?? {});
}
