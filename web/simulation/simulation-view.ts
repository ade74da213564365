/// <reference lib="dom" />
import morphdom from 'morphdom';
import type { SimulationFrame } from '../../grader/index.ts';
import {
  canStep,
  countPending,
  createSimulationState,
  getCurrentMoment,
  getStop,
  markedCluster,
  type SimulationState,
} from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { FrameView } from '../picture/frame-view.ts';
import { hintMarkup } from './choices-markup.ts';
import { keepInPlace } from './keep-in-place.ts';
import {
  controlsMarkup,
  endMarkup,
  entryMarkup,
  introMarkup,
  simulationMarkup,
} from './simulation-markup.ts';
import { TargetLayer } from './target-layer.ts';

type Part =
  | 'intro'
  | 'stage'
  | 'picture'
  | 'hint'
  | 'targets'
  | 'log'
  | 'history'
  | 'now'
  | 'task'
  | 'controls';

/** How much of the window a long narration may fill, together with the picture. */
const maxStageShare = 0.72;

/** Keeps a player's HTML up to date with its state. */
export class SimulationView {
  readonly root: HTMLElement;
  readonly targets: TargetLayer;
  readonly #picture: FrameView;
  #frame: SimulationFrame | undefined;
  #guide: SimulationState['guide'];
  #stageWidth = 0;

  constructor(host: HTMLElement, signal?: AbortSignal) {
    if (!host.firstElementChild) host.innerHTML = simulationMarkup(createSimulationState('')).text;
    this.root = host.querySelector('.simulation')!;
    this.targets = new TargetLayer(this.#get('targets'), this.#get('picture'), signal);
    this.#picture = new FrameView(this.#get('picture'), () => this.targets.update());
  }

  /** While a run is starting, the previous one stays on screen. */
  render(state: SimulationState): void {
    const hasFailed = state.error !== null;
    this.root.dataset.status = hasFailed ? 'failed' : countPending(state) > 0 ? 'busy' : 'ready';
    if (state.isStarting) return;
    const phase = getStop(state)?.phase;
    const isAdvancing = this.#frame !== undefined && state.guide !== this.#guide;
    this.#guide = state.guide;
    if (phase) this.root.dataset.phase = phase;
    else delete this.root.dataset.phase;
    // A screen reader can't keep up with autoplay.
    this.#get('now').setAttribute('aria-live', state.running ? 'off' : 'polite');
    const focused = this.root.querySelector<HTMLElement>(':focus');
    this.#update('controls', controlsMarkup(state));
    const frame = getCurrentMoment(state);
    if (!hasFailed && frame && frame !== this.#frame) {
      const inUse = this.#get(this.#get('targets').contains(focused) ? 'picture' : 'controls');
      if (this.#frame) keepInPlace(inUse, () => this.#showFrame(frame, state));
      else this.#showFrame(frame, state);
    }
    this.#holdHeight(state);
    if (isAdvancing) this.root.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    if (focused && focused !== document.activeElement) this.#restoreFocus(focused);
  }

  /** Adds a note to the narration that says why a choice is unavailable. */
  explainUnavailable(why: string): void {
    const note = markup`<p class="simulation-note">${t('That choice isn’t available right now.')} ${why}</p>`;
    this.root.querySelector('.simulation-note')?.remove();
    this.#get('now').insertAdjacentHTML('beforeend', note.text);
    this.#get('now').lastElementChild!.scrollIntoView({ block: 'nearest' });
  }

  /** An element loses the focus when it's moved or removed. */
  #restoreFocus(focused: HTMLElement): void {
    const fallback =
      this.root.querySelector<HTMLElement>('.primary, [name=retry]') ?? this.#get('task');
    (focused.isConnected ? focused : fallback).focus({ preventScroll: true });
  }

  #showFrame(frame: SimulationFrame, state: SimulationState): void {
    this.#frame = frame;
    const cluster = markedCluster(frame, state.learnerParts);
    this.#update('intro', introMarkup(state));
    this.#update('hint', hintMarkup(state));
    this.targets.choices = canStep(state) && !state.guide ? frame.choices : [];
    this.#picture.show({ ...frame, ...(cluster && { cluster }) });
    this.#showHistory(state);
    this.#update('now', markup`${entryMarkup(state, state.position)}${endMarkup(state)}`);
    if (state.guide) this.#get('stage').style.minHeight = '';
    else this.#growStage();
    this.#get('log').scrollTop = this.#get('history').offsetHeight;
  }

  /** A run can be thousands of frames long, so only the entries at the end are touched. */
  #showHistory(state: SimulationState): void {
    const history = this.#get('history');
    const length = state.guide ? 0 : state.position;
    while (history.childElementCount > length) history.lastElementChild!.remove();
    for (let index = history.childElementCount; index < length; index++)
      history.insertAdjacentHTML('beforeend', entryMarkup(state, index).text);
  }

  /** Makes room for the frame. The stage never shrinks back, unless its width has changed. */
  #growStage(): void {
    const stage = this.#get('stage');
    if (stage.offsetWidth !== this.#stageWidth) stage.style.minHeight = '';
    this.#stageWidth = stage.offsetWidth;
    const overflow = this.#get('now').offsetHeight - this.#get('log').clientHeight;
    const wanted = Math.min(stage.offsetHeight + overflow, innerHeight * maxStageShare);
    stage.style.minHeight = `${Math.max(stage.offsetHeight, Math.floor(wanted))}px`;
  }

  /** During an experiment the player never shrinks, so that its buttons stay put. */
  #holdHeight({ guide }: SimulationState): void {
    const { style, offsetHeight } = this.root;
    style.minHeight = guide ? `min(${offsetHeight}px, 100svh)` : '';
  }

  #update(part: Part, content: Markup): void {
    morphdom(this.#get(part), `<div>${content.text}</div>`, {
      childrenOnly: true,
      onBeforeElUpdated: (shown, next) => {
        if (shown instanceof HTMLDetailsElement) next.toggleAttribute('open', shown.open);
        return true;
      },
    });
  }

  #get(part: Part): HTMLElement {
    return this.root.querySelector(`.simulation-${part}`)!;
  }
}
