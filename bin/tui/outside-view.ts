// What a page around the terminal can know of the screens. All of it is asked of the screens themselves.
import { scoreRecord, scoreText } from '../../learner/index.ts';
import { plainText } from '../../text/index.ts';
import { drawFrame } from './app-frame.ts';
import {
  type AppState,
  activeScreen,
  factsOf,
  frontScreen,
  modeOf,
  pressKey,
} from './app-state.ts';
import type { StepFacts } from './input/key-facts.ts';
import type { ExerciseState } from './screens/exercise/exercise-state.ts';
import { firstFailure } from './screens/exercise/verdict/fold-page.ts';
import { headline } from './screens/exercise/wording.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { screenOf } from './screens.ts';
import { findDestination } from './session/addresses.ts';

/** Where the learner goes on, and the keys that lead there. */
export interface Next {
  readonly screen: ScreenState;
  readonly title: string;
  readonly keys: readonly string[];
}

/** Null until the exercise in front passes, or the lesson is read. It does not stop at the map. */
export function findNext(state: AppState): Next | null {
  if (!(factsOf(state) as Partial<StepFacts>).done) return null;
  const press = (keys: string[]) =>
    keys.reduce((before, key) => pressKey(before, key).state, state);
  const once = modeOf(state) === 'sheet' ? ['esc', ']'] : [']'];
  const keys = frontScreen(press(once)).kind === 'home' ? [...once, ']'] : once;
  const there = press(keys);
  if (there.refused) return null;
  const screen = frontScreen(there);
  const [header] = screenOf(screen).picture.header(screen, there.world);
  const drawn = plainText(header.filter(({ as }) => as?.includes('title')));
  // A lesson has no header until it is read.
  return { screen, keys, title: drawn || findDestination([screen], there.world).title };
}

/** The verdict in front, in one line: its points, its first failure, and where that is. Empty without a verdict. */
export function describeVerdict(state: AppState): string {
  const front = frontScreen(state);
  if (!isExercise(front) || !front.record) return '';
  const { record } = front;
  const failure = record.problem ?? firstFailure(record);
  const points = `${headline(record)}: ${scoreText(scoreRecord(state.world.outline, record))}.`;
  if (!failure) return points;
  const line = failure.at ? ` on line ${failure.at.line}` : '';
  const test = 'name' in failure ? `“${failure.name}”. ` : '';
  return `${points} First failure${line}: ${test}${failure.message.split('\n')[0]}`;
}

/** So large that no text is cut, and few lines are broken. */
const wholePage = { columns: 400, rows: 1000 };

/** The lines of the screen as a screen reader gets them, with all that is scrolled away. An exercise has brief and verdict. */
export function listSpokenLines(state: AppState): string[] {
  const world = { ...state.world, spoken: true, ticks: false, size: wholePage };
  const front = activeScreen({ ...state, world });
  const [header, body, foot] = drawFrame({ ...state, world }).parts.map(({ lines }) => lines);
  const bodies =
    isExercise(front) && !front.sheet
      ? (['brief', 'verdict'] as const).map((pane) =>
          screenOf(front).picture.body({ ...front, pane }, world),
        )
      : [body!];
  return [header!, ...bodies, foot!].flat().map(plainText);
}

function isExercise(screen: ScreenState): screen is ExerciseState {
  return screen.kind === 'exercise';
}
