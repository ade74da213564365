import { bodyRows, isWide } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/world.ts';

/** Diagrams are drawn for this width, and longer lines are hard to read. */
const measure = 76;

export interface LessonLayout {
  readonly textWidth: number;
  /** A command that is copied from one row runs for sure, so it can cover the outline. */
  readonly commandWidth: number;
  readonly margin: number;
  /** Width of the outline beside the text; 0 when there is no room. */
  readonly outlineWidth: number;
  readonly height: number;
}

/** Columns between the text and its outline. */
export const outlineGap = 4;

/** Where the text of a lesson stands. */
export function lessonLayout(context: Pick<ScreenContext, 'size' | 'spoken'>): LessonLayout {
  const { columns } = context.size;
  const height = bodyRows(context.size) - 1;
  const textWidth = Math.min(measure, columns - 4);
  if (!isWide(context.size) || context.spoken)
    return {
      textWidth,
      commandWidth: textWidth,
      outlineWidth: 0,
      height,
      margin: Math.floor((columns - textWidth) / 2),
    };
  const outlineWidth = Math.min(36, columns - textWidth - 8);
  const commandWidth = textWidth + outlineGap + outlineWidth;
  const margin = Math.floor((columns - commandWidth) / 2);
  return { textWidth, commandWidth, margin, outlineWidth, height };
}
