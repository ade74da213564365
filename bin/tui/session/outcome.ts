import type { PathStep } from '../../../learner/index.ts';
import type { ItemRef } from '../../../presenter/index.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { Effect } from './effect.ts';
import type { ScreenContext } from './screen-context.ts';

/** A request to change the screen stack. */
export type Navigation =
  | { readonly to: 'back' }
  /** Goes to the home screen, optionally selecting an item. */
  | { readonly to: 'map'; readonly item?: PathStep | undefined }
  /** Reopens the screens that the learner left last time. */
  | { readonly to: 'saved-place' }
  /** Opens the help on top of the current screen. */
  | { readonly to: 'help' }
  /** Opens a lesson or exercise, or returns to it if it's already open. */
  | {
      readonly to: 'item';
      readonly item: ItemRef;
      /** Text to scroll to. */
      readonly scrollTo?: string;
      readonly closes?: CloseMode;
    }
  /** Opens a new screen, closing any other of the same kind. */
  | { readonly to: 'screen'; readonly screen: ScreenState; readonly closes?: CloseMode };

/** The help is drawn over the stack, and leaves it unchanged. */
export type StackNavigation = Exclude<Navigation, { readonly to: 'help' }>;

/** Which screens to close first: the top one, or all except home. */
export type CloseMode = 'front' | 'all';

/**
 * The result of handling input on a screen: its new state, plus optional effects and navigation.
 */
export interface Outcome<State> {
  readonly state: State;
  readonly effects?: readonly Effect[];
  readonly navigation?: Navigation;
  /** A one-line message for the status line. */
  readonly message?: string;
  /** Changes to the context that all screens share. */
  readonly context?: Partial<Pick<ScreenContext, 'completed' | 'savedRuns'>>;
}
