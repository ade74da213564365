import { type ClusterPicture, drawCluster, narrateCluster, padText } from '#simulation';
import type { SceneEvent } from '../../cluster/index.ts';
import { breakCommand } from '../../content/index.ts';
import {
  indentLines,
  type Line,
  line,
  lineWidth,
  span,
  widthOf,
  wrapLine,
} from '../../text/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { renderPicture } from './render-picture.ts';

/** Renders the text of one scene event, for both the plain command and the terminal UI. */
export function renderSceneEvent(event: SceneEvent, columns: number): Line[] {
  const hangingIndent = (head: Line, text: Line): Line[] =>
    indentLines(wrapLine(text, columns - lineWidth(head)), head);
  switch (event.kind) {
    case 'preparing':
      return wrapLine(line(event.text, 'muted'), columns);
    case 'picture':
      return [];
    case 'step':
      return wrapLine(line(event.text, 'strong'), columns);
    case 'call': {
      const { stoodIn } = event;
      const runs = stoodIn === 'all' ? t('The reference runs') : t('Your code runs');
      const returns = t('and returns');
      const labelColumns = Math.max(widthOf(runs), widthOf(returns)) + 5;
      const label = (text: string) => line(`  ${padText(text, labelColumns)}`, 'muted');
      const fallbackNote = Array.isArray(stoodIn)
        ? t(" (with the reference's {functions})", { functions: joinItems(stoodIn) })
        : '';
      return [
        ...hangingIndent(label(runs), line(event.asked)),
        ...hangingIndent(label(returns), [
          span(event.answered, 'accent', 'strong'),
          span(fallbackNote, 'muted'),
        ]),
        ...(event.meaning ? hangingIndent(line('  → '), line(event.meaning)) : []),
      ];
    }
    case 'seen':
      return hangingIndent(line('  → '), line(event.text));
    case 'end': {
      const succeeded = event.ok || event.outcome === 'right';
      return hangingIndent(succeeded ? line('✓ ', 'pass') : line('✗ ', 'fail'), line(event.text));
    }
  }
}

/** The options for rendering a scene's picture. */
export interface ScenePictureOptions {
  readonly columns: number;
  readonly rows: number;
  readonly travel?: number | undefined;
  /** Whether to describe the picture in sentences, for a screen reader. */
  readonly screenReader: boolean;
}

/** Renders the picture of a scene's cluster. */
export function renderScenePicture(picture: ClusterPicture, options: ScenePictureOptions): Line[] {
  // A screen reader only rereads the rows that change, so each sentence starts on its own row.
  if (options.screenReader)
    return narrateCluster(picture).flatMap((sentence) => wrapLine(line(sentence), options.columns));
  const { columns, rows, travel: callProgress } = options;
  return renderPicture({ picture: drawCluster(picture, { columns, rows, callProgress }) });
}

/**
 * Wraps a command so that it still runs when its rows are copied together. A word wider than the
 * screen is wrapped rather than cut off.
 */
export function renderCommand(command: string, columns: number): Line[] {
  const prompt = '  $ ';
  const width = columns - prompt.length;
  const rows = breakCommand(command, width).flatMap((row) => wrapLine(line(row, 'muted'), width));
  return indentLines(rows, line(prompt, 'muted'));
}
