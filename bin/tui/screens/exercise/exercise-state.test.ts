import { expect, it } from 'vitest';
import { isFailure } from '../../../../grader/index.ts';
import { fixturePorts } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, passedRecord } from '../../fixture/records.ts';
import type { Action } from '../../session/action.ts';
import { tellScreen } from '../../session/apply-action.ts';
import { worldOf } from '../../session/world-of.ts';
import { pageOf } from '../../text/page.ts';
import { createExerciseState, type ExerciseState, updateExercise } from './exercise-state.ts';
import { foldPageOf } from './verdict/fold-page.ts';

const pages = { brief: pageOf([], 10), verdict: foldPageOf([], 10), sheet: pageOf([], 10) };
const exercise = 'etcd/mvcc-store';
const context = worldOf(fixturePorts(), {
  size: { columns: 120, rows: 40 },
  ticks: false,
  spoken: false,
  still: false,
});
const opened = createExerciseState(exercise, null);

type Change = (state: ExerciseState) => ExerciseState;

function after(...changes: Change[]): ExerciseState {
  return changes.reduce((state, change) => change(state), opened);
}
const hear =
  (action: Action): Change =>
  (state) =>
    tellScreen(state, action, context);
const verdict = (record = failedRecord, focusVerdict = false) =>
  hear({ type: 'graded', exercise, record, focusVerdict });

it('the first failure is unfolded and selected', () => {
  const { folds } = after(verdict());
  expect(folds).toEqual({
    selected: 'Ranges > the end of a range is not part of it',
    unfolded: ['group Ranges', 'Ranges > the end of a range is not part of it'],
    top: 0,
  });
});

it('a pass and a broken file have nothing to unfold', () => {
  expect(after(verdict(passedRecord)).folds.selected).toBeNull();
  expect(after(verdict(brokenRecord)).folds.selected).toBeNull();
  const passed = after(verdict(passedRecord));
  expect(updateExercise(passed, { type: 'unfold-or-fold' }, pages).folds.unfolded).toEqual([]);
});

it('a save turns to the verdict, the grading at the beginning does not', () => {
  expect(after(verdict(failedRecord, false)).pane).toBe('brief');
  expect(after(verdict(failedRecord, true)).pane).toBe('verdict');
});

it('only a grading that is still under way takes long', () => {
  const started = hear({ type: 'grading-started', exercise });
  const tookLong = hear({ type: 'grading-took-long', exercise });
  expect(after(tookLong).grading).toBe('no');
  expect(after(started, tookLong).grading).toBe('slow');
  expect(after(started, verdict()).grading).toBe('no');
});

it('our trouble leaves the verdict before it, and the next verdict ends it', () => {
  const trouble = hear({ type: 'grading-failed', exercise, error: 'no box' });
  expect(after(verdict(), trouble)).toMatchObject({ trouble: 'no box', record: failedRecord });
  expect(after(verdict(), trouble, verdict()).trouble).toBeNull();
});

it('after each save the first failure is open, and others that were unfolded stay so while they fail', () => {
  const id = 'Deleting > deleting a missing key makes no revision';
  const failed = after(verdict());
  const state = { ...failed, folds: { ...failed.folds, selected: id, unfolded: [id] } };
  const first = 'Ranges > the end of a range is not part of it';
  expect(verdict()(state).folds).toMatchObject({
    selected: first,
    unfolded: ['group Ranges', first, id],
  });
  expect(verdict(passedRecord)(state).folds.unfolded).toEqual([]);
});

it('tests of later steps wait, and what broke comes first', () => {
  const steps = { Revisions: ['Revisions'], Ranges: ['Ranges'], Rest: ['Deleting', 'Compaction'] };
  const stepped = {
    ...context,
    outline: {
      components: context.outline.components.map((component) => ({
        ...component,
        items: component.items.map((item) =>
          item.kind === 'exercise' ? { ...item, exercise: { ...item.exercise, steps } } : item,
        ),
      })),
    },
  };
  const { record, steps: judged } = tellScreen(
    opened,
    { type: 'graded', exercise, record: failedRecord, focusVerdict: true },
    stepped,
  );
  expect(judged.map(({ state }) => state)).toEqual(['works', 'now', 'later']);
  const failing = record!.tests.filter(isFailure).map(({ group }) => group);
  expect(new Set(failing)).toEqual(new Set(['Ranges']));
});
