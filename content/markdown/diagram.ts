import { AuthorError } from '../../exercises/index.ts';
import { widthOf } from '../../text/index.ts';
import type { DiagramBlock } from '../lesson.ts';

/** A diagram must fit an 80-column terminal, including margins. */
export const maxDiagramColumns = 76;

/** Parses a `diagram` fence: `alt: ...`, a blank line, then the drawing. Throws AuthorError. */
export function readDiagram(text: string, file: string, part: string): DiagramBlock {
  const [, alt, drawing] = /^alt:[ \t]*(\S.*)\n[ \t]*\n([\s\S]*\S[\s\S]*)$/.exec(text) ?? [];
  if (alt === undefined || drawing === undefined)
    throw new AuthorError(
      file,
      part,
      'does not start with a description for screen readers',
      'write `alt: ...` on its first line, then a blank line, then the drawing',
    );
  const lines = drawing
    .replace(/\s+$/, '')
    .split('\n')
    .map((line) => line.trimEnd());
  lines.forEach((line, index) => {
    checkLine(line, file, `${part}, line ${index + 1}`);
  });
  return { type: 'diagram', alt: alt.trim(), lines };
}

function checkLine(line: string, file: string, part: string): void {
  if (line.includes('\t'))
    throw new AuthorError(file, part, 'contains a tab', 'use spaces instead');
  const width = widthOf(line);
  if (width > maxDiagramColumns)
    throw new AuthorError(
      file,
      part,
      `is ${width} columns wide`,
      `keep it within ${maxDiagramColumns} columns`,
    );
}
