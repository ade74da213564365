import type { ItemRef } from '../ports.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { Effect } from './effect.ts';
import type { ScreenContext } from './world.ts';

/** Where to go. */
export type Navigation =
  | { readonly to: 'back' }
  /** The map, with this item selected, or as it was left. */
  | { readonly to: 'map'; readonly item?: ItemRef }
  /** The help lies over the screen in front. */
  | { readonly to: 'help' }
  /** A lesson or an exercise; one that is open already comes to the front. */
  | {
      readonly to: 'item';
      readonly item: ItemRef;
      /** Words that it is opened at. */
      readonly seek?: string;
      readonly closes?: Closes;
    }
  /** A fresh screen; an open one of its kind is closed. */
  | { readonly to: 'screen'; readonly screen: ScreenState; readonly closes?: Closes };

/** What is closed on the way: the screen in front, or all but home. */
export type Closes = 'front' | 'all';

/** What a key led to: a new state of the screen, things to do outside, a place to go. */
export interface Outcome<State> {
  readonly state: State;
  readonly effects?: readonly Effect[];
  readonly navigation?: Navigation;
  /** One line to the learner. */
  readonly message?: string;
  /** What changes for all screens. */
  readonly context?: Partial<Pick<ScreenContext, 'completed' | 'savedRuns'>>;
}
