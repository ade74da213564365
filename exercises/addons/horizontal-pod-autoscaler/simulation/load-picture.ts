import {
  banner,
  Canvas,
  type Drawing,
  type Interval,
  msg,
  type Panel,
  plural,
  span,
  type Tone,
  t,
} from '#simulation';

export const maxPods = 10;

/** The state after one autoscaler sync. */
export interface Sample {
  readonly replicas: number;
  /** The number of Pods that would bring utilization to 50%. */
  readonly needed: number;
}

const left = 5;
const maxShownSamples = 60;
const samplesPerWindow = 5;
const minAxisSamples = 20;
const states = {
  needed: { symbol: '█', ...span(msg('load::needed'), 'good') },
  spare: { symbol: '░', ...span(msg('load::not needed'), 'dim') },
  missing: { symbol: 'o', ...span(msg('load::missing'), 'bad') },
};
const levels = Array.from({ length: maxPods }, (_, i) => i + 1);

/**
 * Draws the replica count over time and the number of Pods needed now. The text chart grows
 * downward, because a short terminal cuts off the bottom of the picture while the choices are open.
 */
export function drawLoad(samples: readonly Sample[], load: number, needed: number): Drawing {
  const shown = samples.slice(-maxShownSamples);
  const title = formatLoad(load);
  const facts = [
    plural('needs {count} Pod', 'load::needs {count} Pods', needed),
    t('load::has {count}', { count: shown.at(-1)?.replicas ?? 0 }),
  ];
  const windowStart = Math.max(0, shown.length - samplesPerWindow);

  const canvas = new Canvas();
  canvas.putRows([1, 16, 32], 0, [[span(title, 'strong'), ...facts]]);
  const legend = Object.values(states).map(({ symbol, text, tone }) =>
    span(`${symbol} ${t(text)}`, tone),
  );
  canvas.putRows([1, 22, 34, 50], 1, [[span(`─ ${t('the last minute')}`, 'accent'), ...legend]]);
  canvas.put(left + windowStart, 2, '─'.repeat(shown.length - windowStart), 'accent');
  for (const level of levels) {
    canvas.put(1, 2 + level, String(level).padStart(2), 'dim');
    for (const { from, symbol, tone } of listBars(shown, level))
      canvas.put(left + from, 2 + level, symbol, tone);
  }
  return {
    picture: canvas.lines(),
    panels: [banner(title, ...facts), buildChart(shown, windowStart)],
  };
}

/** Returns the name of the card that shows the load. */
export function formatLoad(load: number): string {
  return t('load {load}m', { load });
}

function buildChart(samples: readonly Sample[], windowStart: number): Panel {
  return {
    kind: 'timeline',
    range: { from: 0, to: Math.max(minAxisSamples, samples.length + 1) },
    axis: t('axis::time'),
    ticks: [{ at: samples.length - 0.5, ...span(t('axis::now'), 'dim') }],
    tracks: levels.toReversed().map((level) => ({
      label: span(plural('{count} Pod', '{count} Pods', level), 'dim'),
      bars: listBars(samples, level),
    })),
    shadedUntil: windowStart,
    legend: {
      bars: Object.values(states).map((state) => ({ ...state, text: t(state.text) })),
      note: t('shaded: over a minute ago'),
    },
  };
}

/** Returns a bar for each sample that has or needs at least `level` Pods. */
function listBars(
  samples: readonly Sample[],
  level: number,
): (Interval & { symbol: string; tone: Tone })[] {
  return samples.flatMap(({ replicas, needed }, from) => {
    if (level > Math.max(replicas, needed)) return [];
    const { symbol, tone } =
      states[level > replicas ? 'missing' : level > needed ? 'spare' : 'needed'];
    return { from, to: from + 1, symbol, tone };
  });
}
