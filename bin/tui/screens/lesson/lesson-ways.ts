import type { Navigation, Outcome } from '../../session/outcome.ts';
import { isRead, type ScreenContext } from '../../session/world.ts';
import { lessonPage } from './lesson-page.ts';
import { askToKeep, type LessonAction, type LessonState, updateLesson } from './lesson-state.ts';

/** The lesson after an action; where the reader has moved, the place is kept. */
export function actInLesson(
  state: LessonState,
  context: ScreenContext,
  action: LessonAction,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const after = updateLesson(state, action, page);
  if (after.position === state.position) return { state: after };
  return { state: after, effects: askToKeep(after, page, isRead(context.progress, state.id)) };
}

/** Unfolds the section "More" and goes there, or folds it. */
export function foldMore(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const folded = actInLesson(state, context, { type: 'fold-more' });
  if (!folded.state.more) return folded;
  const line = lessonPage(folded.state, context).bodyEnd;
  return actInLesson(folded.state, context, { type: 'show-line', line });
}

/** Leaves the lesson; the place is kept. */
export function leaveLesson(state: LessonState, navigation: Navigation): Outcome<LessonState> {
  return {
    state,
    effects: [{ effect: 'keep-position', lesson: state.id, position: state.position }],
    navigation,
  };
}

/**
 * A lesson counts as read when the reader has moved to its end, or goes on from it with ] or x.
 * That its end is in view is not enough: in a large terminal it is as soon as the lesson opens.
 */
export function goOn(
  state: LessonState,
  go: Navigation,
  context: ScreenContext,
): Outcome<LessonState> {
  const leaving = leaveLesson(state, go);
  if (isRead(context.progress, state.id)) return leaving;
  return { ...leaving, effects: [...leaving.effects!, { effect: 'keep-read', lesson: state.id }] };
}
