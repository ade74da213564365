// Queries that let the web page around the terminal inspect the UI. Every result is derived from
// the screens themselves.
import { formatEarnedPoints, scoreRecord } from '../../learner/index.ts';
import { plainText } from '../../text/index.ts';
import { drawFrame } from './app-frame.ts';
import {
  type AppState,
  activeScreen,
  frontScreen,
  getActiveMode,
  getKeyContext,
  pressKey,
} from './app-state.ts';
import type { StepKeyContext } from './input/key-context.ts';
import type { ExerciseState } from './screens/exercise/exercise-state.ts';
import { firstFailure } from './screens/exercise/verdict/fold-page.ts';
import { verdictHeadline } from './screens/exercise/wording.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { getScreen } from './screens.ts';
import { findDestination } from './session/addresses.ts';

/** The screen the learner should go to next, and the keys that lead there. */
export interface NextStep {
  readonly screen: ScreenState;
  readonly title: string;
  readonly keys: readonly string[];
}

/**
 * Returns the next step, skipping the map. Returns null until the current exercise passes or the
 * current lesson is read.
 */
export function findNextStep(state: AppState): NextStep | null {
  if (!(getKeyContext(state) as Partial<StepKeyContext>).done) return null;
  const press = (keys: string[]) =>
    keys.reduce((before, key) => pressKey(before, key).state, state);
  const firstKeys = getActiveMode(state) === 'sheet' ? ['esc', ']'] : [']'];
  const keys = frontScreen(press(firstKeys)).kind === 'home' ? [...firstKeys, ']'] : firstKeys;
  const nextState = press(keys);
  if (nextState.disabledKey) return null;
  const screen = frontScreen(nextState);
  const [header] = getScreen(screen).view.header(screen, nextState.context);
  const headerTitle = plainText(header.filter(({ as }) => as?.includes('title')));
  // A lesson has no header until it has loaded.
  return { screen, keys, title: headerTitle || findDestination([screen], nextState.context).title };
}

/**
 * Summarizes the current verdict in one line: the points, the first failure and its location.
 * Returns an empty string if there is no verdict.
 */
export function describeVerdict(state: AppState): string {
  const screen = frontScreen(state);
  if (!isExercise(screen) || !screen.record) return '';
  const { record } = screen;
  const failure = record.problem ?? firstFailure(record);
  const points = `${verdictHeadline(record)}: ${formatEarnedPoints(scoreRecord(state.context.outline, record))}.`;
  if (!failure) return points;
  const line = failure.at ? ` on line ${failure.at.line}` : '';
  const test = 'name' in failure ? `“${failure.name}”. ` : '';
  return `${points} First failure${line}: ${test}${failure.message.split('\n')[0]}`;
}

/** Large enough that no text is truncated and few lines wrap. */
const unclippedSize = { columns: 400, rows: 1000 };

/**
 * Returns the screen's text as a screen reader gets it, including everything scrolled out of view.
 * For an exercise, that's both the brief and the verdict.
 */
export function getScreenReaderLines(state: AppState): string[] {
  const context = {
    ...state.context,
    screenReader: true,
    showBackticks: false,
    size: unclippedSize,
  };
  const screen = activeScreen({ ...state, context });
  const [header, body, footer] = drawFrame({ ...state, context }).parts.map(({ lines }) => lines);
  const bodies =
    isExercise(screen) && !screen.overlay
      ? (['brief', 'verdict'] as const).map((pane) =>
          getScreen(screen).view.body({ ...screen, pane }, context),
        )
      : [body!];
  return [header!, ...bodies, footer!].flat().map(plainText);
}

function isExercise(screen: ScreenState): screen is ExerciseState {
  return screen.kind === 'exercise';
}
