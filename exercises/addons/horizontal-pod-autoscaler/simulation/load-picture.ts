import { Canvas, type Line, pluralize } from '#simulation';

export const maxPods = 10;

/** The state after one autoscaler sync. */
export interface Sample {
  readonly replicas: number;
  /** The number of Pods that would bring utilization to 50%. */
  readonly needed: number;
}

const [left, maxShownSamples, samplesPerWindow] = [5, 60, 5];

/**
 * Draws the replica count over time and the number of Pods needed now. The chart grows downward,
 * because a short terminal cuts off the bottom of the picture while the choices are open.
 */
export function drawLoad(samples: readonly Sample[], load: number, needed: number): Line[] {
  const canvas = new Canvas();
  const shown = samples.slice(-maxShownSamples);
  const { replicas = 0 } = shown.at(-1) ?? {};
  canvas.put(1, 0, `load ${load}m`, 'strong');
  canvas.put(16, 0, `needs ${pluralize(needed, 'Pod')}`);
  canvas.put(32, 0, `has ${replicas}`);
  canvas.put(1, 1, '─ the last minute', 'accent');
  canvas.put(22, 1, '█ needed', 'good');
  canvas.put(34, 1, '░ not needed', 'dim');
  canvas.put(50, 1, 'o missing', 'bad');
  const windowWidth = Math.min(samplesPerWindow, shown.length);
  canvas.put(left + shown.length - windowWidth, 2, '─'.repeat(windowWidth), 'accent');
  for (let level = 1; level <= maxPods; level++) {
    const row = 2 + level;
    canvas.put(1, row, String(level).padStart(2), 'dim');
    for (const [column, sample] of shown.entries()) {
      const isNeeded = sample.needed >= level;
      const exists = sample.replicas >= level;
      if (exists) canvas.put(left + column, row, isNeeded ? '█' : '░', isNeeded ? 'good' : 'dim');
      else if (isNeeded) canvas.put(left + column, row, 'o', 'bad');
    }
  }
  return canvas.lines();
}
