import {
  catchDiskErrors,
  GradingRunner,
  getWinName,
  hasWon,
  PreviewRenderer,
  ScenePlayer,
  SimulationRunner,
} from '../../../presenter/index.ts';
import { handleGesture } from '../app-gestures.ts';
import {
  type AppState,
  createInitialState,
  pressKey,
  type Transition,
  tickClock,
} from '../app-state.ts';
import type { Gesture } from '../input/gesture.ts';
import type { Ports } from '../ports.ts';
import type { Action } from './action.ts';
import { applyAction } from './apply-action.ts';
import { ClusterWatcher } from './cluster-watcher.ts';
import { createScreenContext } from './create-screen-context.ts';
import { type Effect, save } from './effect.ts';
import { followStatus } from './follow-status.ts';
import { GoalWatcher } from './goal-watcher.ts';
import { navigate, savePlaceEffects } from './navigation.ts';
import { ProgressSaver } from './progress-saver.ts';
import { runEffect } from './run-effect.ts';
import type { SessionSettings } from './screen-context.ts';
import type { SessionServices, SessionTerminal } from './session-services.ts';
import { Store } from './store.ts';
import { SymptomFinder } from './symptom-finder.ts';
import { getWorkspaceNotices } from './workspace-notices.ts';

/**
 * Runs the terminal UI's update loop. Keys and gestures go to pure reducers, which return a new
 * state and a list of effects. The session stores the state and runs the effects through `ports`,
 * its interfaces to the disk, the grader and the cluster. Results come back as actions through
 * `dispatch`, which only updates the state.
 */
export class Session {
  private readonly store: Store<AppState>;
  private readonly services: SessionServices;
  private readonly deferredEffects: Effect[];
  private stopped = false;
  private stopFollowingStatus: () => void = () => {};

  constructor(ports: Ports, terminal: SessionTerminal, settings: SessionSettings) {
    const dispatch = (action: Action) => this.dispatch(action);
    const previews = new PreviewRenderer(ports, dispatch);
    const dispatchGradingAction = (action: Action) => {
      dispatch(action);
      if (action.type === 'graded' || action.type === 'stub-graded') {
        void previews.render(action.exercise);
        runEffect({ effect: 'refresh-versions', exercise: action.exercise }, this.services);
      }
      this.services.scenes.handleAction(action);
      this.services.symptoms.handleAction(action);
    };
    const saver = new ProgressSaver(ports, dispatch);
    this.services = {
      ports,
      terminal,
      dispatch,
      previews,
      gradings: new GradingRunner(ports, dispatchGradingAction),
      saver,
      goals: new GoalWatcher(ports, saver, dispatch),
      simulations: new SimulationRunner(
        ports,
        dispatch,
        () => this.applyStep(tickClock(this.current())),
        (challenge) => this.saveWin(challenge),
      ),
      scenes: new ScenePlayer(ports, dispatch),
      symptoms: new SymptomFinder(ports, dispatch),
      clusterWatcher: new ClusterWatcher(ports, dispatch),
      openFirstScreen: () => {
        // Restored progress is a starting point, so it must not be announced as newly completed.
        const context = {
          ...this.current().context,
          outline: ports.content.outline(),
          progress: ports.progress.read(),
          workspace: ports.workspace.path,
        };
        this.applyStep(createInitialState(context, true));
      },
      closeFailedScreen: () => this.leaveScreen(),
      screens: () => this.current().screens,
    };
    const context = createScreenContext(ports, settings);
    const initial = createInitialState(context, ports.workspace.exists());
    this.store = new Store(initial.state);
    this.applyStep({ state: initial.state, effects: initial.effects.filter(loadsContent) });
    this.deferredEffects = [
      ...initial.effects.filter((effect) => !loadsContent(effect)),
      { effect: 'read-goals' },
    ];
  }

  /**
   * Runs the effects that the first frame doesn't wait for, such as watching the learner's file and
   * saving progress.
   */
  start(): void {
    this.applyStep({ state: this.current(), effects: this.deferredEffects.splice(0) });
    this.stopFollowingStatus = followStatus(this.services.ports, this.services.dispatch);
    const notices = getWorkspaceNotices(this.services.ports.workspace);
    if (notices.length > 0) this.dispatch({ type: 'notices-received', notices });
  }

  readonly current = (): AppState => this.store.current();

  readonly subscribe = (listener: () => void): (() => void) => this.store.subscribe(listener);

  press(key: string): void {
    if (!this.stopped) this.applyStep(pressKey(this.current(), key));
  }

  gesture(gesture: Gesture): void {
    if (!this.stopped) this.applyStep(handleGesture(this.current(), gesture));
  }

  dispatch(action: Action): void {
    if (!this.stopped) this.store.set(applyAction(this.current(), action));
  }

  /** Saves any pending progress and stops all background work. */
  close(): void {
    if (this.stopped) return;
    const { screens, context } = this.current();
    for (const effect of savePlaceEffects(screens, context)) runEffect(effect, this.services);
    this.services.saver.flush();
    this.stopFollowingStatus();
    this.services.gradings.stop();
    this.services.simulations.end();
    this.services.scenes.stop();
    this.services.symptoms.stop();
    this.services.clusterWatcher.leave();
    this.services.goals.follow(null);
    this.stopped = true;
  }

  private applyStep(transition: Transition): void {
    this.store.batch(() => {
      this.store.set(transition.state);
      for (const effect of transition.effects)
        catchDiskErrors(() => runEffect(effect, this.services), this.services.dispatch);
    });
  }

  private saveWin(challenge: string): void {
    if (hasWon(challenge, this.current().context.progress)) return;
    runEffect(
      save((progress) => progress.saveGoalReached(getWinName(challenge))),
      this.services,
    );
  }

  /** Returns to the previous screen when the top one can't be shown. */
  private leaveScreen(): void {
    const state = this.current();
    if (state.screens.length < 2) return;
    const result = navigate(state.screens, { to: 'back' }, state.context);
    this.applyStep({ state: { ...state, screens: result.screens }, effects: result.effects });
  }
}

/** Content must be loaded before the first frame. */
function loadsContent({ effect }: Effect): boolean {
  return effect === 'read-lesson' || effect === 'read-exercise';
}
