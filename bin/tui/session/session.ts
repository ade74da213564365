import { takeGesture } from '../app-gestures.ts';
import {
  type AppState,
  firstState,
  firstStateAt,
  frontScreen,
  openDestination,
  pressKey,
  type Step,
  tickClock,
} from '../app-state.ts';
import type { Gesture } from '../input/gesture.ts';
import type { Ports } from '../ports.ts';
import { getScreen } from '../screens.ts';
import type { Action } from './action.ts';
import type { Destination } from './addresses.ts';
import { applyAction } from './apply-action.ts';
import type { Effect } from './effect.ts';
import { GoalRunner } from './goal-runner.ts';
import { Gradings } from './gradings.ts';
import type { Helpers, SessionTerminal } from './helpers.ts';
import { Keeping } from './keeping.ts';
import { LiveView } from './live-view.ts';
import { goTo, placeOf } from './navigation.ts';
import { newsOf } from './news.ts';
import { Pictures } from './pictures.ts';
import { runEffect } from './run-effect.ts';
import { Scenes } from './scenes.ts';
import { Simulations } from './simulations.ts';
import { Store } from './store.ts';
import { tellRefusal } from './trouble.ts';
import { type SessionSettings, worldOf } from './world-of.ts';

/** Joins the pure state and the ports: keys and events come in, effects go out. */
export class Session {
  private readonly store: Store<AppState>;
  private readonly helpers: Helpers;
  private readonly later: Effect[];
  private stopped = false;

  constructor(
    ports: Ports,
    terminal: SessionTerminal,
    settings: SessionSettings,
    start?: Destination,
  ) {
    const dispatch = (action: Action) => this.dispatch(action);
    const pictures = new Pictures(ports, dispatch);
    const tellWithPicture = (action: Action) => {
      dispatch(action);
      if (action.type === 'graded' || action.type === 'not-begun')
        void pictures.draw(action.exercise);
      this.helpers.scenes.hear(action);
    };
    const keeping = new Keeping(ports, dispatch);
    this.helpers = {
      ports,
      terminal,
      dispatch,
      gradings: new Gradings(ports, tellWithPicture),
      keeping,
      goals: new GoalRunner(ports, keeping, dispatch),
      simulations: new Simulations(ports, dispatch, () => this.take(tickClock(this.current()))),
      scenes: new Scenes(ports, dispatch),
      live: new LiveView(ports, dispatch),
      begin: () => this.take(firstState(this.current().world, true)),
      giveUp: () => this.leaveScreen(),
      screens: () => this.current().screens,
    };
    const context = worldOf(ports, settings);
    const first = start
      ? firstStateAt(context, start)
      : firstState(context, ports.workspace.exists());
    this.store = new Store(first.state);
    this.store.subscribe(() => {
      const front = frontScreen(this.current());
      ports.picture?.show(getScreen(front).cluster?.(front));
    });
    this.take({ state: first.state, effects: first.effects.filter(isReading) });
    this.later = [
      ...first.effects.filter((effect) => !isReading(effect)),
      { effect: 'read-goals' },
    ];
  }

  /** Starts what the first picture does not wait for: the watch on the learner's file, what is to be kept. */
  start(): void {
    this.take({ state: this.current(), effects: this.later.splice(0) });
    this.helpers.keeping.watch();
    const news = newsOf(this.helpers.ports.workspace);
    if (news.length > 0) this.dispatch({ type: 'news', news });
  }

  readonly current = (): AppState => this.store.current();

  readonly subscribe = (listener: () => void): (() => void) => this.store.subscribe(listener);

  press(key: string): void {
    if (!this.stopped) this.take(pressKey(this.current(), key));
  }

  gesture(gesture: Gesture): void {
    if (!this.stopped) this.take(takeGesture(this.current(), gesture));
  }

  open(destination: Destination): void {
    if (!this.stopped) this.take(openDestination(this.current(), destination));
  }

  /** Something came from outside. */
  dispatch(action: Action): void {
    if (!this.stopped) this.store.set(applyAction(this.current(), action));
  }

  /** Ends what is under way; what waits to be kept is kept first. */
  close(): void {
    if (this.stopped) return;
    for (const effect of placeOf(frontScreen(this.current()))) runEffect(effect, this.helpers);
    this.helpers.keeping.close();
    this.helpers.gradings.stop();
    this.helpers.simulations.end();
    this.helpers.scenes.stop();
    this.helpers.live.leave();
    this.helpers.goals.follow(null);
    this.helpers.ports.picture?.show(undefined);
    this.stopped = true;
  }

  private take(step: Step): void {
    this.store.together(() => {
      this.store.set(step.state);
      for (const effect of step.effects)
        tellRefusal(() => runEffect(effect, this.helpers), this.helpers.dispatch);
    });
  }

  /** Back to the screen below, when the one in front cannot be shown. */
  private leaveScreen(): void {
    const state = this.current();
    if (state.screens.length < 2) return;
    const way = goTo(state.screens, { to: 'back' }, state.world);
    this.take({ state: { ...state, screens: way.screens }, effects: way.effects });
  }
}

/** Texts are part of the first picture. */
function isReading({ effect }: Effect): boolean {
  return effect === 'read-lesson' || effect === 'read-exercise';
}
