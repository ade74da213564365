import { describe, expect, it } from 'vitest';
import { createSimulationState, type SimulationState } from '../../presenter/index.ts';
import { controlsMarkup } from './simulation-markup.ts';

const first = {
  sentences: ['It begins.'],
  picture: [],
  choices: [{ id: 'crash', label: 'Crash the leader' }],
  over: null,
  failed: false,
};
const last = { ...first, over: 'A leader was elected.' };
const started = { ...createSimulationState('etcd/raft'), isStarting: false, moments: [first] };
const ended: SimulationState = {
  ...started,
  inputs: [{ do: 'step' }],
  moments: [first, last],
  position: 1,
};

function listEnabledButtons(state: SimulationState) {
  const buttons = controlsMarkup(state).text.matchAll(/name="(\w+)"[^>]* aria-disabled="false"/g);
  return Array.from(buttons, ([, name]) => name);
}

describe('controlsMarkup', () => {
  it('disables every button while a run is starting', () => {
    expect(listEnabledButtons({ ...started, isStarting: true })).toEqual([]);
  });

  it('offers only the ways forward at the first moment', () => {
    expect(listEnabledButtons(started)).toEqual(['play', 'step', 'newRun', 'choose']);
  });

  it('offers no way forward once the run has ended', () => {
    expect(listEnabledButtons(ended)).toEqual(['reset', 'back', 'newRun']);
  });

  it('offers them again after going back from the end', () => {
    expect(listEnabledButtons({ ...ended, position: 0 })).toEqual([
      'reset',
      'play',
      'step',
      'newRun',
      'choose',
    ]);
  });
});
