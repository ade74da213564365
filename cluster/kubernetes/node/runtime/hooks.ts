import { type MachineCommand, minGraceSeconds } from '#kubernetes-logic';
import { isAlive, type Run, type RunningHook } from './pod-record.ts';

/** A real kubelet waits for a postStart hook for as long as the container runs. */
const postStartTimeoutSeconds = 3600;

/** A hook that has started, and the machine command that runs it. A sleep hook has no command. */
export interface StartedHook {
  readonly hook: RunningHook;
  readonly command?: MachineCommand;
}

/**
 * Starts the container's lifecycle hook of this type, if it has one. `timeoutSeconds` limits how
 * long it may take.
 */
export function startHook(
  { id, wishes }: Run,
  type: RunningHook['type'],
  now: number,
  probeId: string,
  timeoutSeconds = postStartTimeoutSeconds,
): StartedHook | undefined {
  const handler = wishes?.lifecycle?.[type];
  if (!handler || timeoutSeconds <= 0) return undefined;
  // `sleep` has been in the API since 1.29, but our types don't have it yet.
  const { sleep, ...probe } = handler as typeof handler & { sleep?: { seconds: number } };
  const durationSeconds = Math.min(timeoutSeconds, sleep?.seconds ?? timeoutSeconds);
  const hook = { type, question: probeId, until: now + durationSeconds * 1000 };
  if (sleep) return { hook };
  const request = { probeId, container: id, probeType: type, probe: { ...probe, timeoutSeconds } };
  return { hook, command: { type: 'probe', ...request, ports: wishes?.ports } };
}

/**
 * Returns the command that signals a stopping container, once its preStop hook has finished and its
 * turn has come, or its grace period has run out. `runs` holds all of its Pod's runs.
 */
export function findDueSignal(
  run: Run,
  runs: readonly Run[],
  now: number,
): MachineCommand | undefined {
  const { id, hook, pendingSignal, graceSeconds = 0 } = run;
  if (!pendingSignal || !isAlive(run)) return undefined;
  const secondsLeft = graceSeconds - Math.floor((now - pendingSignal.since) / 1000);
  const hasTurn = !runs.some((other) => pendingSignal.after.includes(other.id) && isAlive(other));
  if (secondsLeft > 0 && (hook || !hasTurn)) return undefined;
  return { type: 'stop-container', id, gracePeriodSeconds: Math.max(minGraceSeconds, secondsLeft) };
}

/** Returns true for a sleep hook, for which reaching the deadline isn't a failure. */
export function isSleepHook({ wishes }: Run, { type }: RunningHook): boolean {
  return 'sleep' in (wishes?.lifecycle?.[type] ?? {});
}
