import { EventEmitter } from 'node:events';
import type { FrameBuffer } from '../components/frame-buffer.ts';
import type { Size } from '../session/screen-context.ts';

/** Creates a frame buffer that records every frame, and a fake stdout for Ink. */
export function createRecordingFrameBuffer(size: Size) {
  const frames: string[] = [];
  const frameBuffer: FrameBuffer = {
    draw: (frame) => void frames.push(frame.join('\n')),
    invalidate: () => {},
  };
  const stdout = Object.assign(new EventEmitter(), {
    columns: size.columns,
    write: () => true,
  }) as unknown as NodeJS.WriteStream;
  return { ...frameBuffer, frames, stdout };
}

/** Waits for React, which renders changes in a microtask. */
export function waitForRender(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Strips styles, links and trailing spaces from a frame. */
export function stripStyles(frame: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern strips escape codes
  const plain = frame.replace(/\u001b\[[0-9;]*m|\u001b\]8;;[^\u0007]*\u0007/g, '');
  return plain.replace(/(?<! ) +$/gm, '');
}
