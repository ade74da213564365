import { EventEmitter } from 'node:events';
import type { FrameBuffer } from '../components/frame-buffer.ts';
import type { Size } from '../session/screen-context.ts';

/** Keeps every picture, drawn on it or printed by Ink. */
export function makeKeepingPaper(size: Size) {
  const pictures: string[] = [];
  const rows: string[] = [];
  const paper: FrameBuffer = {
    put: (top, lines) => {
      lines.forEach((text, index) => {
        rows[top + index] = text;
      });
    },
    flush: (count) => {
      pictures.push(Array.from({ length: count }, (_, row) => rows[row] ?? '').join('\n'));
      rows.length = 0;
    },
    invalidate: () => {},
  };
  const stdout = Object.assign(new EventEmitter(), {
    columns: size.columns,
    write: () => true,
  }) as unknown as NodeJS.WriteStream;
  return { ...paper, pictures, stdout };
}

/** React draws changes in a microtask. */
export function waitForDrawing(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** A picture without looks and links, and without blanks at the ends of its lines. */
export function letters(picture: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape codes are what is taken out
  const plain = picture.replace(/\u001b\[[0-9;]*m|\u001b\]8;;[^\u0007]*\u0007/g, '');
  return plain.replace(/(?<! ) +$/gm, '');
}
