import type { SceneEvent } from '../../cluster/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import {
  advanceBeat,
  captionEvents,
  createSceneState,
  findCastEvent,
  getEndEvent,
  listStops,
  type RunnerAction,
  receiveEvent,
  ScenePlayer,
  type SceneState,
  shownEvents,
  shownPicture,
  stepScene,
} from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { joinItems, msg, t } from '../../text/messages.ts';
import { PictureView } from '../picture/picture-view.ts';
import { playScene } from '../scenes/play-scene.ts';
import { onAction, render } from './dom.ts';
import type { Workbench } from './workbench.ts';

const buttonLabels = {
  back: msg('scene::Back'),
  play: msg('Play'),
  pause: msg('Pause'),
  replay: msg('Replay'),
  step: msg('Step'),
  end: msg('End'),
};

/** A player for a scene, which is a scripted demo of the learner's code on a simulated cluster. */
export interface SceneView {
  /** Runs the scene with the current files. Without a `verdict`, they're graded first. */
  run(options: { readonly autoplay: boolean; readonly verdict?: ResultRecord }): void;
}

/** The outline of a cluster, shown until its first picture is ready. */
export const placeholderMarkup = markup`<div class="placeholder"><i></i><i></i><i></i><i></i></div>`;

/**
 * Renders a scene's player into `host`. It runs until `signal` is aborted. `onSymptom` doesn't wait
 * for playback to reach the end.
 */
export function mountScene(
  host: HTMLElement,
  id: string,
  workbench: Workbench,
  signal: AbortSignal,
  onSymptom?: (symptom: string) => void,
): SceneView {
  host.innerHTML =
    markup`<div class="scene-controls"></div><div class="stage">${placeholderMarkup}</div><div class="caption"></div><div class="scene-notes"></div>`.text;
  const [controls, stage, caption, notes] = [...host.children] as [
    HTMLElement,
    HTMLElement,
    HTMLElement,
    HTMLElement,
  ];
  const view = new PictureView(stage);
  // With reduced motion the terminal skips to the end. Here, the scene waits at its start instead.
  const initial = createSceneState(id, { reducedMotion: false });
  let state = initial;
  let verdict: ResultRecord | undefined;

  const update = (next: SceneState) => {
    const previous = findPicture(state);
    state = next;
    const picture = findPicture(state);
    stage.hidden = !picture && !!getEndEvent(state);
    if (picture && JSON.stringify(picture) !== JSON.stringify(previous)) view.show(picture);
    caption.ariaLive = state.paused ? 'polite' : 'off';
    render(controls, controlsMarkup(state));
    render(caption, captionMarkup(state));
    render(notes, listStops(state).length > 0 && notesMarkup(state));
  };
  const cluster = {
    playScene: (_: string, stop: AbortSignal) =>
      playScene(workbench.workspace.path, id, stop, verdict),
  };
  const player = new ScenePlayer({ ...workbench, cluster }, (action) => {
    update(sceneReducer(state, action));
    if (action.type === 'scene-event' && action.event.kind === 'end' && action.event.symptom)
      onSymptom?.(action.event.symptom);
  });
  const actions = {
    back: () => update(stepScene(state, -1)),
    step: () => update(stepScene(state, 1)),
    end: () => update({ ...state, index: state.events.length - 1, paused: true }),
    play() {
      update(
        getEndEvent(state)
          ? { ...state, index: listStops(state)[0]!, beats: 0, paused: false }
          : { ...state, paused: !state.paused },
      );
      player.resume();
    },
  };
  onAction(controls, actions, signal);
  signal.addEventListener('abort', () => player.stop());
  update({ ...initial, paused: true });
  return {
    run(options) {
      verdict = options.verdict;
      const paused = !options.autoplay || matchMedia('(prefers-reduced-motion: reduce)').matches;
      update({ ...initial, paused });
      // The previous run's picture would stay until this one has drawn its first.
      stage.innerHTML = placeholderMarkup.text;
      player.play(id, true);
    },
  };
}

function sceneReducer(state: SceneState, action: RunnerAction): SceneState {
  if (action.type === 'scene-beat') return advanceBeat(state);
  if (action.type !== 'scene-event') return state;
  const next = receiveEvent(state, action.event);
  // Even a paused scene moves on to its first step.
  return next.paused && listStops(state).length === 0 ? stepScene(next, 1) : next;
}

/** Returns the current picture. Until the scene has drawn one, the first one sets the stage. */
function findPicture(state: SceneState): SceneEvent['picture'] {
  const first = state.events.find(({ picture }) => picture)?.picture;
  return shownPicture(state) ?? (first && { ...first, call: undefined });
}

function controlsMarkup(state: SceneState): Markup {
  const stops = listStops(state);
  const position = stops.filter((stop) => stop <= state.index).length;
  const isComputed = state.events.at(-1)?.kind === 'end';
  // A disabled button would lose the keyboard focus.
  const button = (action: keyof typeof buttonLabels, isEnabled: boolean, label = action) =>
    markup`<button type="button" data-action="${action}" aria-disabled="${`${!isEnabled}`}">${t(buttonLabels[label])}</button>`;
  const playLabel = state.paused ? 'play' : 'pause';
  return markup`${button('back', position > 1)}${button('play', stops.length > 0, getEndEvent(state) ? 'replay' : playLabel)}${button('step', position < stops.length)}${button('end', isComputed && position < stops.length)}
<span>${isComputed && `${position}/${stops.length}`}</span>`;
}

function captionMarkup(state: SceneState): Markup {
  if (listStops(state).length === 0)
    return markup`<p class="muted">${t('Starting a simulated cluster …')}</p>`;
  return markup`${captionEvents(shownEvents(state)).map(eventMarkup)}`;
}

function notesMarkup(state: SceneState): Markup {
  const shown = shownEvents(state);
  const commands = captionEvents(shown).flatMap((event) =>
    event.kind === 'step' ? event.commands : [],
  );
  return markup`<p class="muted">${findCastEvent(shown)?.text ?? ''}</p>
${commands.length > 0 && markup`<details><summary>${t('The equivalent commands')}</summary><pre>${commands.join('\n')}</pre></details>`}`;
}

function eventMarkup(event: SceneEvent): Markup | null {
  switch (event.kind) {
    case 'picture':
      return null;
    case 'step':
      return markup`<p><b>${event.text}</b></p>`;
    case 'call': {
      const { stoodIn, asked, answered, meaning } = event;
      const label = Array.isArray(stoodIn)
        ? t('Your code, with the reference solution for {steps}', { steps: joinItems(stoodIn) })
        : stoodIn
          ? t('The reference solution')
          : t('Your code');
      return markup`<pre><small>${label}</small>\n${asked}\n<b>→ ${answered}</b></pre><p>${meaning}</p>`;
    }
    case 'end': {
      const succeeded = event.ok || event.outcome === 'right';
      return markup`<p class="${succeeded ? 'pass' : 'fail'}">${succeeded ? '✓' : '✗'} ${event.text}</p>`;
    }
    default:
      return markup`<p>${event.text}</p>`;
  }
}
