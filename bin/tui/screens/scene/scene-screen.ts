import { finaleId } from '../../../../cluster/index.ts';
import { fillBlock, indentLines, type Line, line, span } from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { getAdjacentSteps, nextStepKey } from '../../input/navigation-keys.ts';
import type { Effect } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import { hasPassed, lookUpExercise, type ScreenContext } from '../../session/world.ts';
import { createPartState } from '../part/part-state.ts';
import type { Screen } from '../screen.ts';
import { scenePage, sceneWidth } from './scene-page.ts';
import {
  endOf,
  hearBeat,
  hearEvent,
  listStops,
  type SceneState,
  shownPicture,
  unplayed,
} from './scene-state.ts';
import { watchLive } from './watch-key.ts';
import { words } from './wording.ts';

interface SceneFacts {
  readonly over: boolean;
  readonly paused: boolean;
  readonly still: boolean;
  /** Is there an event to step to? */
  readonly before: boolean;
  readonly after: boolean;
  /** Does the file not pass yet? */
  readonly unfinished: boolean;
  readonly showsCommands: boolean;
}

const stepBack: KeyBinding<SceneState, SceneFacts> = {
  keys: ['left', 'h'],
  description: 'Step back',
  footer: { rank: 2, label: 'step' },
  disabledReason: ({ before }) => !before && 'This is the start of the scene.',
  press: (state) =>
    stopAt(
      state,
      listStops(state).findLast((at) => at < state.at),
    ),
};

const sceneKeys: readonly KeyBinding<SceneState, SceneFacts>[] = [
  stepBack,
  {
    keys: ['right', 'l'],
    description: 'Step forward',
    footer: { rank: 2, label: 'next' },
    disabledReason: ({ after }) => !after && 'There are no more steps to show.',
    press: (state) =>
      stopAt(
        state,
        listStops(state).find((at) => at > state.at),
      ),
  },
  {
    keys: ['G', 'end'],
    description: 'Jump to the end of the scene',
    footer: { rank: 5, label: 'end' },
    disabledReason: ({ after }) => !after && 'There are no more steps to show.',
    press: (state) => ({ state: { ...state, at: state.events.length - 1, beats: 0 } }),
  },
  {
    keys: ['space'],
    description: 'Pause or resume',
    footer: ({ paused }) => ({ rank: 1, label: paused ? 'play' : 'pause' }),
    disabledReason: ({ over, still }) =>
      (over && 'The scene is over. Press r to replay it.') ||
      (still && 'Autoplay is off. Use the arrow keys to step through the scene.'),
    press: (state) => ({
      state: { ...state, paused: !state.paused },
      effects: [{ effect: 'resume-scene' }],
    }),
  },
  {
    keys: ['c'],
    description: 'Switch between the diagram and the equivalent commands',
    footer: ({ showsCommands }) => ({ rank: 4, label: showsCommands ? 'diagram' : 'commands' }),
    press: (state) => ({ state: { ...state, showsCommands: !state.showsCommands } }),
  },
  {
    keys: ['enter', ']'],
    description: "Continue, or return to your file if it doesn't pass yet",
    footer: ({ over, unfinished }) =>
      unfinished ? null : { rank: 1, label: over ? 'done' : 'skip' },
    press: goOn,
  },
  {
    keys: ['r'],
    description: 'Replay the scene',
    footer: ({ over }) => (over ? { rank: 2, label: 'replay' } : null),
    press: (state) => ({ state: { ...state, ...unplayed }, effects: play(state) }),
  },
  {
    keys: ['K'],
    description: 'Watch your live cluster (only you and your code)',
    needsShell: true,
    footer: ({ unfinished }) => (unfinished ? null : { rank: 5, label: 'cluster' }),
    disabledReason: ({ over }) => !over && "The scene is still playing. Press K when it's over.",
    press: watchLive,
  },
  backKey,
  ...appKeys,
];

/** A short scene: the picture of a cluster, and below it what is done, what the learner's file is asked, and what it answers. */
export const sceneScreen: Screen<SceneState, SceneFacts> = {
  kind: 'scene',
  modes: { scene: { title: 'Your code in action', keys: sceneKeys } },
  mode: () => 'scene',
  keyContext: (state, context) => ({
    ...state,
    over: endOf(state) !== undefined,
    before: listStops(state).some((at) => at < state.at),
    after: listStops(state).some((at) => at > state.at),
    unfinished: isUnfinished(state, context),
  }),
  initialEffects: play,
  reducers: {
    'scene-told': (state, { event }) => hearEvent(state, event),
    'scene-beat': hearBeat,
    'scene-begun': (state) => ({ ...state, ...unplayed }),
  },
  cluster: (state) => shownPicture(state) ?? (endOf(state) ? undefined : 'coming'),
  foreground: ({ id }) => ({ playsScene: true, ...(id !== finaleId && { watchedExercise: id }) }),
  view: { header: drawHeader, status: drawStatus, body: drawBody },
};

function play({ id, still }: SceneState): Effect[] {
  return [{ effect: 'play-scene', scene: id, paced: !still }];
}

function stopAt(state: SceneState, at = state.at): Outcome<SceneState> {
  return { state: { ...state, at, beats: 0, paused: true, showsCommands: false } };
}

/** Until the scene has said where it plays, the progress tells. */
function isUnfinished({ id, events }: SceneState, { progress }: ScreenContext): boolean {
  if (events.some((event) => event.kind === 'end' && event.outcome)) return true;
  return id !== finaleId && !hasPassed(progress, id);
}

/** After an exercise's scene comes what comes after the exercise. After the last scene comes the page of what was built. */
function goOn(state: SceneState, context: ScreenContext): Outcome<SceneState> {
  if (isUnfinished(state, context)) return { state, navigation: { to: 'back' } };
  const exercise = { kind: 'exercise', id: state.id } as const;
  if (state.id === finaleId || !getAdjacentSteps(exercise, context).hasNext)
    return { state, navigation: { to: 'screen', screen: createPartState(null), closes: 'all' } };
  const { navigation, ...outcome } = nextStepKey().press(exercise, context, ']');
  return {
    ...outcome,
    state,
    navigation: navigation?.to === 'item' ? { ...navigation, closes: 'all' } : navigation,
  };
}

function drawHeader({ id }: SceneState, { outline }: ScreenContext): readonly [Line, Line] {
  const title = id === finaleId ? words.finale : (lookUpExercise(outline, id)?.title ?? id);
  return [
    [span(id === finaleId ? 'my-cluster › ' : `${words.title} › `, 'muted'), span(title, 'title')],
    [],
  ];
}

function drawStatus(state: SceneState): Line {
  const end = endOf(state);
  if (end?.outcome) return line(words.saveAgain, 'accent');
  if (end) return end.ok ? line(words.over, 'muted') : line(words.failed, 'warning');
  const stops = listStops(state);
  if (stops.length === 0) return line(words.preparing, 'accent');
  const step = stops.filter((at) => at <= state.at).length;
  if (state.paused) return line(words.paused(step, stops.length), 'accent');
  return line(state.still ? words.playingStill : words.playing, 'accent');
}

function drawBody(state: SceneState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const left = ' '.repeat(Math.floor((columns - sceneWidth(context)) / 2));
  const lines = indentLines(scenePage(state, context), left);
  return fillBlock(lines, columns, bodyRows(context.size));
}
