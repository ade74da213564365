import { type Line, span, wrapLine } from '../../../../text/index.ts';
import { pictureLines } from '../../../pictures/picture-lines.ts';
import type { Pictured } from './exercise-state.ts';
import { words } from './wording.ts';

/** What the learner's file does in a small cluster: the picture, then what came of it. An old one only keeps its place for the next. */
export function warmUpLines(moment: Pictured, width: number, isTight = false): Line[] {
  const lines = momentLines(moment, width, isTight ? [] : [[]]);
  if (!moment.isOld) return lines;
  return lines.map((_, row) => (row === 0 ? [span(` ${words.running}`, 'muted')] : []));
}

function momentLines(moment: Pictured, width: number, air: readonly Line[]): Line[] {
  return [
    ...pictureLines(moment),
    ...air,
    ...moment.sentences.flatMap((sentence) => wrapLine([span(` ${sentence}`, 'strong')], width)),
    ...air,
  ];
}
