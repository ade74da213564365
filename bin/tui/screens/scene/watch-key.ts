import { warmUpId } from '../../../../content/index.ts';
import { exerciseProgress } from '../../../../learner/index.ts';
import {
  chooseDemo,
  createSceneState,
  type Demo,
  lookUpExercise,
} from '../../../../presenter/index.ts';
import { indentLines, type Line, line, span, wrapLine } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { initialClusterState } from '../cluster/cluster-state.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { messages } from './wording.ts';

/** How the learner can watch an exercise's code run. */
export type WatchMode = Demo | 'warmUp';

/** The values that the `w` key depends on. */
export interface WatchKeyContext {
  readonly watchMode: WatchMode;
  /** Whether the file has ever passed, and whether it passes now. */
  readonly passed: boolean;
  readonly done: boolean;
}

/** Returns the exercise's demo. The warm-up's scene has its own wording. */
export function getWatchMode(
  id: string,
  context: Pick<ScreenContext, 'outline' | 'partsOf'>,
): WatchMode {
  const exercise = lookUpExercise(context.outline, id);
  const demo = exercise ? chooseDemo(exercise, context.partsOf) : 'none';
  return demo === 'scene' && exercise?.component === warmUpId ? 'warmUp' : demo;
}

export function canWatchBeforePass(watchMode: WatchMode): boolean {
  return watchMode === 'scene' || watchMode === 'warmUp';
}

/**
 * Binds `w` to watch the learner's code run. A scene can play at any time, but the other demos
 * require a pass.
 */
export function watchKey<State extends { readonly id: string }>(): KeyBinding<
  State,
  WatchKeyContext
> {
  return {
    keys: ['w'],
    description: msg('Watch your code in action (exercises without a ★ must pass first)'),
    footer: ({ done, watchMode }) => ({
      rank: done ? 1 : canWatchBeforePass(watchMode) ? 4 : 7,
      label: watchMode === 'commands' ? msg('key::commands') : msg('key::watch'),
    }),
    disabledReason: ({ watchMode, passed }) =>
      (watchMode === 'none' && t("The live cluster doesn't use this file.")) ||
      (!passed &&
        !canWatchBeforePass(watchMode) &&
        t('You can watch this code in action once it passes.')),
    press: openDemo,
  };
}

function openDemo<State extends { readonly id: string }>(
  state: State,
  context: ScreenContext,
): Outcome<State> {
  const { lesson, simulation } = lookUpExercise(context.outline, state.id)!;
  switch (getWatchMode(state.id, context)) {
    case 'simulation':
      return { state, ...openSimulation(simulation!, context) };
    case 'challenges': {
      const message = t('Press Enter, and pick a challenge from the end of the list.');
      return { state, ...openSimulation(simulation!, context), message };
    }
    case 'commands': {
      const item = { kind: 'lesson', id: lesson } as const;
      return {
        state,
        navigation: { to: 'item', item, scrollTo: t('Try it on your cluster.') },
        message: t(messages.byWatchMode.commands.description),
      };
    }
    default:
      return { state, navigation: { to: 'screen', screen: createSceneState(state.id, context) } };
  }
}

/**
 * Opens the live cluster, filtered to the learner and their code. Starts the cluster if necessary.
 */
export function watchLive<State extends { readonly id: string }>(
  state: State,
  { progress }: ScreenContext,
): Outcome<State> {
  const watched = { id: state.id, since: exerciseProgress(progress, state.id).firstPassedAt ?? 0 };
  const screen = { ...initialClusterState, status: 'starting', onlyMine: true, watched };
  return { state, navigation: { to: 'screen', screen }, effects: [{ effect: 'start-cluster' }] };
}

/** Renders a framed prompt to press `w`, or nothing if there is nothing to watch. */
export function watchPromptLines(
  watchMode: WatchMode,
  width: number,
  screenReader: boolean,
): Line[] {
  const { description } = messages.byWatchMode[watchMode];
  if (!description) return [];
  const lines = wrapLine(line(t(description)), width - 2 - panelBorder.columns);
  const title = [span(describePrompt(watchMode), 'accent', 'strong')];
  const height = lines.length + panelBorder.rows;
  return indentLines(
    panel({ title, lines, width: width - 2, height, focused: true, screenReader }),
    '  ',
  );
}

function describePrompt(watchMode: WatchMode): string {
  if (watchMode === 'commands') return t("Press w to try the lesson's commands");
  if (watchMode === 'challenges') return t('Press w to break Raft');
  return t('Press w to watch your code in action');
}
