import type { Container, Probe, ProbeType } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#kubernetes-logic';

type ProbeCommand = Extract<MachineCommand, { type: 'probe' }>;
type ProbeResultEvent = Extract<MachineEvent, { type: 'probe-result' }>;

const probeFields = {
  startup: 'startupProbe',
  readiness: 'readinessProbe',
  liveness: 'livenessProbe',
} as const;

/** Tracks the probes in flight, and returns each result once. */
export class PendingProbes {
  /** Keyed by container id and probe type. */
  readonly #pending = new Map<string, { readonly probeId: string; result?: ProbeResultEvent }>();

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
    const probeId = newProbeId();
    this.#pending.set(key, { probeId });
    const probe: Probe = container[probeFields[type]] ?? {};
    return {
      type: 'probe',
      probeId,
      container: id,
      probeType: type,
      probe,
      ports: container.ports,
    };
  }

  /** Stores a result. Ignores it if the probe is unknown or its container has exited. */
  recordResult(event: ProbeResultEvent): void {
    for (const pending of this.#pending.values()) {
      if (pending.probeId === event.probeId) pending.result = event;
    }
  }

  /** Drops the probes of a container that has exited. */
  forget(id: string): void {
    for (const key of this.#pending.keys()) {
      if (key.startsWith(`${id} `)) this.#pending.delete(key);
    }
  }
}
