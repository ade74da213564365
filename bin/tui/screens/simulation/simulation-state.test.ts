import { describe, expect, it } from 'vitest';
import {
  applyChoice,
  changePace,
  stepManually,
  tickSimulation,
  toggleRunning,
} from '../../../../presenter/simulation/playback.ts';
import {
  appendInput,
  countPending,
  createSimulationState,
  getCurrentMoment,
  getEndReason,
  goToMoment,
  isAtEnd,
  moveChoiceSelection,
  restart,
  type SimulationState,
  selectedChoice,
} from '../../../../presenter/simulation/simulation-state.ts';
import type { SimulationMoment } from '../../ports.ts';
import { applyActionToScreen } from '../../session/apply-action.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

const moment = (sentence: string, over: string | null = null): SimulationMoment => ({
  sentences: [sentence],
  picture: [],
  over,
  failed: false,
  choices: [
    { id: 'kill', label: 'kill node 1' },
    { id: 'cut', label: 'cut the link' },
    { id: 'heal', label: 'heal the link', why: 'It is whole.' },
  ],
});
const step = { do: 'step' } as const;
const kill = { do: 'choose', id: 'kill' } as const;

type Change = (state: SimulationState) => SimulationState;

/** Applies the screen's own changes and dispatched actions, in order. */
function apply(state: SimulationState, ...changes: Change[]): SimulationState {
  return changes.reduce((current, change) => change(current), state);
}
const dispatch =
  (
    type: 'simulation-started' | 'simulation-advanced',
    moments: readonly SimulationMoment[],
  ): Change =>
  (state) =>
    applyActionToScreen(state, { type, runId: state.runId, moments }, {} as ScreenContext);
const receiveRun = (...moments: readonly SimulationMoment[]) =>
  dispatch('simulation-started', moments);
const receiveMoments = (...moments: readonly SimulationMoment[]) =>
  dispatch('simulation-advanced', moments);

const started = apply(createSimulationState('etcd/raft'), receiveRun(moment('It begins.')));
/** The state after three steps. */
const stepped = [1, 2, 3].reduce(
  (state, number) =>
    apply(state, (run) => appendInput(run, step), receiveMoments(moment(`Step ${number}.`))),
  started,
);

