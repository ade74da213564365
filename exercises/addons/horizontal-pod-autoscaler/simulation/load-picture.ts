import { Canvas, countNoun, type Line } from '#simulation';

export const mostPods = 10;

/** What there was at one look of the autoscaler. */
export interface Look {
  readonly replicas: number;
  /** So many Pods would use half of what they have. */
  readonly needed: number;
}

const [left, shownLooks, windowLooks] = [5, 60, 5];

/**
 * How many Pods there were over time, and how many are needed now. The first Pod is at the top, because a low terminal cuts the
 * picture at its end while the choices are open.
 */
export function drawLoad(looks: readonly Look[], load: number, needed: number): Line[] {
  const canvas = new Canvas();
  const shown = looks.slice(-shownLooks);
  const { replicas = 0 } = shown.at(-1) ?? {};
  canvas.put(1, 0, `load ${load}m`, 'strong');
  canvas.put(16, 0, `needs ${countNoun(needed, 'Pod')}`);
  canvas.put(32, 0, `has ${replicas}`);
  canvas.put(1, 1, '─ the last minute', 'accent');
  canvas.put(22, 1, '█ needed', 'good');
  canvas.put(34, 1, '░ not needed', 'dim');
  canvas.put(50, 1, 'o missing', 'bad');
  const wide = Math.min(windowLooks, shown.length);
  canvas.put(left + shown.length - wide, 2, '─'.repeat(wide), 'accent');
  for (let level = 1; level <= mostPods; level++) {
    const row = 2 + level;
    canvas.put(1, row, String(level).padStart(2), 'dim');
    for (const [column, look] of shown.entries()) {
      const isNeeded = look.needed >= level;
      const exists = look.replicas >= level;
      if (exists) canvas.put(left + column, row, isNeeded ? '█' : '░', isNeeded ? 'good' : 'dim');
      else if (isNeeded) canvas.put(left + column, row, 'o', 'bad');
    }
  }
  return canvas.lines();
}
