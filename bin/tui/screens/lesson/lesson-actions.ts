import { isRead } from '../../../../learner/index.ts';
import type { Navigation, Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { lessonPage } from './lesson-page.ts';
import {
  getSaveEffects,
  isAtEnd,
  type LessonAction,
  type LessonState,
  lessonReducer,
  saveAsRead,
  savePosition,
} from './lesson-state.ts';

/** Applies an action, and saves the reading position if it changed. */
export function applyLessonAction(
  state: LessonState,
  context: ScreenContext,
  action: LessonAction,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const next = lessonReducer(state, action, page);
  if (next.position === state.position) return { state: next };
  return { state: next, effects: getSaveEffects(next, page, isRead(context.progress, state.id)) };
}

/** Expands the "More" section and scrolls to it, or collapses it. */
export function toggleMore(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const toggled = applyLessonAction(state, context, { type: 'fold-more' });
  if (!toggled.state.isMoreExpanded) return toggled;
  const line = lessonPage(toggled.state, context).bodyEnd;
  return applyLessonAction(toggled.state, context, { type: 'show-line', line });
}

/** Saves the reading position and navigates away. */
export function leaveLesson(state: LessonState, navigation: Navigation): Outcome<LessonState> {
  return { state, effects: [savePosition(state)], navigation };
}

export function isEndInView(state: LessonState, context: ScreenContext): boolean {
  return state.lesson !== null && isAtEnd(state, lessonPage(state, context));
}

/**
 * Adds what `]` and `x` save to their outcome. If the lesson's end is in view, they mark it as read
 * instead of skipping it, because a large terminal may show all of it without scrolling.
 */
export function finishLesson(
  outcome: Outcome<LessonState>,
  context: ScreenContext,
): Outcome<LessonState> {
  const { state, effects = [] } = outcome;
  const isFinished = isEndInView(state, context);
  const saves = isFinished && !isRead(context.progress, state.id) ? [saveAsRead(state)] : effects;
  return { ...outcome, effects: [savePosition(state), ...saves] };
}
