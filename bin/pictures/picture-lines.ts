import type { SimulationFrame } from '../../grader/index.ts';
import type { Meaning } from '../../text/index.ts';
import { type Line, span } from '../../text/index.ts';

type Tone = SimulationFrame['picture'][number][number]['tone'];

const meanings: Readonly<Record<Tone, Meaning | null>> = {
  plain: null,
  dim: 'muted',
  accent: 'accent',
  good: 'pass',
  bad: 'fail',
  warn: 'warning',
  strong: 'strong',
};

/** The picture of a simulation's moment. */
export function pictureLines({ picture }: Pick<SimulationFrame, 'picture'>): Line[] {
  return picture.map((row) =>
    row.map(({ text, tone }) => (meanings[tone] ? span(text, meanings[tone]) : span(text))),
  );
}
