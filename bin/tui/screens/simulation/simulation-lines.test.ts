import { expect, it } from 'vitest';
import {
  createSimulationState,
  type SimulationState,
} from '../../../../presenter/simulation/simulation-state.ts';
import { plainText } from '../../../../text/line.ts';
import type { SimulationMoment } from '../../ports.ts';
import { choiceLines, logLines } from './simulation-lines.ts';

const moment = (...sentences: string[]): SimulationMoment => ({
  sentences,
  picture: [],
  over: null,
  failed: false,
  choices: [...'abcdefghij'].map((id) => ({ id, label: `do ${id}` })),
});

/** Returns a state that has stepped through these moments and shows the last one. */
function stateWith(...moments: SimulationMoment[]): SimulationState {
  return {
    ...createSimulationState('etcd/raft'),
    moments,
    inputs: moments.slice(1).map(() => ({ do: 'step' })),
    position: moments.length - 1,
    isStarting: false,
  };
}
const log = (state: SimulationState) => logLines(state, 60, 20, false).map(plainText);

it('collapses moments that only differ in a number into the last one', () => {
  const quiet = (ticks: number) => moment(`Nobody speaks for ${ticks} ticks.`);
  const state = stateWith(
    moment('It begins.'),
    quiet(1),
    quiet(2),
    quiet(3),
    moment('Node 1 effects.'),
  );
  expect(log(state)).toEqual([
    '    It begins.',
    '3   Nobody speaks for 3 ticks.',
    '4   Node 1 effects.',
  ]);
});

it("never collapses the learner's own choices", () => {
  const state = stateWith(
    moment('It begins.'),
    moment('You stop node 1.'),
    moment('You stop node 2.'),
  );
  const inputs = [
    { do: 'choose', id: 'a' },
    { do: 'choose', id: 'b' },
  ] as const;
  expect(log({ ...state, inputs })).toContain('1   You stop node 1.');
});

it('indicates when more choices are hidden above or below', () => {
  const lines = (selectedId: string) =>
    choiceLines({ ...stateWith(moment('It begins.')), selectedId }, 40, 4).map((line) =>
      plainText(line).trimEnd(),
    );
  expect(lines('a')).toEqual(['▸ do a', '  do b', '  do c', '  do d  ▼ more']);
  expect(lines('e')).toEqual(['  do c  ▲ more', '  do d', '▸ do e', '  do f  ▼ more']);
  expect(lines('j')).toEqual(['  do g  ▲ more', '  do h', '  do i', '▸ do j']);
});

it("shows only the introduction if the start's description would be cut off", () => {
  const info = { intro: 'Try it.' } as SimulationState['info'];
  const state = { ...stateWith(moment('One.', 'Two.', 'Three.')), info };
  expect(logLines(state, 60, 4, false).map(plainText)).toEqual(['Try it.', '']);
  expect(log(state)).toHaveLength(5);
});

it("shows the outcome of a step that doesn't fit", () => {
  const state = stateWith(moment('It begins.'), moment('a passes.', 'b passes.', 'b wins.'));
  expect(logLines(state, 60, 2, false).map(plainText)).toEqual(['    b passes.', '    b wins.']);
});
