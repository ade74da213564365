import { msg } from '../../../../text/messages.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import {
  clusterKey,
  findKey,
  nextStepKey,
  playKey,
  previousStepKey,
} from '../../input/navigation-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import { exercisesOf, type ScreenContext } from '../../session/screen-context.ts';
import { topLineAt } from '../../text/page.ts';
import { goToNextStep } from '../checkpoint/checkpoint-navigation.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { askBeforeSkipping } from '../skip/skip-state.ts';
import { finishLesson, isEndInView, leaveLesson } from './lesson-actions.ts';
import type { LessonKeyContext } from './lesson-key-context.ts';
import { lessonPage } from './lesson-page.ts';
import { type LessonState, simulationsOf } from './lesson-state.ts';

/** The bindings that navigate away from a lesson. They work in both the text and the quiz. */
export const lessonNavigationKeys: readonly KeyBinding<LessonState, LessonKeyContext>[] = [
  {
    keys: ['x'],
    description: msg("Open the lesson's exercise"),
    footer: { rank: 3, label: msg('key::exercise') },
    disabledReason: ({ hasExercise }) => !hasExercise && msg('This lesson has no exercise.'),
    press: (state, context) => {
      const { id } = exercisesOf(context.outline, state.id)[0]!;
      return finishLesson(
        { state, navigation: { to: 'item', item: { kind: 'exercise', id } } },
        context,
      );
    },
  },
  {
    ...nextStepKey(),
    press: (state, context) => {
      const question = isEndInView(state, context)
        ? null
        : askBeforeSkipping(state, context, state);
      return finishLesson(question ?? goToNextStep(state, context, state), context);
    },
  },
  playKey(playSimulation),
  clusterKey(10, leaveLesson),
  findKey(9, leaveLesson),
  previousStepKey(leaveLesson),
];

/** Plays the simulation on screen, or else the next one below, or else the last one. */
function playSimulation(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const top = topLineAt(state.position, page);
  const below = page.simulations.find(({ end }) => end > top);
  return openLessonSimulation(state, context, (below ?? page.simulations.at(-1))?.id);
}

/** Opens the lesson's simulation with this id, or else its first one. */
export function openLessonSimulation(
  state: LessonState,
  context: ScreenContext,
  id?: string,
): Outcome<LessonState> {
  const simulations = simulationsOf(state);
  const { name, experiment } = simulations.find(({ name }) => name === id) ?? simulations[0]!;
  const opened = openSimulation(name, context, experiment);
  return { ...leaveLesson(state, opened.navigation), ...opened };
}
