import { createContext } from 'react';

/** Collects the rows of a frame and displays them once the frame is complete. */
export interface FrameBuffer {
  /** Writes lines, including their escape codes, starting at row `top`. */
  put(top: number, lines: readonly string[]): void;
  /** Displays the frame. Call this once all of its `rows` rows have been written. */
  flush(rows: number): void;
  /** Marks the displayed frame as lost, so that the next one is drawn in full. */
  invalidate(): void;
}

const noopFrameBuffer: FrameBuffer = { put: () => {}, flush: () => {}, invalidate: () => {} };

/**
 * Provides the frame buffer. Ink lays out text character by character on every frame, which takes
 * 12 to 18 ms at 120x40. Our lines are already positioned and sized, so they skip that step and go
 * straight to the terminal.
 */
export const FrameBufferContext = createContext<FrameBuffer>(noopFrameBuffer);
