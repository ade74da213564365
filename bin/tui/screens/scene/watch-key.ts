import { warmUp } from '../../../../content/index.ts';
import { indentLines, type Line, line, span, wrapLine } from '../../../../text/index.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import {
  exerciseProgress,
  isClusterPart,
  lookUpExercise,
  type ScreenContext,
} from '../../session/world.ts';
import { initialClusterState } from '../cluster/cluster-state.ts';
import { createSceneState } from './scene-state.ts';
import { words } from './wording.ts';

/** How an exercise's file can be seen at work. */
export type Showing = keyof typeof words.passes;

/** What the key looks at. */
export interface WatchFacts {
  readonly showing: Showing;
  /** Has the file ever passed, and does it pass as it stands? */
  readonly passed: boolean;
  readonly done: boolean;
  /** Why no cluster can run here. */
  readonly noShell?: string;
}

/** In a scene if the exercise has one, else on the live screen if the cluster runs the file. */
export function showingOf(
  id: string,
  context: Pick<ScreenContext, 'outline' | 'partsOf'>,
): Showing {
  const exercise = lookUpExercise(context.outline, id);
  if (exercise?.hasScene) return exercise.component === warmUp ? 'warmUp' : 'scene';
  return isClusterPart(id, context) ? 'live' : 'none';
}

/** Can it be watched before its pass? */
export function playsEarly(showing: Showing): boolean {
  return showing === 'scene' || showing === 'warmUp';
}

/** `w` shows a file at work: in a scene at any time, and else after its pass. */
export function watchKey<State extends { readonly id: string }>(): KeyBinding<State, WatchFacts> {
  return {
    keys: ['w'],
    description: 'Watch your code in action (exercises without a ★ must pass first)',
    footer: ({ done, showing }) => ({
      rank: done ? 1 : playsEarly(showing) ? 4 : 7,
      label: 'watch',
    }),
    disabledReason: ({ showing, passed, noShell }) =>
      (showing === 'none' && words.notUsed) ||
      (showing === 'live' && noShell) ||
      (!passed && !playsEarly(showing) && words.notPassed),
    press: (state, context) =>
      showingOf(state.id, context) === 'live'
        ? watchLive(state, context)
        : { state, navigation: { to: 'screen', screen: createSceneState(state.id, context) } },
  };
}

/** Opens the live screen at what the learner and their code do. The cluster starts if it must. */
export function watchLive<State extends { readonly id: string }>(
  state: State,
  { progress }: ScreenContext,
): Outcome<State> {
  const watched = { id: state.id, since: exerciseProgress(progress, state.id).firstPassedAt ?? 0 };
  const screen = { ...initialClusterState, status: 'starting', onlyMine: true, watched };
  return { state, navigation: { to: 'screen', screen }, effects: [{ effect: 'start-cluster' }] };
}

/** The invitation to press the key, in a frame; nothing where there is nothing to see. */
export function invitationLines(
  invitation: string,
  showing: Showing,
  width: number,
  spoken: boolean,
  noShell?: string,
): Line[] {
  const shows = noShell ? playsEarly(showing) && words.showsSimulated : words.passes[showing].shows;
  if (!shows) return [];
  const lines = wrapLine(line(shows), width - 2 - panelBorder.columns);
  const title = [span(invitation, 'accent', 'strong')];
  const height = lines.length + panelBorder.rows;
  return indentLines(
    panel({ title, lines, width: width - 2, height, focused: true, spoken }),
    '  ',
  );
}
