import { backKey, helpKey, languageKey, quitKey, suspendKey } from '../../input/app-keys.ts';
import type { Key, Reason } from '../../input/key.ts';
import { listKeys, textKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import {
  clusterKey,
  findKey,
  nextStepKey,
  playKey,
  previousStepKey,
} from '../../input/way-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import { lookUpExercise, type World } from '../../session/world.ts';
import type { Movement } from '../../text/page.ts';
import { leaveCompleted } from '../part/completed.ts';
import { watchKey } from '../scene/watch-key.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { openedTypes } from '../types/types-state.ts';
import { actInBrief, searchBrief } from './brief-reading.ts';
import { type ExerciseFacts, nextDiff, testToReplay } from './exercise-facts.ts';
import { exercisePages } from './exercise-pages.ts';
import { type ExerciseState, showGrading, updateExercise } from './exercise-state.ts';
import { answerKey, guideKey } from './guide-keys.ts';
import { takeHint } from './hint-ladder.ts';
import { placeToEdit } from './place-to-edit.ts';
import { words } from './wording.ts';

type ExerciseKey = Key<ExerciseState, ExerciseFacts>;

const hintKey: ExerciseKey = {
  keys: ['h'],
  does: 'Show the next hint',
  footer: ({ done, sheet }) =>
    done ? null : { rank: 3, word: sheet === 'hints' ? 'next hint' : 'hint' },
  blocked: noMoreHints,
  press: takeHint,
};

const solutionKey: ExerciseKey = {
  keys: ['s'],
  does: 'Show the solution (once you pass)',
  footer: ({ done }) => ({ rank: done ? 3 : 7, word: 'solution' }),
  blocked: ({ sheet, passed }) => {
    if (sheet === 'solution') return "You're already viewing the solution.";
    return !passed && 'The solution unlocks once your code passes.';
  },
  press: (state) => ({ state, effects: [{ effect: 'solution', exercise: state.id }] }),
};

const diffKey: ExerciseKey = {
  keys: ['d'],
  does: 'Diff against the stub, or against the solution once you pass',
  footer: ({ untouched, compares, done }) => {
    if (untouched) return null;
    return compares ? { rank: 4, word: 'compare' } : { rank: done ? 4 : 5, word: 'my changes' };
  },
  blocked: ({ sheet, passed }) =>
    sheet === 'diff' && !passed && 'Once you pass, d also compares your file with the solution.',
  press: (state, world) => ({
    state,
    effects: [{ effect: 'diff', exercise: state.id, against: nextDiff(state, world) }],
  }),
};

/** The footer beside a verdict has more important keys than the one that quits. */
const lastKeys: readonly ExerciseKey[] = [
  languageKey,
  helpKey,
  suspendKey,
  {
    ...quitKey,
    footer: ({ pane }) => ({ rank: pane === 'verdict' ? 6 : 0, word: 'quit' }),
  },
];

/** The keys of brief and verdict. */
export const exerciseKeys: readonly ExerciseKey[] = [
  ...listKeys(move, 7),
  {
    ...searchKey(searchBrief),
    does: 'Search the brief',
    footer: { rank: 9, word: 'search' },
    blocked: ({ pane }) =>
      pane === 'verdict' && 'Search only works in the brief. Press Tab to switch to it.',
  },
  ...matchKeys(searchBrief),
  {
    keys: ['tab', 'left', 'right', 'l'],
    does: 'Switch between the brief and the verdict',
    footer: ({ pane }) => ({ rank: 3, word: pane === 'verdict' ? 'brief' : 'verdict' }),
    press: (state) => ({
      state: { ...state, pane: state.pane === 'verdict' ? 'brief' : 'verdict' },
    }),
  },
  {
    keys: ['enter'],
    does: 'Expand or collapse details',
    footer: ({ unfolded }) => ({ rank: 1, word: unfolded ? 'hide' : 'expand' }),
    blocked: ({ foldable }) => !foldable && 'Nothing to expand here.',
    press: unfoldOrFold,
  },
  watchKey(),
  nextStepKey(),
  {
    keys: ['e'],
    does: 'Open your file in your editor',
    footer: ({ done }) => ({ rank: done ? 6 : 2, word: 'edit' }),
    blocked: ({ editor }) =>
      !editor && 'No editor found. Set VISUAL or EDITOR, for example EDITOR=vim.',
    press: (state, world) => ({
      state,
      effects: [{ effect: 'edit', exercise: state.id, place: placeToEdit(state, world) }],
    }),
  },
  hintKey,
  {
    keys: ['T'],
    does: "Look up the kit's types and functions",
    footer: ({ done, pane }) => (done ? null : { rank: pane === 'verdict' ? 8 : 5, word: 'types' }),
    press: (state) => ({ state, go: { to: 'screen', screen: openedTypes(state.id) } }),
  },
  {
    keys: ['t'],
    does: 'Replay the failing test step by step',
    footer: { rank: 4, word: 'trace' },
    blocked: ({ failing }) => !failing && "No tests are failing, so there's nothing to replay.",
    press: (state) => ({
      state,
      effects: [{ effect: 'trace', exercise: state.id, test: testToReplay(state)! }],
    }),
  },
  {
    keys: ['D'],
    does: 'Run the failing test in your debugger, with your breakpoints',
    needsShell: true,
    footer: { rank: 8, word: 'debug' },
    blocked: ({ failing }) => !failing && "No tests are failing, so there's nothing to debug.",
    press: (state) => ({
      state,
      effects: [{ effect: 'debug', exercise: state.id, test: testToReplay(state)! }],
    }),
  },
  {
    ...playKey(playSimulation),
    footer: ({ pane, done }) => ({
      rank: done ? 5 : pane === 'verdict' ? 8 : 5,
      word: 'play',
    }),
  },
  guideKey,
  solutionKey,
  diffKey,
  {
    keys: ['r'],
    does: 'Run the tests now (they also run on every save)',
    footer: ({ done }) => ({ rank: done ? 9 : 7, word: 'grade' }),
    press: gradeNow,
  },
  {
    keys: ['R'],
    does: 'Reset to the stub (your file is backed up first)',
    press: (state) => ({ state: { ...state, confirming: true }, says: words.confirmReset }),
  },
  {
    keys: ['u'],
    does: 'Undo the last reset',
    blocked: ({ undo }) => !undo && "Nothing to undo: this exercise hasn't been reset.",
    press: (state) => ({ state, effects: [{ effect: 'undo', exercise: state.id }] }),
  },
  {
    keys: ['L'],
    does: "Open the exercise's lesson",
    blocked: ({ lesson }) => !lesson && "This exercise's lesson isn't in the course.",
    press: (state, { outline }) => {
      const { lesson } = lookUpExercise(outline, state.id)!;
      return { state, go: { to: 'item', item: { kind: 'lesson', id: lesson } } };
    },
  },
  clusterKey(3),
  findKey(9),
  previousStepKey(),
  {
    ...backKey,
    press: (state, world) =>
      state.reading.search && !state.reading.search.isBrought
        ? searchBrief(state, world, { type: 'forget-search' })
        : leaveCompleted(state, world),
  },
  ...lastKeys,
];

/** The keys of a sheet that lies over brief and verdict. */
export const sheetKeys: readonly ExerciseKey[] = [
  ...textKeys(move),
  hintKey,
  guideKey,
  answerKey,
  solutionKey,
  diffKey,
  { ...backKey, press: (state) => ({ state: { ...state, sheet: null, unseen: false } }) },
  ...lastKeys,
];

/** The answers to the question whether the stub shall be put back. */
export const confirmKeys: readonly ExerciseKey[] = [
  {
    keys: ['y', 'enter'],
    does: 'Yes',
    footer: { rank: 1, word: 'yes' },
    press: (state) => ({
      state: { ...state, confirming: false },
      effects: [{ effect: 'reset', exercise: state.id }],
    }),
  },
  {
    keys: ['esc', 'n'],
    does: 'No',
    footer: { rank: 1, word: 'no' },
    press: (state) => ({
      state: { ...state, confirming: false },
      says: 'Nothing was changed.',
    }),
  },
  ...lastKeys,
];

function noMoreHints({ hints, hintless, sheet, rungs }: ExerciseFacts): Reason {
  if (!hints) return 'This exercise has no hints.';
  if (hintless) return `There are no hints for “${hintless}”.`;
  return sheet === 'hints' && !rungs && 'That was the last hint for this group.';
}

function move(state: ExerciseState, world: World, to: Movement): Outcome<ExerciseState> {
  return actInBrief(state, world, { type: 'move', to });
}

function unfoldOrFold(state: ExerciseState, world: World): Outcome<ExerciseState> {
  const turned = updateExercise(state, { type: 'unfold-or-fold' }, exercisePages(state, world));
  const pages = exercisePages(turned, world);
  return { state: updateExercise(turned, { type: 'show-selected' }, pages) };
}

/** The key stays in the footer during a grading, so that nothing flickers with each save. */
function gradeNow(state: ExerciseState): Outcome<ExerciseState> {
  if (state.grading !== 'no') return { state: showGrading(state) };
  return { state, effects: [{ effect: 'grade', exercise: state.id }] };
}

/** Plays the exercise's simulation. */
function playSimulation(state: ExerciseState, world: World): Outcome<ExerciseState> {
  const { simulation } = lookUpExercise(world.outline, state.id)!;
  return { state, ...openSimulation(simulation!, world) };
}
