import type { Frame } from '#simulation';
import type { Markup } from '../../text/index.ts';
import { artMarkup } from './art-markup.ts';
import { pictureMarkup } from './picture-markup.ts';

/** The fields of a simulation's frame that its picture is drawn from. */
export type FramePicture = Pick<Frame, 'picture' | 'cluster'>;

/** Renders a frame's picture from its data if it has any, and as character art otherwise. */
export function frameMarkup({ picture, cluster }: FramePicture): Markup {
  return cluster ? pictureMarkup(cluster) : artMarkup(picture);
}