describe('simulation state', () => {
  it('has no moment until the run has started', () => {
    expect(createSimulationState('etcd/raft')).toMatchObject({
      isStarting: true,
      seed: 1,
      position: 0,
    });
    expect(getCurrentMoment(createSimulationState('etcd/raft'))).toBeNull();
    expect(countPending(createSimulationState('etcd/raft'))).toBe(1);
    expect(countPending(started)).toBe(0);
  });

  it('shows the latest moment after each step', () => {
    expect(getCurrentMoment(stepped)?.sentences).toEqual(['Step 3.']);
    expect(stepped.inputs).toEqual([step, step, step]);
    expect(isAtEnd(stepped)).toBe(true);
  });

  it('keeps earlier moments for rewinding', () => {
    const back = apply(stepped, (run) => goToMoment(run, 1));
    expect(getCurrentMoment(back)?.sentences).toEqual(['Step 1.']);
    expect(back.moments).toHaveLength(4);
    expect(apply(back, (run) => goToMoment(run, -5)).position).toBe(0);
    expect(apply(back, (run) => goToMoment(run, 99)).position).toBe(3);
  });

  it('forks a new run when an input is sent after rewinding', () => {
    const forked = apply(
      stepped,
      (run) => goToMoment(run, 1),
      (run) => appendInput(run, kill),
    );
    expect(forked).toMatchObject({ inputs: [step, kill], position: 2, isStarting: true });
    expect(getCurrentMoment(forked)?.sentences).toEqual(['Step 1.']);
    expect(forked.runId).toBe(stepped.runId + 1);
    const outcome = apply(
      forked,
      receiveRun(moment('It begins.'), moment('Step 1.'), moment('Node 1 is dead.')),
    );
    expect(getCurrentMoment(outcome)?.sentences).toEqual(['Node 1 is dead.']);
    expect(outcome.moments).toHaveLength(3);
  });

  it('queues inputs that are sent before the previous response arrives', () => {
    const queued = apply(
      started,
      (run) => appendInput(run, step),
      (run) => appendInput(run, kill),
    );
    expect(countPending(queued)).toBe(2);
    const first = apply(queued, receiveMoments(moment('Step 1.')));
    expect(first).toMatchObject({ inputs: [step, kill], position: 1 });
    expect(countPending(first)).toBe(1);
  });

  it('starts over with a new seed, but keeps the position when only the parts change', () => {
    const reseeded = apply(stepped, (run) => restart(run, 2, []));
    expect(reseeded).toMatchObject({ seed: 2, inputs: [], position: 0, runId: stepped.runId + 1 });
    const withLearnerParts = apply(stepped, (run) => restart(run, 1, ['etcd/raft']));
    expect(withLearnerParts).toMatchObject({
      learnerParts: ['etcd/raft'],
      inputs: [step, step, step],
      position: 3,
    });
  });

  it('stops when the run ends, and drops the inputs after its end', () => {
    const running = apply(
      stepped,
      (run) => toggleRunning(run).state,
      (run) => appendInput(run, step),
    );
    const ended = apply(running, receiveMoments(moment('The end.', 'All dead.')));
    expect(ended.running).toBe(false);
    const cut = apply(
      { ...stepped, position: 3 },
      receiveRun(moment('It begins.'), moment('The end.', 'Your code threw.')),
    );
    expect(cut).toMatchObject({ inputs: [step], position: 1 });
  });

  it('ends when the run is over or reaches the length limit', () => {
    expect(getEndReason(stepped)).toBeNull();
    const inputs = Array.from({ length: 2000 }, () => step);
    expect(getEndReason({ ...stepped, inputs })).toBe('This run has reached its length limit.');
    const over = apply(started, receiveMoments(moment('x.', 'All are dead.')));
    expect(getEndReason(over)).toBe('All are dead.');
  });

  it('resumes at the saved position', () => {
    const { learnerParts, passed, seed, inputs } = stepped;
    const opened = createSimulationState('etcd/raft', {
      learnerParts,
      passed,
      seed,
      inputs,
      position: 2,
    });
    const back = apply(opened, receiveRun(...stepped.moments));
    expect(getCurrentMoment(back)?.sentences).toEqual(['Step 2.']);
    expect(isAtEnd(back)).toBe(false);
  });

  it('keeps the selected choice across moments', () => {
    const selected = apply(started, (run) => moveChoiceSelection(run, 1));
    expect(selectedChoice(selected)?.id).toBe('cut');
    const later = apply(selected, (run) => appendInput(run, step), receiveMoments(moment('x.')));
    expect(selectedChoice(later)?.id).toBe('cut');
    expect(
      selectedChoice(
        apply(
          later,
          (run) => moveChoiceSelection(run, 1),
          (run) => moveChoiceSelection(run, 1),
        ),
      )?.id,
    ).toBe('heal');
  });

  it("keeps the selection's index when its choice is replaced", () => {
    const cut = [
      { id: 'put', label: 'put' },
      { id: 'cut-1', label: 'cut 1 off' },
      { id: 'cut-2', label: 'cut 2 off' },
    ];
    const joined = cut.map((each) =>
      each.id === 'cut-1' ? { id: 'connect-1', label: 'connect 1 again' } : each,
    );
    const open = apply(started, receiveMoments({ ...moment('x.'), choices: cut }), (run) =>
      moveChoiceSelection(run, 1),
    );
    const { state } = applyChoice(open);
    const after = apply(state, receiveMoments({ ...moment('x.'), choices: joined }));
    expect(selectedChoice(after)?.id).toBe('connect-1');
    expect(selectedChoice(apply(after, (run) => moveChoiceSelection(run, 1)))?.id).toBe('cut-2');
    expect(selectedChoice(apply(after, receiveMoments(moment('x.'))))?.id).toBe('cut');
  });

  it('clamps the speed to the available paces', () => {
    const faster: Change = (run) => changePace(run, 1).state;
    expect(apply(started, faster, faster, faster, faster, faster).pace).toBe(3);
    expect(
      apply(
        started,
        (run) => changePace(run, -1).state,
        (run) => changePace(run, -1).state,
      ).pace,
    ).toBe(0);
  });
});

it('animates the call once after a manual step, unless motion is reduced', () => {
  const drawn = { ...moment('A Pod comes.'), cluster: { parts: [], nodes: [], waiting: [] } };
  const started = apply(createSimulationState('a/b'), receiveRun(drawn));
  expect(stepManually(started, true).state.callProgress).toBeUndefined();
  const requested = stepManually(started, false).state;
  expect(tickSimulation(requested).state.callProgress, 'waits for the response').toBe(0);
  let outcome = tickSimulation(apply(requested, dispatch('simulation-advanced', [drawn])));
  const positions: number[] = [];
  for (; outcome.state.callProgress !== undefined; outcome = tickSimulation(outcome.state))
    positions.push(outcome.state.callProgress * 8);
  expect(positions).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect(outcome.effects).toEqual([{ effect: 'run-simulation', everyMs: null }]);
});
