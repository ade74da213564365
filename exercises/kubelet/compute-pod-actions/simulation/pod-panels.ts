import { type Card, type Panel, plural, span, type TimelinePanel, t } from '#simulation';
import type { ContainerTimelines } from './container-timelines.ts';
import {
  formatElapsed,
  noPodMessage,
  type PodView,
  summarizeContainer,
  summarizePod,
} from './pod-summary.ts';
import { containerNames } from './web-pod.ts';

/** The timeline zooms out through these lengths, in seconds, and then scrolls. */
const zoomLevels = [20, 40, 60, 120];
const tickCount = 4;

/** Describes the Pod's status, its containers and their history. */
export function buildPodPanels(view: PodView): Panel[] {
  if (!view.pod) return [{ kind: 'cards', cards: [{ name: t(noPodMessage), facts: [] }] }];
  const { title, phase, ready, address, policy, age } = summarizePod(view.pod, view);
  const pod: Card = {
    name: title.text,
    facts: [phase, ready, address, policy],
    tone: ready.tone,
  };
  return [
    { kind: 'cards', cards: [pod] },
    buildTimeline(view.timelines, age.text),
    { kind: 'cards', cards: containerNames.map((name) => buildContainerCard(name, view)) },
  ];
}

function buildContainerCard(name: string, view: PodView): Card {
  const { state, starts, probes } = summarizeContainer(name, view);
  const probeFacts = probes.map(({ type, results }) =>
    span(`${type} ${results.map(({ text }) => text).join('')}`, results.at(-1)!.tone),
  );
  return {
    name,
    facts: [state, span(plural('{count} start', '{count} starts', starts), 'dim'), ...probeFacts],
    tone: state.tone,
  };
}

function buildTimeline(timelines: ContainerTimelines, now: string): TimelinePanel {
  const seconds = zoomLevels.find((level) => level >= timelines.length) ?? zoomLevels.at(-1)!;
  const from = Math.max(0, timelines.length - seconds);
  const interval = seconds / tickCount;
  return {
    kind: 'timeline',
    range: { from, to: from + seconds },
    axis: t('now {time}', { time: now }),
    ticks: Array.from({ length: tickCount }, (_, i) => {
      const at = (Math.ceil(from / interval) + i) * interval;
      return { at, ...span(formatElapsed(at * 1000), 'dim') };
    }),
    tracks: containerNames.map((name) => timelines.track(name, from)),
    legend: {
      bars: [
        span(t('pod::running'), 'accent'),
        span(t('pod::ready'), 'good'),
        span(t('pod::waiting'), 'dim'),
      ],
      note: t('✓ exited with 0, ✗ failed'),
    },
  };
}
