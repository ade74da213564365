import { expect, it } from 'vitest';
import {
  createSimulationState,
  type SimulationState,
} from '../../../../presenter/simulation/simulation-state.ts';
import { plainText } from '../../../../text/line.ts';
import type { SimulationMoment } from '../../ports.ts';
import { choicesPanel } from './choice-lines.ts';
import { logLines } from './simulation-lines.ts';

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

it('numbers the choices in columns, and shows the page with the selected one', () => {
  const lines = (selectedId: string) =>
    choicesPanel(
      { ...stateWith(moment('It begins.')), selectedId },
      { columns: 40, rows: 5, perRow: 2 },
      false,
    )
      .slice(1)
      .map((line) =>
        plainText(line)
          .replace(/[│╰╯─ ]+/g, ' ')
          .trim(),
      );
  expect(lines('e')).toEqual([
    '01 do a 04 do d',
    '02 do b 05▸do e',
    '03 do c 06 do f',
    '1 to 6 of 10, ↑↓ for more',
  ]);
  expect(lines('g')).toEqual([
    '07▸do g 10 do j',
    '08 do h',
    '09 do i',
    '7 to 10 of 10, ↑↓ for more',
  ]);
});

it("keeps a challenge's task above the log, however long that gets", () => {
  const challenge = { id: 'x', text: 'Break it.', isWon: false };
  const state = stateWith(moment('One.'), moment('Two.'), { ...moment('Three.'), challenge });
  expect(logLines(state, 60, 2, false).map(plainText)).toEqual(['Break it.', '2   Three.']);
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
