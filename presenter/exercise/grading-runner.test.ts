import { describe, expect, it } from 'vitest';
import type { ResultRecord } from '../../grader/index.ts';
import { UsageError } from '../../platform/usage-error.ts';
import type { SharedPorts, WatchListener } from '../ports/ports.ts';
import type { RunnerAction } from '../runner-action.ts';
import { GradingRunner } from './grading-runner.ts';

const record = { exercise: 'etcd/watch', status: 'failed' } as ResultRecord;

/** Starts watching an exercise whose file is initially untouched or not. */
function startRunner(untouched: boolean, saveVerdict = () => {}) {
  const actions: RunnerAction[] = [];
  const file = { untouched };
  let events: WatchListener | undefined;
  const ports = {
    grader: {
      watch: (_: string, listener: WatchListener) => {
        events = listener;
        return () => {};
      },
    },
    progress: { saveVerdict, read: () => ({}) },
    workspace: { isUntouched: () => file.untouched },
    clock: { now: () => 0, after: () => () => {} },
    log: { write: () => {} },
  } as unknown as SharedPorts;
  new GradingRunner(ports, (action) => actions.push(action)).watch('etcd/watch');
  const verdict = () => {
    events!.started();
    events!.graded(record);
    return actions.filter(({ type }) => type === 'graded' || type === 'stub-graded').at(-1);
  };
  return { file, verdict, actions, events: events! };
}

it('shows a timed-out test immediately, but only saves the final verdict', () => {
  let saveCount = 0;
  const { verdict, actions, events } = startRunner(false, () => {
    saveCount += 1;
  });
  verdict();
  const early = { ...record, status: 'timed-out' } as const;
  events.started();
  events.early(early);
  expect(actions.findLast(({ type }) => type === 'graded')).toMatchObject({
    record: early,
    focusVerdict: true,
  });
  expect([actions.at(-1)?.type, saveCount]).toEqual(['grading-slow', 1]);
  events.graded(record);
  expect([actions.at(-1), saveCount]).toMatchObject([
    { type: 'graded', record, focusVerdict: false },
    2,
  ]);
});

it("shows a verdict that can't be saved, followed by the error", () => {
  const { verdict, actions } = startRunner(false, () => {
    throw new UsageError(
      '/home/ada/my cluster/.course/progress.json: cannot be written to (EACCES).',
      'Do this.',
    );
  });
  expect(verdict()).toMatchObject({ type: 'graded' });
  expect(actions.at(-1)).toEqual({
    type: 'show-message',
    message: 'progress.json: cannot be written to (EACCES). Run npx course doctor.',
  });
});

describe('focusing the verdict', () => {
  it('happens after a save, but not when the exercise opens', () => {
    const { verdict } = startRunner(false);
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: false });
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: true });
  });

  it('happens even if the save came before the first grading read the file', () => {
    const { file, verdict } = startRunner(true);
    file.untouched = false;
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: true });
  });

  it("doesn't happen while the file is still the stub", () => {
    expect(startRunner(true).verdict()).toMatchObject({ type: 'stub-graded' });
  });
});
