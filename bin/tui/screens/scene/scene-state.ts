import type { ClusterPicture } from '#simulation';
import type { SceneEvent } from '../../ports.ts';
import { beatsOf } from '../../session/scenes.ts';
import type { ScreenContext } from '../../session/world.ts';

/** A scene in which the learner's code works in a cluster. */
export interface SceneState {
  readonly kind: 'scene';
  /** The exercise, or `finale`. */
  readonly id: string;
  /** What was told so far. The screen is behind, so that people can read along. */
  readonly events: readonly SceneEvent[];
  /** The event that is shown, and for how many beats it has been. */
  readonly at: number;
  readonly beats: number;
  readonly paused: boolean;
  /** Do the commands stand in the place of the picture? */
  readonly showsCommands: boolean;
  /** Nothing moves by itself: the end is shown once it has come. */
  readonly still: boolean;
}

/** What each playing begins with. */
export const unplayed = { events: [], at: 0, beats: 0, paused: false } as const;

/** The screen as it is when it opens. */
export function createSceneState(id: string, { spoken, still }: ScreenContext): SceneState {
  return { kind: 'scene', id, ...unplayed, showsCommands: false, still: spoken || still };
}

/** The events up to the one that is shown. */
export function shownEvents({ events, at }: SceneState): readonly SceneEvent[] {
  return events.slice(0, at + 1);
}

/** The picture of the moment that is shown. A call is on its way only as long as its event is shown. */
export function shownPicture(state: SceneState): ClusterPicture | undefined {
  const shown = shownEvents(state);
  const last = shown.findLast((event) => event.picture)?.picture;
  return last && { ...last, call: shown.at(-1)?.picture?.call };
}

/** How the scene ended, if that is what the screen shows. */
export function endOf({
  events,
  at,
}: SceneState): Extract<SceneEvent, { kind: 'end' }> | undefined {
  const event = events[at];
  return event?.kind === 'end' ? event : undefined;
}

/** The screen after another event was told. */
export function hearEvent(state: SceneState, event: SceneEvent): SceneState {
  const heard = { ...state, events: [...state.events, event] };
  if (!state.still) return catchUp(heard);
  return event.kind === 'end' ? { ...heard, at: state.events.length } : heard;
}

/** The screen a beat later. */
export function hearBeat(state: SceneState): SceneState {
  return state.paused ? state : catchUp({ ...state, beats: state.beats + 1 });
}

function catchUp(state: SceneState): SceneState {
  const { events, at, beats, paused } = state;
  const isRead = !paused && at + 1 < events.length && beats >= beatsOf(events[at]!);
  return isRead ? catchUp({ ...state, at: at + 1, beats: 0 }) : state;
}

/** The events with words, to which one can step. */
export function listStops({ events }: SceneState): number[] {
  return events.flatMap(({ kind }, at) => (kind === 'picture' || kind === 'preparing' ? [] : [at]));
}
