import type { Cell, Gesture } from '../input/gesture.ts';

/** A press this soon after the window gained focus is assumed to have caused it. */
const focusMs = 200;
const doubleClickMs = 500;

/** The bits of a report's code for Shift, Alt and Ctrl. */
const modifierMask = 0b11100;
const buttons = { left: 0, anyReleased: 3, wheelUp: 64, wheelDown: 65 } as const;

/**
 * Turns the terminal's mouse reports into gestures. Clicks fire on release, so that trying to
 * select text doesn't trigger one.
 */
export class MouseDecoder {
  /** Infinity while another window has focus. */
  private focusedAt = -Infinity;
  private pressed: { at: Cell; focusesWindow: boolean; isDoubleClick: boolean } | null = null;
  private lastClick: { at: Cell; time: number } | null = null;

  setFocus(hasFocus: boolean): void {
    this.focusedAt = hasFocus ? performance.now() : Infinity;
  }

  /** Returns the gesture that this report completes, if any. */
  read(code: number, at: Cell, isRelease: boolean): Gesture | null {
    const button = code & ~modifierMask;
    if (button === buttons.wheelUp) return { type: 'wheel', at, by: -1 };
    if (button === buttons.wheelDown) return { type: 'wheel', at, by: 1 };
    if (isRelease || button === buttons.anyReleased) return this.release(at);
    // A click with a modifier is meant for the terminal, to open a link or select text.
    if (code === buttons.left) this.press(at);
    return null;
  }

  private press(at: Cell): void {
    const now = performance.now();
    const { lastClick } = this;
    const isDoubleClick =
      !!lastClick && now - lastClick.time < doubleClickMs && isNear(lastClick.at, at);
    this.pressed = { at, focusesWindow: now - this.focusedAt < focusMs, isDoubleClick };
    this.focusedAt = -Infinity;
  }

  private release(at: Cell): Gesture | null {
    const { pressed } = this;
    this.pressed = null;
    if (!pressed) return null;
    if (!isNear(pressed.at, at)) return { type: 'drag' };
    // A click that only focused the window can't start a double click.
    this.lastClick = pressed.focusesWindow ? null : { at, time: performance.now() };
    return { type: 'click', ...pressed };
  }
}

/** Allows the pointer to slip by one cell. */
function isNear(a: Cell, b: Cell): boolean {
  return Math.abs(a.row - b.row) + Math.abs(a.column - b.column) <= 1;
}
