/// <reference lib="dom" />
import {
  applyChoice,
  changePace,
  pauseRun,
  resetRun,
  type SimulationOutcome,
  type SimulationPlayer,
  type SimulationState,
  selectChoiceById,
  selectedChoice,
  startRun,
  stepBack,
  stepForward,
  toggleRunning,
} from '../../presenter/index.ts';
import { Playback } from './playback.ts';
import { SimulationView } from './simulation-view.ts';

interface MountOptions {
  /** Called again to retry, and for every run that uses the learner's code, to pick up edits. */
  readonly open: () => Promise<SimulationPlayer>;
  /** The exercises for which the player runs the learner's file. */
  readonly learnerParts?: readonly string[];
  /** Stops the simulation and closes its player. */
  readonly signal?: AbortSignal;
}

/** What each button does, by its `name`. */
const commands: Record<string, (state: SimulationState, value: string) => SimulationOutcome> = {
  step: (state) => stepForward(pauseRun(state).state),
  back: stepBack,
  play: toggleRunning,
  pause: toggleRunning,
  reset: resetRun,
  newRun: (state) => startRun(state, state.seed + 1, state.learnerParts),
  retry: (state) => startRun(state, state.seed, state.learnerParts),
  choose: (state, id) => {
    const selected = selectChoiceById(state, id);
    return selectedChoice(selected)?.id === id ? applyChoice(selected) : { state };
  },
};

/** Plays a simulation in `host`, which is either empty or holds its prerendered first frame. */
export function mountSimulation(
  host: HTMLElement,
  { open, learnerParts = [], signal }: MountOptions,
): void {
  if (signal?.aborted) return;
  const view = new SimulationView(host, signal);
  const playback = new Playback(open, (state) => view.render(state));
  connectControls(view, playback, signal);
  pauseOffScreen(view.root, playback, signal);
  signal?.addEventListener('abort', () => playback.close());
  playback.run((state) => startRun(state, state.seed, learnerParts));
}

function connectControls(view: SimulationView, playback: Playback, signal?: AbortSignal): void {
  const onClick = ({ target }: Event): void => {
    const button = (target as Element).closest<HTMLButtonElement>('button[name], [popovertarget]');
    if (!button) return;
    const { name, value, title } = button;
    // A menu's choices must not change while the reader is picking one.
    if (button.matches('[popovertarget]')) playback.run(pauseRun);
    else if (button.matches(':not([aria-disabled=true])')) {
      view.targets.closeMenu();
      playback.run((state) => commands[name]!(state, value));
    } else if (name === 'choose' && title) {
      playback.run(pauseRun);
      view.explainUnavailable(title);
    }
  };
  const onSpeedChange = ({ target }: Event): void => {
    const { selectedIndex } = target as HTMLSelectElement;
    playback.run((state) => changePace(state, selectedIndex - state.pace));
  };
  view.root.addEventListener('click', onClick, { signal });
  view.root.addEventListener('change', onSpeedChange, { signal });
}

function pauseOffScreen(element: Element, playback: Playback, signal?: AbortSignal): void {
  const pauseIf = (isHidden: boolean): void => {
    if (isHidden && playback.isPlaying) playback.run(pauseRun);
  };
  const observer = new IntersectionObserver((entries) => pauseIf(!entries.at(-1)!.isIntersecting));
  observer.observe(element);
  signal?.addEventListener('abort', () => observer.disconnect());
  document.addEventListener('visibilitychange', () => pauseIf(document.hidden), { signal });
}
