import { finaleId } from '../../../../cluster/index.ts';
import { fillBlock, indentLines, type Line, line, span } from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { Key } from '../../input/key.ts';
import { nextStepKey, stepsBeside } from '../../input/way-keys.ts';
import type { Effect } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import { hasPassed, lookUpExercise, type World } from '../../session/world.ts';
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

const stepBack: Key<SceneState, SceneFacts> = {
  keys: ['left', 'h'],
  does: 'Step back',
  footer: { rank: 2, word: 'step' },
  blocked: ({ before }) => !before && 'This is the start of the scene.',
  press: (state) =>
    stopAt(
      state,
      listStops(state).findLast((at) => at < state.at),
    ),
};

const sceneKeys: readonly Key<SceneState, SceneFacts>[] = [
  stepBack,
  {
    keys: ['right', 'l'],
    does: 'Step forward',
    footer: { rank: 2, word: 'next' },
    blocked: ({ after }) => !after && 'There are no more steps to show.',
    press: (state) =>
      stopAt(
        state,
        listStops(state).find((at) => at > state.at),
      ),
  },
  {
    keys: ['G', 'end'],
    does: 'Jump to the end of the scene',
    footer: { rank: 5, word: 'end' },
    blocked: ({ after }) => !after && 'There are no more steps to show.',
    press: (state) => ({ state: { ...state, at: state.events.length - 1, beats: 0 } }),
  },
  {
    keys: ['space'],
    does: 'Pause or resume',
    footer: ({ paused }) => ({ rank: 1, word: paused ? 'play' : 'pause' }),
    blocked: ({ over, still }) =>
      (over && 'The scene is over. Press r to replay it.') ||
      (still && 'Autoplay is off. Use the arrow keys to step through the scene.'),
    press: (state) => ({
      state: { ...state, paused: !state.paused },
      effects: [{ effect: 'resume-scene' }],
    }),
  },
  {
    keys: ['c'],
    does: 'Switch between the diagram and the equivalent commands',
    footer: ({ showsCommands }) => ({ rank: 4, word: showsCommands ? 'diagram' : 'commands' }),
    press: (state) => ({ state: { ...state, showsCommands: !state.showsCommands } }),
  },
  {
    keys: ['enter', ']'],
    does: "Continue, or return to your file if it doesn't pass yet",
    footer: ({ over, unfinished }) =>
      unfinished ? null : { rank: 1, word: over ? 'done' : 'skip' },
    press: goOn,
  },
  {
    keys: ['r'],
    does: 'Replay the scene',
    footer: ({ over }) => (over ? { rank: 2, word: 'replay' } : null),
    press: (state) => ({ state: { ...state, ...unplayed }, effects: play(state) }),
  },
  {
    keys: ['K'],
    does: 'Watch your live cluster (only you and your code)',
    needsShell: true,
    footer: ({ unfinished }) => (unfinished ? null : { rank: 5, word: 'cluster' }),
    blocked: ({ over }) => !over && "The scene is still playing. Press K when it's over.",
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
  facts: (state, world) => ({
    ...state,
    over: endOf(state) !== undefined,
    before: listStops(state).some((at) => at < state.at),
    after: listStops(state).some((at) => at > state.at),
    unfinished: isUnfinished(state, world),
  }),
  begin: play,
  hear: {
    'scene-told': (state, { event }) => hearEvent(state, event),
    'scene-beat': hearBeat,
    'scene-begun': (state) => ({ ...state, ...unplayed }),
  },
  cluster: (state) => shownPicture(state) ?? (endOf(state) ? undefined : 'coming'),
  inFront: ({ id }) => ({ scene: true, ...(id !== finaleId && { watched: id }) }),
  picture: { header: drawHeader, status: drawStatus, body: drawBody },
};

function play({ id, still }: SceneState): Effect[] {
  return [{ effect: 'play-scene', scene: id, paced: !still }];
}

function stopAt(state: SceneState, at = state.at): Outcome<SceneState> {
  return { state: { ...state, at, beats: 0, paused: true, showsCommands: false } };
}

/** Until the scene has said where it plays, the progress tells. */
function isUnfinished({ id, events }: SceneState, { progress }: World): boolean {
  if (events.some((event) => event.kind === 'end' && event.outcome)) return true;
  return id !== finaleId && !hasPassed(progress, id);
}

/** After an exercise's scene comes what comes after the exercise. After the last scene comes the page of what was built. */
function goOn(state: SceneState, world: World): Outcome<SceneState> {
  if (isUnfinished(state, world)) return { state, go: { to: 'back' } };
  const exercise = { kind: 'exercise', id: state.id } as const;
  if (state.id === finaleId || !stepsBeside(exercise, world).after)
    return { state, go: { to: 'screen', screen: createPartState(null), closes: 'all' } };
  const { go, ...outcome } = nextStepKey().press(exercise, world, ']');
  return { ...outcome, state, go: go?.to === 'item' ? { ...go, closes: 'all' } : go };
}

function drawHeader({ id }: SceneState, { outline }: World): readonly [Line, Line] {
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

function drawBody(state: SceneState, world: World): Line[] {
  const { columns } = world.size;
  const left = ' '.repeat(Math.floor((columns - sceneWidth(world)) / 2));
  const lines = indentLines(scenePage(state, world), left);
  return fillBlock(lines, columns, bodyRows(world.size));
}
