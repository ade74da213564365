import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../grader/index.ts';
import { createFixturePorts } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, passedRecord } from '../../fixture/records.ts';
import { fixtureSettings } from '../../fixture/session.ts';
import type { Action } from '../../session/action.ts';
import { applyActionToScreen } from '../../session/apply-action.ts';
import { createScreenContext } from '../../session/create-screen-context.ts';
import { createExerciseState, type ExerciseState, toggleFold } from './exercise-state.ts';

const exercise = 'etcd/mvcc-store';
const context = createScreenContext(createFixturePorts(), {
  ...fixtureSettings,
  size: { columns: 120, rows: 40 },
});
const opened = createExerciseState(exercise, null);

type Change = (state: ExerciseState) => ExerciseState;

function stateAfter(...changes: Change[]): ExerciseState {
  return changes.reduce((state, change) => change(state), opened);
}
const dispatch =
  (action: Action): Change =>
  (state) =>
    applyActionToScreen(state, action, context);
const verdict = (record = failedRecord, focusVerdict = false) =>
  dispatch({ type: 'graded', exercise, record, focusVerdict });

it('expands and selects the first failure', () => {
  const { folds } = stateAfter(verdict());
  expect(folds).toEqual({
    selected: 'Ranges > the end of a range is not part of it',
    expanded: ['group Ranges', 'Ranges > the end of a range is not part of it'],
    top: 0,
  });
});

it("has nothing to expand after a pass or a file that doesn't load", () => {
  expect(stateAfter(verdict(passedRecord)).folds.selected).toBeNull();
  expect(stateAfter(verdict(brokenRecord)).folds.selected).toBeNull();
  const passed = stateAfter(verdict(passedRecord));
  expect(toggleFold(passed.folds).expanded).toEqual([]);
});

it('focuses the verdict after a save, but not after the initial grading', () => {
  expect(stateAfter(verdict(failedRecord, false)).pane).toBe('brief');
  expect(stateAfter(verdict(failedRecord, true)).pane).toBe('verdict');
});

describe('with autosave', () => {
  const narrow = { ...context, size: { columns: 80, rows: 24 } };
  const save = (state: ExerciseState, record = failedRecord): ExerciseState =>
    [
      { type: 'grading-started', exercise } as const,
      { type: 'graded', exercise, record, focusVerdict: true } as const,
    ].reduce((before, action) => applyActionToScreen(before, action, narrow), state);
  const reading = { ...opened, reading: { ...opened.reading, position: { block: 3, line: 0 } } };

  it('leaves the brief on screen until the file passes', () => {
    expect(save(opened, brokenRecord)).toMatchObject({ pane: 'brief', hasUnseenVerdict: true });
    expect(save(reading)).toMatchObject({ pane: 'brief', hasUnseenVerdict: true });
    expect(save(reading, passedRecord)).toMatchObject({ pane: 'verdict', hasUnseenVerdict: false });
  });

  it('keeps the last failure while the file has a syntax error', () => {
    const broken = save(save(opened), brokenRecord);
    expect(broken).toMatchObject({ record: failedRecord, syntaxError: brokenRecord.problem });
    expect(save(broken).syntaxError).toBeNull();
  });

  it('shows any verdict that the learner is waiting for', () => {
    const waiting = { ...save(reading), expectsVerdict: true };
    expect(save(waiting, brokenRecord)).toMatchObject({
      pane: 'verdict',
      record: brokenRecord,
      expectsVerdict: false,
    });
  });
});

it("only marks a grading as slow while it's still running", () => {
  const started = dispatch({ type: 'grading-started', exercise });
  const tookLong = dispatch({ type: 'grading-slow', exercise });
  expect(stateAfter(tookLong).grading).toBe('no');
  expect(stateAfter(started, tookLong).grading).toBe('slow');
  expect(stateAfter(started, verdict()).grading).toBe('no');
});

it('keeps the previous verdict after an internal error, and clears the error on the next verdict', () => {
  const internalError = dispatch({ type: 'grading-failed', exercise, error: 'no box' });
  expect(stateAfter(verdict(), internalError)).toMatchObject({
    error: 'no box',
    record: failedRecord,
  });
  expect(stateAfter(verdict(), internalError, verdict()).error).toBeNull();
});

it('expands the first failure after each save, and keeps other entries expanded while they fail', () => {
  const id = 'Deleting > deleting a missing key makes no revision';
  const failed = stateAfter(verdict());
  const state = { ...failed, folds: { ...failed.folds, selected: id, expanded: [id] } };
  const first = 'Ranges > the end of a range is not part of it';
  expect(verdict()(state).folds).toMatchObject({
    selected: first,
    expanded: ['group Ranges', first, id],
  });
  expect(verdict(passedRecord)(state).folds.expanded).toEqual([]);
});

it('hides failures in later steps, except for a timeout', () => {
  const steps = { Revisions: ['Revisions'], Ranges: ['Ranges'], Rest: ['Deleting', 'Compaction'] };
  const contextWithSteps = {
    ...context,
    outline: {
      ...context.outline,
      components: context.outline.components.map((component) => ({
        ...component,
        items: component.items.map((item) =>
          item.kind === 'exercise' ? { ...item, exercise: { ...item.exercise, steps } } : item,
        ),
      })),
    },
  };
  const { record, steps: evaluated } = applyActionToScreen(
    opened,
    { type: 'graded', exercise, record: failedRecord, focusVerdict: true },
    contextWithSteps,
  );
  expect(evaluated.map(({ state }) => state)).toEqual(['works', 'now', 'later']);
  const failing = record!.tests.filter(isFailure).map(({ group, status }) => `${group} ${status}`);
  expect(new Set(failing)).toEqual(new Set(['Ranges failed', 'Compaction timed-out']));
});
