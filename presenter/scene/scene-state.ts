import type { ClusterPicture } from '#simulation';
import type { SceneEvent } from '../../cluster/index.ts';
import { getEventBeats } from './scene-player.ts';

/** The state of a scene, which shows the learner's code running in a cluster. */
export interface SceneState {
  readonly kind: 'scene';
  /** The exercise's id, or `finale`. */
  readonly id: string;
  /** The events received so far. Playback lags behind them, so that there is time to read. */
  readonly events: readonly SceneEvent[];
  /** The index of the event on screen. `beats` counts the animation ticks since it appeared. */
  readonly index: number;
  readonly beats: number;
  readonly paused: boolean;
  /** Whether the equivalent commands are shown instead of the picture. */
  readonly showsCommands: boolean;
  /** Disables playback, and shows the end of the scene as soon as it arrives. */
  readonly reducedMotion: boolean;
}

/** The playback state at the start of a scene. */
export const initialPlayback = { events: [], index: 0, beats: 0, paused: false } as const;

export function createSceneState(
  id: string,
  { reducedMotion }: Pick<SceneState, 'reducedMotion'>,
): SceneState {
  return { kind: 'scene', id, ...initialPlayback, showsCommands: false, reducedMotion };
}

/** Returns the events up to and including the current one. */
export function shownEvents({ events, index }: SceneState): readonly SceneEvent[] {
  return events.slice(0, index + 1);
}

/** Returns the current picture. A call's arrow is only included while its event is on screen. */
export function shownPicture(state: SceneState): ClusterPicture | undefined {
  const shown = shownEvents(state);
  const last = shown.findLast((event) => event.picture)?.picture;
  return last && { ...last, call: shown.at(-1)?.picture?.call };
}

/** Returns the scene's end event if it's the one on screen. */
export function getEndEvent({
  events,
  index,
}: SceneState): Extract<SceneEvent, { kind: 'end' }> | undefined {
  const event = events[index];
  return event?.kind === 'end' ? event : undefined;
}

/** Appends an event, and advances playback if it's due. */
export function receiveEvent(state: SceneState, event: SceneEvent): SceneState {
  const next = { ...state, events: [...state.events, event] };
  if (!state.reducedMotion) return catchUp(next);
  return event.kind === 'end' ? { ...next, index: state.events.length } : next;
}

/** Advances playback by one animation tick. */
export function advanceBeat(state: SceneState): SceneState {
  return state.paused ? state : catchUp({ ...state, beats: state.beats + 1 });
}

function catchUp(state: SceneState): SceneState {
  const { events, index, beats, paused } = state;
  const shouldAdvance =
    !paused && index + 1 < events.length && beats >= getEventBeats(events[index]!);
  return shouldAdvance ? catchUp({ ...state, index: index + 1, beats: 0 }) : state;
}

/** Returns the indexes of the events that have text, which are the ones the learner can step to. */
export function listStops({ events }: SceneState): number[] {
  return events.flatMap(({ kind }, index) =>
    kind === 'picture' || kind === 'preparing' ? [] : [index],
  );
}

/** Returns the events for the caption: the current step and its latest result. */
export function captionEvents(shown: readonly SceneEvent[]): SceneEvent[] {
  const textEvents = shown.filter(({ kind }) => kind !== 'picture');
  const step = textEvents.findLast(({ kind }) => kind === 'step');
  const last = textEvents.at(-1);
  if (last?.kind === 'preparing' && last.cast) return [];
  return [...new Set([step, last])].filter((event) => event !== undefined);
}

/** Returns the latest event that says whose code is running. */
export function findCastEvent(shown: readonly SceneEvent[]): { readonly text: string } | undefined {
  return shown.filter((event) => event.kind === 'preparing').findLast(({ cast }) => cast);
}

/** Pauses at the next or previous event that has text, if there is one. */
export function stepScene(state: SceneState, direction: 1 | -1): SceneState {
  const stops = listStops(state);
  const index =
    direction === 1
      ? stops.find((stop) => stop > state.index)
      : stops.findLast((stop) => stop < state.index);
  return { ...state, index: index ?? state.index, beats: 0, paused: true, showsCommands: false };
}
