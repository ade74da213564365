// The exercise screen's key bindings. The screen has two panes, the brief (the task) and the
// verdict (the test results), and hints, diffs and the solution open in an overlay. When the footer
// is short of space, the highest `rank` is dropped first, so ranks change once the exercise passes
// (`done`).

import { translateStepTitle } from '../../../../grader/index.ts';
import { lookUpExercise } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { backKey, helpKey, languageKey, quitKey, suspendKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import { listKeys, pagerKeys } from '../../input/move-keys.ts';
import {
  clusterKey,
  findKey,
  nextStepKey,
  playKey,
  previousStepKey,
} from '../../input/navigation-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { watchKey } from '../scene/watch-key.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { goBackWithReminder } from '../summary/completion.ts';
import { createTypesState } from '../types/types-state.ts';
import { moveFocused, searchBrief } from './brief-reading.ts';
import { editKeys } from './edit-keys.ts';
import { type ExerciseKeyContext, nextDiffTarget, testToReplay } from './exercise-key-context.ts';
import { verdictPage } from './exercise-pages.ts';
import {
  choosePane,
  closeOverlay,
  type ExerciseState,
  showGradingIndicator,
  toggleFold,
} from './exercise-state.ts';
import { answerKey, guideKey } from './guide-keys.ts';
import { resetKeys } from './reset-keys.ts';
import { showNextHint } from './show-next-hint.ts';
import { scrollToSelected } from './verdict/fold-page.ts';
import { versionListKeys, versionsKey } from './version-keys.ts';

type ExerciseKey = KeyBinding<ExerciseState, ExerciseKeyContext>;

const hintKey: ExerciseKey = {
  keys: ['h'],
  description: msg('Show the next hint'),
  footer: ({ done, overlay }) =>
    done
      ? null
      : { rank: 2, label: overlay === 'hints' ? msg('key::next hint') : msg('key::hint') },
  disabledReason: ifNoMoreHints,
  press: showNextHint,
};

const solutionKey: ExerciseKey = {
  keys: ['s'],
  description: msg('Show the solution (after a pass or a last hint)'),
  footer: ({ done }) => ({ rank: done ? 3 : 7, label: msg('key::solution') }),
  disabledReason: ({ overlay, solutionLock }) => {
    if (overlay === 'solution') return msg("You're already viewing the solution.");
    return solutionLock ?? false;
  },
  press: (state) => ({ state, effects: [{ effect: 'solution', exercise: state.id }] }),
};

const diffKey: ExerciseKey = {
  keys: ['d'],
  description: msg('Diff against the stub, or against the solution once you pass'),
  footer: ({ untouched, comparesWithSolution, done }) => {
    if (untouched) return null;
    return comparesWithSolution
      ? { rank: 4, label: msg('key::compare') }
      : { rank: done ? 4 : 5, label: msg('key::my changes') };
  },
  disabledReason: ({ overlay, passed }) =>
    overlay === 'diff' &&
    !passed &&
    msg('Once you pass, d also compares your file with the solution.'),
  press: (state, context) => ({
    state,
    effects: [{ effect: 'diff', exercise: state.id, against: nextDiffTarget(state, context) }],
  }),
};

/**
 * The app-wide keys. While the verdict has focus, `q` gives up its footer space to more useful
 * keys.
 */
const commonKeys: readonly ExerciseKey[] = [
  languageKey,
  helpKey,
  suspendKey,
  {
    ...quitKey,
    footer: ({ pane }) => ({ rank: pane === 'verdict' ? 6 : 0, label: msg('key::quit') }),
  },
];

/** The bindings for the brief and the verdict. */
export const exerciseKeys: readonly ExerciseKey[] = [
  ...listKeys(moveFocused, 7),
  {
    ...searchKey(searchBrief),
    description: msg('Search the brief'),
    footer: { rank: 9, label: msg('key::search') },
    disabledReason: ({ pane }) =>
      pane === 'verdict' && msg('Search only works in the brief. Press Tab to switch to it.'),
  },
  ...matchKeys(searchBrief),
  {
    keys: ['tab', 'left', 'right', 'l'],
    description: msg('Switch between the brief and the verdict'),
    footer: ({ pane }) => ({
      rank: 3,
      label: pane === 'verdict' ? msg('key::brief') : msg('key::verdict'),
    }),
    press: (state) => ({
      state: choosePane(state, state.pane === 'verdict' ? 'brief' : 'verdict'),
    }),
  },
  {
    keys: ['enter'],
    description: msg('Expand or collapse details'),
    footer: ({ isExpanded }) => ({
      rank: 1,
      label: isExpanded ? msg('key::hide') : msg('key::expand'),
    }),
    disabledReason: ({ canExpand }) => !canExpand && msg('Nothing to expand here.'),
    press: toggleSelected,
  },
  withRankWhenStuck(5, watchKey()),
  withRankWhenStuck(3, nextStepKey()),
  ...editKeys,
  hintKey,
  {
    keys: ['T'],
    description: msg("Look up the kit's types and functions"),
    footer: ({ done, pane }) =>
      done ? null : { rank: pane === 'verdict' ? 8 : 5, label: msg('key::types') },
    press: (state) => ({ state, navigation: { to: 'screen', screen: createTypesState(state.id) } }),
  },
  {
    keys: ['t'],
    description: msg('Replay the failing test step by step'),
    footer: { rank: 3, label: msg('key::trace') },
    disabledReason: ({ hasFailingTest }) =>
      !hasFailingTest && msg("No tests are failing, so there's nothing to replay."),
    press: (state) => ({
      state,
      effects: [{ effect: 'trace', exercise: state.id, test: testToReplay(state)! }],
    }),
  },
  {
    keys: ['D'],
    description: msg('Run the failing test in your debugger, with your breakpoints'),
    footer: { rank: 8, label: msg('key::debug') },
    disabledReason: ({ hasFailingTest }) =>
      !hasFailingTest && msg("No tests are failing, so there's nothing to debug."),
    press: (state) => ({
      state,
      effects: [{ effect: 'debug', exercise: state.id, test: testToReplay(state)! }],
    }),
  },
  {
    ...playKey(playSimulation),
    footer: ({ pane, done }) => ({
      rank: done ? 5 : pane === 'verdict' ? 8 : 5,
      label: msg('key::play'),
    }),
  },
  guideKey,
  solutionKey,
  diffKey,
  {
    keys: ['r'],
    description: msg('Run the tests now (they also run on every save)'),
    footer: ({ done }) => ({ rank: done ? 9 : 7, label: msg('key::grade') }),
    press: gradeNow,
  },
  ...resetKeys,
  versionsKey,
  {
    keys: ['L'],
    description: msg("Open the exercise's lesson"),
    disabledReason: ({ hasLesson }) =>
      !hasLesson && msg("This exercise's lesson isn't in the course."),
    press: (state, { outline }) => {
      const { lesson } = lookUpExercise(outline, state.id)!;
      return { state, navigation: { to: 'item', item: { kind: 'lesson', id: lesson } } };
    },
  },
  withRankWhenStuck(5, clusterKey(3)),
  findKey(9),
  previousStepKey(),
  {
    ...backKey,
    press: (state, context) =>
      state.reading.search && !state.reading.search.isPrefilled
        ? searchBrief(state, context, { type: 'clear-search' })
        : goBackWithReminder(state, context),
  },
  ...commonKeys,
];

const closeOverlayKey: ExerciseKey = {
  ...backKey,
  press: (state) => ({ state: closeOverlay(state) }),
};

/** The bindings while an overlay covers the brief and the verdict. */
export const overlayKeys: readonly ExerciseKey[] = [
  ...pagerKeys(moveFocused),
  hintKey,
  guideKey,
  answerKey,
  solutionKey,
  diffKey,
  { ...nextStepKey(), footer: () => null },
  closeOverlayKey,
  ...commonKeys,
];

/** The bindings for the list of saved versions. */
export const versionsOverlayKeys: readonly ExerciseKey[] = [
  ...versionListKeys,
  closeOverlayKey,
  ...commonKeys,
];

/** Changes a shared key's footer rank while the verdict shows something to fix. */
function withRankWhenStuck(rank: number, key: ExerciseKey): ExerciseKey {
  return {
    ...key,
    footer: (keyContext) => {
      const hint = typeof key.footer === 'function' ? key.footer(keyContext) : key.footer;
      if (!hint) return null;
      return keyContext.isStuck ? { ...hint, rank } : hint;
    },
  };
}

function ifNoMoreHints({
  hasHints,
  groupWithoutHints,
  overlay,
  hasMoreHints,
}: ExerciseKeyContext): DisabledReason {
  if (!hasHints) return msg('This exercise has no hints.');
  if (groupWithoutHints)
    return t('There are no hints for “{group}”.', { group: translateStepTitle(groupWithoutHints) });
  return overlay === 'hints' && !hasMoreHints && msg('That was the last hint for this group.');
}

function toggleSelected(state: ExerciseState, context: ScreenContext): Outcome<ExerciseState> {
  const folds = toggleFold(state.folds);
  const verdict = verdictPage({ ...state, folds }, context);
  return { state: { ...state, folds: scrollToSelected(folds, verdict) } };
}

/**
 * Starts grading unless it's already running. The key stays enabled during grading, so that the
 * footer doesn't flicker on every save.
 */
function gradeNow(state: ExerciseState): Outcome<ExerciseState> {
  const waiting = { ...state, expectsVerdict: true };
  if (state.grading !== 'no') return { state: showGradingIndicator(waiting) };
  return { state: waiting, effects: [{ effect: 'grade', exercise: state.id }] };
}

function playSimulation(state: ExerciseState, context: ScreenContext): Outcome<ExerciseState> {
  const { simulation } = lookUpExercise(context.outline, state.id)!;
  return { state, ...openSimulation(simulation!, context) };
}
