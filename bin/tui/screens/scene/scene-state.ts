import type { SceneEvent } from '../../ports.ts';
import type { World } from '../../session/world.ts';

/** A scene in which the learner's code works in the living cluster. */
export interface SceneState {
  readonly kind: 'scene';
  /** The exercise, or `finale`. */
  readonly id: string;
  /** What was told so far. */
  readonly events: readonly SceneEvent[];
  /** First line that is visible; null while the screen follows what is new. */
  readonly top: number | null;
  /** Nothing moves by itself: the scene is shown once it is over. */
  readonly still: boolean;
}

/** The screen as it is when it opens. */
export function createSceneState(id: string, { spoken, still }: World): SceneState {
  return { kind: 'scene', id, events: [], top: null, still: spoken || still };
}

/** How the scene ended; undefined while it plays. */
export function endOf({ events }: SceneState): Extract<SceneEvent, { kind: 'end' }> | undefined {
  return events.find((event) => event.kind === 'end');
}
