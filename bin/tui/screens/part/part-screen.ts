import { finaleId } from '../../../../cluster/index.ts';
import { fillBlock, indentLines, type Line, span } from '../../../../text/index.ts';
import { findBuilt, findEnd } from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { nothingNext } from '../../input/block-reasons.ts';
import type { GoOnFacts, MoveFacts } from '../../input/key-facts.ts';
import { textKeys } from '../../input/move-keys.ts';
import { clusterKey, storyKey } from '../../input/way-keys.ts';
import type { Effect } from '../../session/effect.ts';
import { nextItem, type World } from '../../session/world.ts';
import { clampTop, edges, type Movement, moveTop, visibleLines } from '../../text/page.ts';
import { createSceneState } from '../scene/scene-state.ts';
import type { Screen } from '../screen.ts';
import { isEndPage, partPage, partWidth, titleFor } from './part-page.ts';
import type { PartState } from './part-state.ts';
import { words } from './wording.ts';

interface PartFacts extends MoveFacts, GoOnFacts {
  /** Is this the end of a way, and has any part passed? */
  readonly end: boolean;
  readonly own: boolean;
}

/** What the learner has built: the map, how it stands, what is in it, what comes next. */
export const partScreen: Screen<PartState, PartFacts> = {
  kind: 'part',
  modes: {
    part: {
      title: "What you've built",
      keys: [
        ...textKeys(scroll),
        {
          keys: ['enter', 'c'],
          does: 'Continue with the next lesson or exercise',
          footer: { rank: 1, word: 'next' },
          blocked: nothingNext,
          press: (state, { outline, progress }) => {
            const item = nextItem(outline, progress)!;
            return { state, go: { to: 'item', item, closes: 'front' }, ...markSeen(state) };
          },
        },
        {
          keys: ['s'],
          does: 'Save this page as Markdown for a README',
          footer: ({ end }) => ({ rank: end ? 2 : 8, word: 'save' }),
          blocked: ({ own }) => !own && builtWords.nothing,
          press: (state) => ({ state, effects: [{ effect: 'save-built' }] }),
        },
        {
          keys: ['w'],
          does: 'Watch a Pod travel through your components (after the last ★)',
          footer: { rank: 3, word: 'watch' },
          blocked: ({ end }) => !end && words.noEnd,
          press: (state, world) => ({
            state,
            go: { to: 'screen', screen: createSceneState(finaleId, world) },
            ...markSeen(state),
          }),
        },
        clusterKey(6),
        storyKey,
        { ...backKey, press: (state) => ({ state, go: { to: 'back' }, ...markSeen(state) }) },
        ...appKeys,
      ],
    },
  },
  mode: () => 'part',
  facts: (state, world) => ({
    ...edges(partPage(state, world), state.top),
    next: nextItem(world.outline, world.progress) !== undefined,
    end: isEndPage(state, world),
    own: findBuilt(world.outline, world.progress).own.length > 0,
  }),
  begin,
  hear: { 'built-measured': (state, { figures }) => ({ ...state, figures }) },
  picture: { header: drawHeader, status: drawStatus, body: drawBody },
};

/** That an end was shown is kept, so that the next start does not lead there again. */
function begin({ component }: PartState, { outline, progress }: World): Effect[] {
  if (component !== null) return [];
  const end = findEnd(outline, progress);
  return [{ effect: 'measure-built' }, ...(end ? [{ effect: 'keep-seen-end', end } as const] : [])];
}

/** An end that was seen is no longer what comes next. */
function markSeen({ component }: PartState) {
  return component === null ? { world: { completed: null } } : {};
}

function drawStatus(state: PartState, world: World): Line {
  if (!isEndPage(state, world)) return [];
  const { atEnd } = edges(partPage(state, world), state.top);
  return [span(atEnd ? words.save : words.below, 'accent')];
}

function scroll(state: PartState, world: World, to: Movement) {
  return { state: { ...state, top: moveTop(to, state.top, partPage(state, world)) } };
}

function drawHeader({ component }: PartState, world: World): readonly [Line, Line] {
  return [[span('my-cluster › ', 'muted'), span(titleFor(component, false, world), 'title')], []];
}

function drawBody(state: PartState, world: World): Line[] {
  const { columns } = world.size;
  const page = partPage(state, world);
  const left = ' '.repeat(Math.max(1, Math.floor((columns - partWidth(world)) / 2)));
  const lines = indentLines(visibleLines(page, clampTop(state.top, page)), left);
  return fillBlock(lines, columns, bodyRows(world.size));
}
