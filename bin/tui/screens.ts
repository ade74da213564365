import { checkpointScreen } from './screens/checkpoint/checkpoint-screen.ts';
import { clusterScreen } from './screens/cluster/cluster-screen.ts';
import { exerciseScreen } from './screens/exercise/exercise-screen.ts';
import { findScreen } from './screens/find/find-screen.ts';
import { firstRunScreen } from './screens/first-run/first-run-screen.ts';
import { goalListScreen } from './screens/goal/goal-list-screen.ts';
import { goalScreen } from './screens/goal/goal-screen.ts';
import { helpScreen } from './screens/help/help-screen.ts';
import { homeScreen } from './screens/home/home-screen.ts';
import { lessonScreen } from './screens/lesson/lesson-screen.ts';
import { recapScreen } from './screens/recap/recap-screen.ts';
import { sceneScreen } from './screens/scene/scene-screen.ts';
import type { Screen } from './screens/screen.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { simulationScreen } from './screens/simulation/simulation-screen.ts';
import { skipScreen } from './screens/skip/skip-screen.ts';
import { summaryScreen } from './screens/summary/summary-screen.ts';
import { takeawaysScreen } from './screens/takeaways/takeaways-screen.ts';
import { tooSmallScreen } from './screens/too-small/too-small-screen.ts';
import { typesScreen } from './screens/types/types-screen.ts';

/** All screens, in the order the help lists them. */
export const screens = [
  homeScreen,
  lessonScreen,
  checkpointScreen,
  takeawaysScreen,
  summaryScreen,
  simulationScreen,
  exerciseScreen,
  typesScreen,
  sceneScreen,
  clusterScreen,
  findScreen,
  goalListScreen,
  goalScreen,
  recapScreen,
  skipScreen,
  helpScreen,
  firstRunScreen,
  tooSmallScreen,
] as readonly Screen[];

const screensByKind = new Map(screens.map((screen) => [screen.kind, screen]));

/**
 * Returns the definition of an open screen. The cast is safe because a definition only ever
 * receives states of its own kind.
 */
export function getScreen<State extends ScreenState>({ kind }: State): Screen<State> {
  const screen = screensByKind.get(kind);
  if (!screen) throw new Error(`Expected a screen listed in screens.ts, got ${kind}`);
  return screen as unknown as Screen<State>;
}
