import { type Line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { renderPicture } from '../../../pictures/render-picture.ts';
import type { SimulationPreview } from './exercise-state.ts';

/**
 * Renders the preview of the learner's code in the small cluster: a picture, then the outcome. A
 * stale preview becomes a placeholder of the same height.
 */
export function warmUpLines(preview: SimulationPreview, width: number, isCompact = false): Line[] {
  const lines = previewLines(preview, width, isCompact ? [] : [[]]);
  if (!preview.isStale) return lines;
  return lines.map((_, row) =>
    row === 0 ? [span(` ${t('Running your code in a small cluster …')}`, 'muted')] : [],
  );
}

function previewLines(preview: SimulationPreview, width: number, spacing: readonly Line[]): Line[] {
  return [
    ...renderPicture(preview),
    ...spacing,
    ...preview.sentences.flatMap((sentence) => wrapLine([span(` ${sentence}`, 'strong')], width)),
    ...spacing,
  ];
}
