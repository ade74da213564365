import type { ExerciseItem } from '../../ports.ts';
import type { Outcome } from '../../session/outcome.ts';
import { hasPassed, lookUpExercise, nextItem, type ScreenContext } from '../../session/world.ts';
import { firstUnreachedIndex } from '../goal/goal-state.ts';
import { homeList } from './home-list.ts';
import { isAllShown } from './home-sections.ts';
import { type HomeAction, type HomeState, isListed, updateHome } from './home-state.ts';

/** Home after an action. */
export function actAtHome(
  state: HomeState,
  context: ScreenContext,
  action: HomeAction,
): Outcome<HomeState> {
  const list = homeList(state, context);
  const after = updateHome(state, action, list);
  const isSameList = homeList(after, context) === list;
  return { state: isSameList ? after : showSelection({ ...after, top: 0 }, context) };
}

/** Scrolls to what is selected. If the list does not have it, the next goal or item is selected instead. */
export function showSelection(state: HomeState, context: ScreenContext): HomeState {
  const list = homeList(state, context);
  const goal =
    state.selected?.kind === 'goal' ? context.goals[firstUnreachedIndex(context)] : undefined;
  const nextGoal = goal && ({ kind: 'goal', id: goal.name } as const);
  const item = [
    state.selected,
    nextGoal,
    nextItem(context.outline, context.progress),
    list.items[0]?.item,
  ].find((each) => each && isListed(each, list));
  return item ? updateHome(state, { type: 'select', item }, list) : state;
}

/** The passed exercise whose scene the map offers: the selected one, else the one that was worked on last. */
export function sceneAtHome(
  { selected }: HomeState,
  { outline, progress }: ScreenContext,
): ExerciseItem['exercise'] | undefined {
  return [selected, progress.current]
    .map((item) => (item?.kind === 'exercise' ? lookUpExercise(outline, item.id) : undefined))
    .find((exercise) => exercise?.hasScene && hasPassed(progress, exercise.id));
}

/** From the core path to everything, or back. The choice is kept. */
export function switchList(state: HomeState, context: ScreenContext): Outcome<HomeState> {
  const all = !isAllShown(state, context);
  return {
    state: showSelection({ ...state, all, search: null, top: 0 }, context),
    effects: [{ effect: 'keep-shows-all', all }],
  };
}
