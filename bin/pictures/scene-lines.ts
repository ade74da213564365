import { type ClusterPicture, drawCluster, narrateCluster } from '#simulation';
import type { SceneEvent } from '../../cluster/index.ts';
import { breakCommand } from '../../content/index.ts';
import { indentLines, type Line, line, span, wrapLine } from '../../text/index.ts';
import { pictureLines } from './picture-lines.ts';

/** The words of one event of a scene, for the plain command and for the screen. */
export function sceneLines(event: SceneEvent, columns: number): Line[] {
  const hang = (head: Line, text: Line): Line[] => {
    const width = head.reduce((sum, each) => sum + each.text.length, 0);
    const [first = [], ...others] = wrapLine(text, columns - width);
    return [[...head, ...first], ...indentLines(others, ' '.repeat(width))];
  };
  switch (event.kind) {
    case 'preparing':
      return wrapLine(line(event.text, 'muted'), columns);
    case 'picture':
      return [];
    case 'step':
      return wrapLine(line(event.text, 'strong'), columns);
    case 'call': {
      const { stoodIn } = event;
      const who = stoodIn === 'all' ? 'The reference' : 'Your code';
      const label = (text: string) => line(`  ${text}`.padEnd(who.length + 12), 'muted');
      const helped = Array.isArray(stoodIn) ? ` (with the reference's ${stoodIn.join(', ')})` : '';
      return [
        ...hang(label(`${who} runs`), line(event.asked)),
        ...hang(label('and returns'), [
          span(event.answered, 'accent', 'strong'),
          span(helped, 'muted'),
        ]),
        ...(event.meaning ? hang(line('  → '), line(event.meaning)) : []),
      ];
    }
    case 'seen':
      return hang(line('  → '), line(event.text));
    case 'end': {
      const isWell = event.ok || event.outcome === 'right';
      return hang(isWell ? line('✓ ', 'pass') : line('✗ ', 'fail'), line(event.text));
    }
  }
}

/** How a scene's picture is shown. */
export interface PictureSetting {
  readonly columns: number;
  readonly rows: number;
  readonly travel?: number | undefined;
  /** A screen reader gets sentences. */
  readonly spoken: boolean;
}

/** The picture of a scene's cluster. */
export function scenePictureLines(picture: ClusterPicture, setting: PictureSetting): Line[] {
  // Only the rows that change are read again, so each sentence begins its own.
  if (setting.spoken)
    return narrateCluster(picture).flatMap((told) => wrapLine(line(told), setting.columns));
  const { columns, rows, travel: callProgress } = setting;
  return pictureLines({ picture: drawCluster(picture, { columns, rows, callProgress }) });
}

/** Rows that run when they are copied together. A word that is wider than the screen is still seen whole. */
export function commandLines(command: string, columns: number): Line[] {
  const prompt = '  $ ';
  const room = columns - prompt.length;
  const rows = breakCommand(command, room).flatMap((row) => wrapLine(line(row, 'muted'), room));
  return indentLines(rows, line(prompt, 'muted'));
}
