import {
  applyChoice,
  getCurrentMoment,
  moveChoiceSelection,
  selectChoiceById,
  selectedChoice,
} from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { DisabledReason } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { formatChoiceNumber } from './choice-lines.ts';
import {
  areChoicesVisible,
  ifNotReady,
  type SimulationKey,
  type SimulationKeyContext,
} from './simulation-key-context.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';

/**
 * The bindings that pick one of a moment's choices, such as deleting a Pod. A choice's `why` is the
 * reason that it's unavailable.
 */
export const choiceKeys: readonly SimulationKey[] = [
  {
    keys: [...'1234567890'],
    description: msg('Apply the choice with this number'),
    footer: ({ choicesVisible, choiceCount }) =>
      choicesVisible && choiceCount > 1
        ? {
            rank: 2,
            label: msg('key::choose'),
            range: `${formatChoiceNumber(0, choiceCount)}-${choiceCount}`,
          }
        : null,
    disabledReason: ifNoChoices,
    press: (state, _, digit) => typeDigit(state, digit),
  },
  {
    keys: ['down', 'j'],
    description: msg('Next choice'),
    disabledReason: ifNoChoices,
    press: (state, context) => select(state, context, 1),
  },
  {
    keys: ['up', 'k'],
    description: msg('Previous choice'),
    disabledReason: ifNoChoices,
    press: (state, context) => select(state, context, -1),
  },
  {
    keys: ['enter'],
    description: msg('Show the choices, or apply the selected one'),
    footer: ({ choicesVisible }) =>
      choicesVisible
        ? { rank: 3, label: msg('simulation::apply') }
        : { rank: 1, label: msg('key::choices') },
    disabledReason: ifNoChoices,
    press: (state, context) =>
      areChoicesVisible(state, context) ? confirmChoice(state) : { state: showChoices(state) },
  },
];

function ifNoChoices(keyContext: SimulationKeyContext): DisabledReason {
  return (
    ifNotReady(keyContext) || (keyContext.choiceCount === 0 && t('There are no choices right now.'))
  );
}

/** All numbers in a list have the same length, so the last digit can apply the choice. */
function typeDigit(state: SimulationScreenState, digit: string): Outcome<SimulationScreenState> {
  const { choices } = getCurrentMoment(state)!;
  const typed = `${state.typed ?? ''}${digit}`;
  const numbers = choices.map((_, index) => formatChoiceNumber(index, choices.length));
  const choice = choices[numbers.findIndex((number) => number.startsWith(typed))];
  if (!choice) {
    const values = { first: numbers[0]!, last: choices.length };
    return {
      state: showChoices(state),
      message: t('Type a number from {first} to {last}.', values),
    };
  }
  const selected = showChoices(selectChoiceById(state, choice.id));
  return numbers.includes(typed) ? confirmChoice(selected) : { state: { ...selected, typed } };
}

function select(
  state: SimulationScreenState,
  context: ScreenContext,
  by: 1 | -1,
): Outcome<SimulationScreenState> {
  return {
    state: showChoices(areChoicesVisible(state, context) ? moveChoiceSelection(state, by) : state),
  };
}

/** Applies the selected choice. If it's unavailable, the list stays open. */
function confirmChoice(state: SimulationScreenState): Outcome<SimulationScreenState> {
  return applyChoice(selectedChoice(state)?.why ? showChoices(state) : hideChoices(state));
}

function showChoices(state: SimulationScreenState): SimulationScreenState {
  return { ...state, choosing: true, typed: '' };
}

/** The choices cover the log, so they close whenever there is something new to read. */
export function hideChoices(state: SimulationScreenState): SimulationScreenState {
  return { ...state, choosing: false, typed: '' };
}
