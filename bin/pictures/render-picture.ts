import type { SimulationFrame } from '../../grader/index.ts';
import type { TextStyle } from '../../text/index.ts';
import { type Line, span } from '../../text/index.ts';

type Tone = SimulationFrame['picture'][number][number]['tone'];

const stylesByTone: Readonly<Record<Tone, TextStyle | null>> = {
  plain: null,
  dim: 'muted',
  accent: 'accent',
  good: 'pass',
  bad: 'fail',
  warn: 'warning',
  strong: 'strong',
};

/** Converts a simulation frame's picture to styled lines. */
export function renderPicture({ picture }: Pick<SimulationFrame, 'picture'>): Line[] {
  return picture.map((row) =>
    row.map(({ text, tone }) => (stylesByTone[tone] ? span(text, stylesByTone[tone]) : span(text))),
  );
}
