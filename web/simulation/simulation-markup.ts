// The player's HTML. It needs no DOM, so the build can render a lesson's first frame with it.
import {
  canChoose,
  canStep,
  findLastChoice,
  getChosenLabel,
  getCurrentMoment,
  getEndReason,
  getStop,
  isAtEnd,
  type SimulationState,
} from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { joinSentences, msg, t } from '../../text/messages.ts';
import { frameMarkup } from '../picture/frame-markup.ts';
import { choiceListMarkup, hintMarkup } from './choices-markup.ts';
import { experimentMarkup } from './experiment-markup.ts';

const buttonLabels = {
  reset: msg('Reset'),
  startOver: msg('Start over'),
  back: msg('simulation::Back'),
  play: msg('Play'),
  pause: msg('Pause'),
  step: msg('Step'),
  loading: msg('Loading…'),
};

/** The path of each main button's icon, on a 16 by 16 grid. */
const icons = {
  reset: 'M3 2.5v3.5h3.5M3.3 6a5.1 5.1 0 1 1-.1 3.7',
  back: 'M10 3 5 8l5 5',
  play: 'M4.5 3v10l8-5z',
  pause: 'M5 3v10M11 3v10',
  step: 'm6 3 5 5-5 5',
} as const;

/** The name of each `pace`. */
const speeds = [msg('Slow'), msg('Normal'), msg('Fast'), msg('Fastest')];

/** Renders the whole player. `SimulationView` then updates its parts. */
export function simulationMarkup(state: SimulationState): Markup {
  const frame = getCurrentMoment(state);
  const stop = getStop(state);
  return markup`<div class="simulation" role="group" aria-label="${t('Simulation')}"${stop && markup` data-phase="${stop.phase}"`}>
<div class="simulation-intro">${introMarkup(state)}</div>
<div class="simulation-stage">
<div class="simulation-picture">${frame && frameMarkup(frame)}</div>
<div class="simulation-hint">${hintMarkup(state)}</div>
<div class="simulation-targets"></div>
<div class="simulation-log" role="group" tabindex="0" aria-label="${t('What happened')}"><div class="simulation-history"></div><div class="simulation-now" aria-live="polite" aria-atomic="true">${entryMarkup(state, state.position)}</div></div>
</div>
<div class="simulation-controls">${controlsMarkup(state)}</div>
</div>`;
}

export function introMarkup({ info, guide, experiment }: SimulationState): Markup {
  // An experiment has its own instructions.
  if (!info || guide) return markup``;
  const restart =
    experiment !== undefined &&
    markup`<button type="button" name="experiment">${t('Restart the experiment')}</button>`;
  return markup`<strong>${t(info.title)}</strong><p>${t(info.intro)}</p>${restart}`;
}

/** Renders the narration of the frame at `index`, with the choice that led to it. */
export function entryMarkup(state: SimulationState, index: number): Markup {
  const { sentences = [], chapter, part = '' } = state.moments[index] ?? {};
  const chosen = getChosenLabel(state, index);
  const startsChapter = chapter !== undefined && chapter !== state.moments[index - 1]?.chapter;
  return markup`<div class="simulation-entry"><span>${index > 0 && index}</span> <div>${[
    startsChapter && markup`<b>${chapter}</b>`,
    chosen !== null && markup`<b>${t('You:')} ${chosen}</b>`,
    state.learnerParts.includes(part) &&
      markup`<b class="simulation-yours">${t('Your code: {part}', { part })}</b>`,
    markup`<p>${joinSentences(sentences)}</p>`,
  ]}</div></div>`;
}

/** Says that the run is over, once its last frame is showing. */
export function endMarkup(state: SimulationState): Markup | false {
  const reason = isAtEnd(state) ? getEndReason(state) : null;
  if (reason === null) return false;
  const { sentences, challenge } = getCurrentMoment(state)!;
  const isNarrated = sentences.includes(reason);
  const advice = challenge
    ? t('You can go back or start over.')
    : t('You can go back, or reset to start over.');
  return markup`<p class="simulation-note">${!isNarrated && `${reason} `}${advice}</p>`;
}

/** Buttons use `aria-disabled`, since a `disabled` one would lose the focus and ignore taps. */
export function controlsMarkup(state: SimulationState): Markup {
  if (state.error !== null)
    return markup`<section class="simulation-error"><p role="alert">${state.error}</p><button type="button" name="retry">${t('Try again')}</button></section>`;
  if (state.guide) return experimentMarkup(state);
  const canAdvance = !state.isStarting && canStep(state);
  const button = (
    name: keyof typeof icons,
    isEnabled: boolean,
    label: keyof typeof buttonLabels = name,
  ): Markup =>
    markup`<button type="button" name="${name}"${name === 'step' && markup` class="primary"`} aria-disabled="${String(!isEnabled)}"><svg viewBox="0 0 16 16" aria-hidden="true"><path d="${icons[name]}"/></svg>${t(buttonLabels[label])}</button>`;
  const { choices = [], challenge } = getCurrentMoment(state) ?? {};
  const hasChoices = state.moments.some((frame) => frame.choices.length > 0);
  // The challenge scrolls on a phone, so the keyboard has to reach it.
  return markup`<div class="simulation-challenge${challenge?.isWon ? ' won' : ''}"${challenge !== undefined && markup` tabindex="0"`} aria-live="polite">${challenge?.text ?? ''}</div>
<div class="simulation-buttons">${[
    button('reset', state.inputs.length > 0 || state.seed > 1, challenge ? 'startOver' : 'reset'),
    button('back', state.position > 0),
    button(state.running ? 'pause' : 'play', canAdvance),
    button('step', canAdvance, state.isStarting ? 'loading' : 'step'),
  ]}</div>
<div class="simulation-options">${[
    hasChoices && markup`<b>${t('Choices ({count})', { count: choices.length })}</b>`,
    hasChoices &&
      markup`<button type="button" name="undo" aria-disabled="${String(findLastChoice(state) < 0)}">${t('simulation::Undo')}</button>`,
    speedMarkup(state),
    // A challenge is the same in every run, and a new one would leave it.
    hasChoices &&
      !challenge &&
      markup`<button type="button" name="newRun" title="${t('Start over with different random events')}" aria-disabled="${String(state.isStarting)}">${t('New run')}</button>`,
  ]}</div>
${choiceListMarkup(state, !state.isStarting && canChoose(state))}`;
}

function speedMarkup({ pace }: SimulationState): Markup {
  const options = speeds.map(
    (speed, index) => markup`<option${index === pace && ' selected'}>${t(speed)}</option>`,
  );
  return markup`<label>${t('Speed')} <select autocomplete="off">${options}</select></label>`;
}
