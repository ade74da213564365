import type { Line } from '../../../text/index.ts';
import type { KeyTable } from '../input/key.ts';
import type { Goal, ItemName, Place, ShownCluster } from '../ports.ts';
import type { Action } from '../session/action.ts';
import type { Effect } from '../session/effect.ts';
import type { Outcome } from '../session/outcome.ts';
import type { World } from '../session/world.ts';
import type { ScreenState } from './screen-state.ts';

/**
 * The record of a screen: all that the rest of the terminal UI knows about it.
 * `Facts` is what its keys look at, and `Mode` names the tables of keys that it has.
 */
export interface Screen<
  State extends ScreenState = ScreenState,
  Facts = object,
  Mode extends string = string,
> {
  readonly kind: State['kind'];
  /** Its tables of keys. */
  readonly modes: Readonly<Record<Mode, KeyTable<State, Facts>>>;
  /** The table that is in use now. */
  readonly mode: (state: State) => Mode;
  /** What its keys look at. */
  readonly facts: (state: State, world: World) => Facts;
  readonly picture: Picture<State>;
  /** Without it, the footer takes clicks, and the wheel presses ↑ and ↓. */
  readonly mouse?: Mouse<State>;
  /** What it does with news from outside. */
  readonly hear?: News<State>;
  /** Tells whether news is about this one; without it, all news is. */
  readonly isAbout?: (state: State, action: Action) => boolean;
  /** What it does when the clock ticks. */
  readonly tick?: (state: State) => Outcome<State>;
  /** Opens the lesson or exercise with this id; `place` is given when the course opens where it was left. */
  readonly open?: (id: string, world: World, place?: Place) => State;
  /** Shows these words in its text. */
  readonly seek?: (state: State, words: string, world: World) => State;
  /** What it asks for once it is opened. */
  readonly begin?: (state: State, world: World) => readonly Effect[];
  /** What is drawn beside it, where there is room for that. */
  readonly cluster?: (state: State) => ShownCluster;
  readonly inFront?: (state: State) => InFront;
}

/** How a screen looks. Every line has its width already. */
export interface Picture<State> {
  readonly header: (state: State, world: World) => readonly [left: Line, right: Line];
  /** The line above the footer, when there is nothing else to say. */
  readonly status?: (state: State, world: World) => Line;
  readonly body: (state: State, world: World) => readonly Line[];
}

/** What a screen does with the marks that its lines carry (`pickable` and `inPane` in `text/line.ts`). */
export interface Mouse<State> {
  /** What a click picks, by the `what` of its mark. */
  readonly picks?: Readonly<
    Record<string, (state: State, world: World, id: string) => Outcome<State>>
  >;
  /** Gives the keys to the pane under the pointer. */
  readonly focus?: (state: State, pane: string) => State;
  /** Scrolls where ↑ and ↓ would do something else; `lines` is negative upwards. */
  readonly scroll?: (state: State, world: World, lines: number) => Outcome<State>;
}

/** The screen after an event from outside, by the name of the action. */
export type News<State> = {
  readonly [Type in Action['type']]?: (
    state: State,
    action: Extract<Action, { readonly type: Type }>,
    world: World,
  ) => State;
};

/** What goes along with a screen while it is in front. */
export interface InFront {
  /** The lesson or exercise that home selects. */
  readonly item?: ItemName | null;
  /** Where the course opens the next time. */
  readonly place?: Place;
  /** The exercise whose file is watched. */
  readonly watched?: string;
  /** Does a simulation go on? */
  readonly playing?: boolean;
  /** Does a scene go on? */
  readonly scene?: boolean;
  /** Does it show the running cluster? */
  readonly live?: boolean;
  /** The goal whose cluster that is. */
  readonly goal?: Goal | undefined;
  /** Does it wait for this goal to be reached? */
  readonly checks?: boolean;
}
