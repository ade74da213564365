import { finaleId } from '../../../../cluster/index.ts';
import { fillBlock } from '../../../text/fill.ts';
import { indentLines, type Line, line, span } from '../../../text/line.ts';
import { beyondEdges } from '../../components/beyond-edges.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { Key } from '../../input/key.ts';
import type { MoveFacts } from '../../input/key-facts.ts';
import { textKeys } from '../../input/move-keys.ts';
import { nextStepKey, stepsBeside } from '../../input/way-keys.ts';
import type { Effect } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import { lookUpExercise, type World } from '../../session/world.ts';
import { edges, type Movement, moveTop, visibleLines } from '../../text/page.ts';
import { createPartState } from '../part/part-state.ts';
import type { Screen } from '../screen.ts';
import { scenePage, sceneTop, sceneWidth } from './scene-page.ts';
import { endOf, type SceneState } from './scene-state.ts';
import { watchLive } from './watch-key.ts';
import { words } from './wording.ts';

interface SceneFacts extends MoveFacts {
  readonly over: boolean;
}

const sceneKeys: readonly Key<SceneState, SceneFacts>[] = [
  ...textKeys(scroll),
  {
    keys: ['enter', ']'],
    does: 'Go on; a scene that still plays is stopped',
    footer: ({ over }) => ({ rank: 1, word: over ? 'go on' : 'skip' }),
    press: goOn,
  },
  {
    keys: ['r'],
    does: 'Play the scene again',
    footer: ({ over }) => (over ? { rank: 2, word: 'again' } : null),
    press: (state) => ({ state: { ...state, events: [], top: null }, effects: play(state) }),
  },
  {
    keys: ['K'],
    does: 'Watch your running cluster: only you and your code',
    footer: { rank: 3, word: 'cluster' },
    blocked: ({ over }) => !over && 'The scene still plays. K works when it is over.',
    press: watchLive,
  },
  backKey,
  ...appKeys,
];

/** A short scene in the living cluster: what is done, what the learner's file is asked, and what it answers. */
export const sceneScreen: Screen<SceneState, SceneFacts> = {
  kind: 'scene',
  modes: { scene: { title: 'Your code at work', keys: sceneKeys } },
  mode: () => 'scene',
  facts: (state, world) => {
    const page = scenePage(state, world);
    return { ...edges(page, sceneTop(state, page)), over: endOf(state) !== undefined };
  },
  begin: play,
  hear: { 'scene-told': (state, { event }) => ({ ...state, events: [...state.events, event] }) },
  inFront: () => ({ scene: true }),
  picture: { header: drawHeader, status: drawStatus, body: drawBody },
};

function play({ id, still }: SceneState): Effect[] {
  return [{ effect: 'play-scene', scene: id, paced: !still }];
}

/** A reader who comes back to the end of a scene that plays wants to follow it again. */
function scroll(state: SceneState, world: World, to: Movement): Outcome<SceneState> {
  const page = scenePage(state, world);
  const top = moveTop(to, sceneTop(state, page), page);
  return { state: { ...state, top: edges(page, top).atEnd && !endOf(state) ? null : top } };
}

/** After an exercise's scene comes what comes after the exercise. After the last scene comes the page of what was built. */
function goOn(state: SceneState, world: World): Outcome<SceneState> {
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

function drawStatus(state: SceneState, world: World): Line {
  const end = endOf(state);
  if (!end) return line(state.still ? words.playingStill : words.playing, 'accent');
  if (!end.ok) return line(words.failed, 'warning');
  const page = scenePage(state, world);
  const { note, below } = beyondEdges(page, sceneTop(state, page), world.spoken);
  const hidden = [note, below].flatMap((part) => (part.length > 0 ? [span('  '), ...part] : []));
  return hidden.length > 0 ? [span(words.over, 'muted'), ...hidden] : line(words.commands, 'muted');
}

function drawBody(state: SceneState, world: World): Line[] {
  const { columns } = world.size;
  const page = scenePage(state, world);
  const left = ' '.repeat(Math.floor((columns - sceneWidth(world)) / 2));
  const lines = indentLines(visibleLines(page, sceneTop(state, page)), left);
  return fillBlock(lines, columns, bodyRows(world.size));
}
