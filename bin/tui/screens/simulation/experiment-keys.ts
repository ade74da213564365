import {
  continueExperiment,
  getStop,
  predict,
  rewindExperiment,
  type SimulationState,
  startExperiment,
  startFreePlay,
} from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import {
  ifNotReady,
  type SimulationKey,
  type SimulationKeyContext,
} from './simulation-key-context.ts';
import { goBack, ifAtStart } from './simulation-keys.ts';

/** The bindings during an experiment. Space stops at a result, so holding it can't skip one. */
export const experimentKeys: readonly SimulationKey[] = [
  {
    keys: ['1', '2', '3'],
    description: msg('Make a prediction'),
    footer: ({ optionCount }) => ({
      rank: 1,
      label: msg('key::predict'),
      range: `1-${optionCount}`,
    }),
    disabledReason: (keyContext) =>
      ifNotReady(keyContext) ||
      (keyContext.phase !== 'predict' && t("There's no question right now.")),
    press: (state, _, digit) => predictByDigit(state, digit),
  },
  {
    keys: ['space', 'right', 'l'],
    description: msg("Do the task's next step"),
    footer: { rank: 1, label: msg('key::continue') },
    disabledReason: (keyContext) =>
      ifWaiting(keyContext) || (keyContext.phase === 'result' && t('Press Enter to continue.')),
    press: continueExperiment,
  },
  {
    keys: ['enter'],
    description: msg('Continue, also after a result'),
    footer: ({ phase }) => (phase === 'result' ? { rank: 1, label: msg('key::continue') } : null),
    disabledReason: ifWaiting,
    press: continueExperiment,
  },
  {
    keys: ['left', 'h'],
    description: msg('Step back'),
    footer: { rank: 3, label: msg('rewind::back') },
    disabledReason: ifAtStart,
    press: rewindExperiment,
  },
  {
    keys: ['e'],
    description: msg("Restart the lesson's experiment"),
    footer: ({ canRewind }) => (canRewind ? { rank: 4, label: msg('experiment::restart') } : null),
    press: startExperiment,
  },
  {
    keys: ['f'],
    description: msg('Leave the experiment and play freely'),
    footer: { rank: 2, label: msg('key::free play') },
    press: startFreePlay,
  },
  { ...backKey, press: goBack },
  ...appKeys,
];

function ifWaiting(keyContext: SimulationKeyContext): DisabledReason {
  return (
    ifNotReady(keyContext) ||
    (keyContext.phase === 'predict' && t("Make a prediction first: press an answer's number."))
  );
}

function predictByDigit(state: SimulationState, digit: string): Outcome<SimulationState> {
  const count = getStop(state)!.task.prediction!.options.length;
  return Number(digit) > count
    ? { state, message: t('Choose a number from 1 to {count}.', { count }) }
    : predict(state, Number(digit) - 1);
}
