import type { ContainerStatus, Pod } from 'course/kit';
import { type Marker, msg, type Span, span, type Tone, type Track } from '#simulation';
import type { containerNames } from './web-pod.ts';

/** The symbols for a container's state in one second, from lowest to highest priority. */
const marks = [' ', '─', '░', '█', '✓', '✗'] as const;
type Mark = (typeof marks)[number];

const tones: Readonly<Record<Mark, Tone>> = {
  ' ': 'plain',
  '─': 'dim',
  '░': 'accent',
  '█': 'good',
  '✓': 'good',
  '✗': 'bad',
};

/** The legend on the last line of the picture. */
export const markLegend = msg(
  '░ running  █ ready  ✓ exited with 0  ✗ failed  ─ waiting  (2 s per mark)',
);

/** Records the state of each of a Pod's containers once per second. */
export class ContainerTimelines {
  #seconds: Readonly<Record<string, Mark>>[] = [];
  #previous: readonly ContainerStatus[] = [];
  /** The container's name for each run, by ID. */
  readonly #runs = new Map<string, string>();

  /** The number of seconds recorded so far. */
  get length(): number {
    return this.#seconds.length;
  }

  /** Records the second that just ended. */
  record({ status }: Pod): void {
    const statuses = [
      ...(status?.initContainerStatuses ?? []),
      ...(status?.containerStatuses ?? []),
    ];
    this.#seconds.push(
      Object.fromEntries(
        statuses.map((each) => [
          each.name,
          getMark(
            each,
            this.#previous.find(({ name }) => name === each.name),
          ),
        ]),
      ),
    );
    this.#previous = statuses;
    for (const { containerID, name } of statuses) {
      if (containerID) this.#runs.set(containerID, name);
    }
  }

  /**
   * Counts a container's runs. Its `restartCount` can't tell, because a kubelet removes the init
   * containers along with their sandbox, and then may count from 0 again.
   */
  countStarts(name: string): number {
    return [...this.#runs.values()].filter((each) => each === name).length;
  }

  /** Returns a container's history since a given second: a bar per state and an event per exit. */
  track(name: string, since: number): Track {
    const bars: { from: number; to: number; tone: Tone }[] = [];
    const events: Marker[] = [];
    for (let at = since; at < this.length; at++) {
      const mark = this.#seconds[at]![name] ?? ' ';
      const tone = tones[mark];
      const last = bars.at(-1);
      if (mark === '✓' || mark === '✗') events.push({ at, text: mark, tone });
      else if (last?.to === at && last.tone === tone) last.to += 1;
      else if (mark !== ' ') bars.push({ from: at, to: at + 1, tone });
    }
    return { label: span(name), bars, events };
  }

  /**
   * Returns a container's recent history, oldest first. Each column covers two seconds and shows
   * the higher-priority symbol.
   */
  line(name: (typeof containerNames)[number], columns: number): Span[] {
    const first = 2 * Math.max(0, Math.ceil(this.#seconds.length / 2) - columns);
    const seconds = this.#seconds.slice(first).map((second) => second[name] ?? ' ');
    return seconds.flatMap((mark, index) => {
      if (index % 2 === 1) return [];
      const next = seconds[index + 1] ?? mark;
      const shown = marks.indexOf(next) > marks.indexOf(mark) ? next : mark;
      return [span(shown, tones[shown])];
    });
  }
}

/**
 * Returns a container's symbol for this second. An exit is marked only in the second when it's
 * first seen.
 */
function getMark(current: ContainerStatus, previous: ContainerStatus | undefined): Mark {
  const { running, terminated, waiting } = current.state ?? {};
  const exit = terminated ?? current.lastState?.terminated;
  const previousExit = previous?.state?.terminated ?? previous?.lastState?.terminated;
  if (exit && exit.containerID !== previousExit?.containerID)
    return exit.exitCode === 0 ? '✓' : '✗';
  if (running) return current.ready ? '█' : '░';
  return waiting && exit ? '─' : ' ';
}
