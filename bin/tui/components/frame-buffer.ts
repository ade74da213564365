/**
 * Displays frames. Ink lays out text character by character on every frame, which takes 12 to 18 ms
 * at 120x40. Our lines are already positioned and sized, so they skip that step and go straight to
 * the terminal.
 */
export interface FrameBuffer {
  /** Displays a frame, which has one string per row, including its escape codes. */
  draw(frame: readonly string[]): void;
  /** Marks the displayed frame as lost, so that the next one is drawn in full. */
  invalidate(): void;
}
