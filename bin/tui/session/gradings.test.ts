import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../platform/usage-error.ts';
import type { Ports, ResultRecord, WatchListener } from '../ports.ts';
import type { Action } from './action.ts';
import { Gradings } from './gradings.ts';

const record = { exercise: 'etcd/watch', status: 'failed' } as ResultRecord;

/** Gradings of an exercise whose file is untouched, or not, when it is opened. */
function startGradings(untouched: boolean, keepVerdict = () => {}) {
  const actions: Action[] = [];
  const file = { untouched };
  let events: WatchListener | undefined;
  const ports = {
    grader: {
      watch: (_: string, given: WatchListener) => {
        events = given;
        return () => {};
      },
    },
    progress: { keepVerdict, read: () => ({}) },
    workspace: { isUntouched: () => file.untouched },
    clock: { after: () => () => {} },
    log: { write: () => {} },
  } as unknown as Ports;
  new Gradings(ports, (action) => actions.push(action)).watch('etcd/watch');
  const verdict = () => {
    events!.started();
    events!.graded(record);
    return actions.filter(({ type }) => type === 'graded' || type === 'not-begun').at(-1);
  };
  return { file, verdict, told: actions, events: events! };
}

it('a test that runs out of time is shown at once, and only the whole verdict is kept', () => {
  let kept = 0;
  const {
    verdict,
    told: actions,
    events,
  } = startGradings(false, () => {
    kept += 1;
  });
  verdict();
  const early = { ...record, status: 'timed-out' } as const;
  events.started();
  events.earlyFailure(early);
  expect(actions.findLast(({ type }) => type === 'graded')).toMatchObject({
    record: early,
    focusVerdict: true,
  });
  expect([actions.at(-1)?.type, kept]).toEqual(['grading-took-long', 1]);
  events.graded(record);
  expect([actions.at(-1), kept]).toMatchObject([
    { type: 'graded', record, focusVerdict: false },
    2,
  ]);
});

it('a verdict that cannot be kept is told, and then why it was not kept', () => {
  const { verdict, told: actions } = startGradings(false, () => {
    throw new UsageError(
      '/home/ada/my cluster/.course/progress.json: cannot be written to (EACCES).',
      'Do this.',
    );
  });
  expect(verdict()).toMatchObject({ type: 'graded' });
  expect(actions.at(-1)).toEqual({
    type: 'said',
    message: 'progress.json: cannot be written to (EACCES). Run npx course doctor.',
  });
});

describe('the verdict comes to the front', () => {
  it('after a save, not when the exercise is opened', () => {
    const { verdict } = startGradings(false);
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: false });
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: true });
  });

  it('also when the save came before the first grading had read the file', () => {
    const { file, verdict } = startGradings(true);
    file.untouched = false;
    expect(verdict()).toMatchObject({ type: 'graded', focusVerdict: true });
  });

  it('not while there is only the stub', () => {
    expect(startGradings(true).verdict()).toMatchObject({ type: 'not-begun' });
  });
});
