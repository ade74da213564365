import type { Container, Probe, ProbeType } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';

type ProbeCommand = Extract<MachineCommand, { do: 'probe' }>;
type ProbeResultEvent = Extract<MachineEvent, { news: 'answered' }>;

const probeFields = {
  startup: 'startupProbe',
  readiness: 'readinessProbe',
  liveness: 'livenessProbe',
} as const;

/** Tracks the probes in flight, and returns each result once. */
export class PendingProbes {
  /** Keyed by container id and probe type. */
  readonly #pending = new Map<string, { readonly question: string; result?: ProbeResultEvent }>();

  /**
   * Returns the probe's result if it has arrived, undefined if it's still running, and otherwise
   * the command that starts it.
   */
  poll(
    id: string,
    container: Container,
    type: ProbeType,
    newProbeId: () => string,
  ): ProbeResultEvent | ProbeCommand | undefined {
    const key = `${id} ${type}`;
    const pending = this.#pending.get(key);
    if (pending?.result) this.#pending.delete(key);
    if (pending) return pending.result;
    const question = newProbeId();
    this.#pending.set(key, { question });
    const probe: Probe = container[probeFields[type]] ?? {};
    return { do: 'probe', question, container: id, type, probe, ports: container.ports };
  }

  /** Stores a result. Ignores it if the probe is unknown or its container has exited. */
  recordResult(event: ProbeResultEvent): void {
    for (const pending of this.#pending.values())
      if (pending.question === event.question) pending.result = event;
  }

  /** Drops the probes of a container that has exited. */
  forget(id: string): void {
    for (const key of this.#pending.keys()) if (key.startsWith(`${id} `)) this.#pending.delete(key);
  }
}
