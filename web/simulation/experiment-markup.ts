// The controls of a guided experiment, which take the place of the player's own.
import {
  describeNextMove,
  describeProgress,
  getStop,
  judgePrediction,
  type SimulationState,
} from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';

/** Renders the current task, and the buttons that it needs. */
export function experimentMarkup(state: SimulationState): Markup {
  const { phase, task } = getStop(state)!;
  const button = (name: string, label: string, isEnabled = true, value = ''): Markup =>
    markup`<button type="button" name="${name}" value="${value}"${name === 'next' && markup` class="primary"`} aria-disabled="${String(state.isStarting || !isEnabled)}">${label}</button>`;
  const options = phase === 'predict' ? task.prediction!.options : [];
  return markup`<div class="simulation-task" tabindex="-1" aria-live="polite" aria-atomic="true">${taskMarkup(state)}</div>
<div class="simulation-predictions">${options.map((option, index) => button('predict', option, true, String(index)))}</div>
<div class="simulation-moves">${[
    button('rewind', t('simulation::Back'), getStop(state, -1) !== null),
    getStop(state, 1) ? button('freePlay', t('Free play')) : button('experiment', t('Start over')),
    phase !== 'predict' && button('next', describeNextMove(state)),
  ]}</div>`;
}

function taskMarkup(state: SimulationState): Markup {
  const { phase, task } = getStop(state)!;
  const verdict = judgePrediction(state);
  const title = markup`<b${verdict && markup` class="${verdict.isRight ? 'right' : 'wrong'}"`}>${verdict?.text ?? describeProgress(state)}</b>`;
  return markup`<p>${title} ${phase === 'result' ? task.result : task.instruction}</p>${
    phase === 'predict' && markup`<p><b>${t('Predict: ')}</b>${task.prediction!.question}</p>`
  }`;
}
