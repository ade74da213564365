import type { Container, Probe, ProbeType } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';

type ProbeOrder = Extract<MachineCommand, { do: 'probe' }>;
type ProbeNews = Extract<MachineEvent, { news: 'answered' }>;

const probeOf = {
  startup: 'startupProbe',
  readiness: 'readinessProbe',
  liveness: 'livenessProbe',
} as const;

/** Remembers what was asked of containers, and gives each answer once. */
export class ProbeQuestions {
  /** By container and type. */
  readonly #asked = new Map<string, { readonly question: string; answer?: ProbeNews }>();

  /** The answer that has come, or the order to ask; undefined while the machine is still asking. */
  ask(
    id: string,
    container: Container,
    type: ProbeType,
    newQuestion: () => string,
  ): ProbeNews | ProbeOrder | undefined {
    const about = `${id} ${type}`;
    const known = this.#asked.get(about);
    if (known?.answer) this.#asked.delete(about);
    if (known) return known.answer;
    const question = newQuestion();
    this.#asked.set(about, { question });
    const probe: Probe = container[probeOf[type]] ?? {};
    return { do: 'probe', question, container: id, type, probe, ports: container.ports };
  }

  /** An answer to something that was not asked, or by a container that has ended, is of no use to anybody. */
  hear(news: ProbeNews): void {
    for (const asked of this.#asked.values())
      if (asked.question === news.question) asked.answer = news;
  }

  /** The container has ended. */
  forget(id: string): void {
    for (const about of this.#asked.keys())
      if (about.startsWith(`${id} `)) this.#asked.delete(about);
  }
}
