import type { FrameBuffer } from '../components/frame-buffer.ts';

/** Creates a frame buffer that records every frame. */
export function createRecordingFrameBuffer() {
  const frames: string[] = [];
  const frameBuffer: FrameBuffer = {
    draw: (frame) => void frames.push(frame.join('\n')),
    invalidate: () => {},
  };
  return { ...frameBuffer, frames };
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
