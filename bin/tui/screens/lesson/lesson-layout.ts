import { bodyRows, isWide } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

/** Diagrams are drawn for this width, and longer lines are hard to read. */
const maxTextWidth = 76;

export interface LessonLayout {
  readonly textWidth: number;
  /** Commands may extend over the outline, because a command on one row is safe to copy. */
  readonly commandWidth: number;
  readonly margin: number;
  /** The width of the outline next to the text, or 0 if it doesn't fit. */
  readonly outlineWidth: number;
  readonly height: number;
}

/** The columns between the text and the outline. */
export const outlineGap = 4;

/** Computes the widths and margins of the lesson screen. */
export function lessonLayout(context: Pick<ScreenContext, 'size' | 'screenReader'>): LessonLayout {
  const { columns } = context.size;
  const height = bodyRows(context.size) - 1;
  const textWidth = Math.min(maxTextWidth, columns - 4);
  if (!isWide(context.size) || context.screenReader)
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
