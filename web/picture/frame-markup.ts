import { type Frame, maxWidth } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { artMarkup } from './art-markup.ts';
import { panelMarkup } from './panel-markup.ts';
import { pictureMarkup } from './picture-markup.ts';

/** The fields of a simulation's frame that its picture is drawn from. */
export type FramePicture = Pick<Frame, 'picture' | 'cluster' | 'panels'>;

/**
 * Renders a frame's picture from its data if it has any, and otherwise as character art that is
 * scaled to fit `columns` characters.
 */
export function frameMarkup(
  { picture, cluster, panels }: FramePicture,
  columns = maxWidth(picture),
): Markup {
  if (cluster) return pictureMarkup(cluster);
  return markup`<div class="picture panels">${panels?.map(panelMarkup) ?? artMarkup(picture, columns)}</div>`;
}
