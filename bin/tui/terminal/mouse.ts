import type { Cell, Gesture } from '../input/gesture.ts';

/** A press this soon after the window got its focus is what gave it the focus. */
const focusMs = 200;
const doubleClickMs = 500;

/** The bits of a report's code that tell Shift, Alt and Ctrl. */
const modifiers = 0b11100;
const buttons = { left: 0, anyReleased: 3, wheelUp: 64, wheelDown: 65 } as const;

/** Makes gestures of the terminal's reports. A click counts at its release, so that who tries to select text presses nothing. */
export class Mouse {
  /** Infinity while another window has the focus. */
  private focusedAt = -Infinity;
  private pressed: { at: Cell; focusesWindow: boolean; isDoubleClick: boolean } | null = null;
  private clicked: { at: Cell; time: number } | null = null;

  noteFocus(hasFocus: boolean): void {
    this.focusedAt = hasFocus ? performance.now() : Infinity;
  }

  /** The gesture that this report completes. */
  read(code: number, at: Cell, isRelease: boolean): Gesture | null {
    const button = code & ~modifiers;
    if (button === buttons.wheelUp) return { type: 'wheel', at, by: -1 };
    if (button === buttons.wheelDown) return { type: 'wheel', at, by: 1 };
    if (isRelease || button === buttons.anyReleased) return this.release(at);
    // With a modifier, a click is meant for the terminal: it opens a link, or selects.
    if (code === buttons.left) this.press(at);
    return null;
  }

  private press(at: Cell): void {
    const now = performance.now();
    const { clicked } = this;
    const isDoubleClick = !!clicked && now - clicked.time < doubleClickMs && isNear(clicked.at, at);
    this.pressed = { at, focusesWindow: now - this.focusedAt < focusMs, isDoubleClick };
    this.focusedAt = -Infinity;
  }

  private release(at: Cell): Gesture | null {
    const { pressed } = this;
    this.pressed = null;
    if (!pressed) return null;
    if (!isNear(pressed.at, at)) return { type: 'drag' };
    // After a click that only gave the focus, the next one is the first that counts.
    this.clicked = pressed.focusesWindow ? null : { at, time: performance.now() };
    return { type: 'click', ...pressed };
  }
}

/** A hand is never quite still. */
function isNear(one: Cell, other: Cell): boolean {
  return Math.abs(one.row - other.row) + Math.abs(one.column - other.column) <= 1;
}
