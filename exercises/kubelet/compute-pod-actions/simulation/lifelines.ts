import type { ContainerStatus, Pod } from 'course/kit';
import { type Span, span, type Tone } from '#simulation';
import type { containerNames } from './web-pod.ts';

/** How a container was in a second. Of two, the one that stands further right tells more. */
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

/** What the signs mean, for the last line of the picture. */
export const markLegend =
  '░ running  █ ready  ✓ exited with 0  ✗ failed  ─ waiting  (2 s per mark)';

/** How the containers of a Pod were, second by second. */
export class Lifelines {
  #seconds: Readonly<Record<string, Mark>>[] = [];
  #before: readonly ContainerStatus[] = [];

  /** One second is over. */
  note({ status }: Pod): void {
    const now = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    this.#seconds.push(
      Object.fromEntries(
        now.map((each) => [
          each.name,
          markOf(
            each,
            this.#before.find(({ name }) => name === each.name),
          ),
        ]),
      ),
    );
    this.#before = now;
  }

  /** The last seconds of a container, two in each column, oldest first. */
  line(name: (typeof containerNames)[number], columns: number): Span[] {
    const first = 2 * Math.max(0, Math.ceil(this.#seconds.length / 2) - columns);
    const seconds = this.#seconds.slice(first).map((second) => second[name] ?? ' ');
    return seconds.flatMap((mark, index) => {
      if (index % 2 === 1) return [];
      const next = seconds[index + 1] ?? mark;
      const telling = marks.indexOf(next) > marks.indexOf(mark) ? next : mark;
      return [span(telling, tones[telling])];
    });
  }
}

/** An end is marked in the second in which it is seen first; after it nothing runs. */
function markOf(now: ContainerStatus, before: ContainerStatus | undefined): Mark {
  const { running, terminated, waiting } = now.state ?? {};
  const end = terminated ?? now.lastState?.terminated;
  const known = before?.state?.terminated ?? before?.lastState?.terminated;
  if (end && end.containerID !== known?.containerID) return end.exitCode === 0 ? '✓' : '✗';
  if (running) return now.ready ? '█' : '░';
  return waiting && end ? '─' : ' ';
}
