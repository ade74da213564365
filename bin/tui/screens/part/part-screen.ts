import { finaleId } from '../../../../cluster/index.ts';
import { fillBlock, indentLines, type Line, span } from '../../../../text/index.ts';
import { findEnding, summarizeBuilt } from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { ifAllFinished } from '../../input/disabled-reasons.ts';
import type { ContinueKeyContext, MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import { clusterKey, storyKey } from '../../input/navigation-keys.ts';
import type { Effect } from '../../session/effect.ts';
import { nextItem, type ScreenContext } from '../../session/world.ts';
import { clampTop, edges, type Movement, moveTop, visibleLines } from '../../text/page.ts';
import { createSceneState } from '../scene/scene-state.ts';
import type { Screen } from '../screen.ts';
import { isEndPage, partPage, partWidth, titleFor } from './part-page.ts';
import type { PartState } from './part-state.ts';
import { words } from './wording.ts';

interface PartFacts extends MoveKeyContext, ContinueKeyContext {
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
        ...pagerKeys(scroll),
        {
          keys: ['enter', 'c'],
          description: 'Continue with the next lesson or exercise',
          footer: { rank: 1, label: 'next' },
          disabledReason: ifAllFinished,
          press: (state, { outline, progress }) => {
            const item = nextItem(outline, progress)!;
            return { state, navigation: { to: 'item', item, closes: 'front' }, ...markSeen(state) };
          },
        },
        {
          keys: ['s'],
          description: 'Save this page as Markdown for a README',
          footer: ({ end }) => ({ rank: end ? 2 : 8, label: 'save' }),
          disabledReason: ({ own }) => !own && builtWords.nothingBuilt,
          press: (state) => ({ state, effects: [{ effect: 'save-built' }] }),
        },
        {
          keys: ['w'],
          description: 'Watch a Pod travel through your components (after the last ★)',
          footer: { rank: 3, label: 'watch' },
          disabledReason: ({ end }) => !end && words.noEnd,
          press: (state, context) => ({
            state,
            navigation: { to: 'screen', screen: createSceneState(finaleId, context) },
            ...markSeen(state),
          }),
        },
        clusterKey(6),
        storyKey,
        {
          ...backKey,
          press: (state) => ({ state, navigation: { to: 'back' }, ...markSeen(state) }),
        },
        ...appKeys,
      ],
    },
  },
  mode: () => 'part',
  keyContext: (state, context) => ({
    ...edges(partPage(state, context), state.top),
    hasUnfinished: nextItem(context.outline, context.progress) !== undefined,
    end: isEndPage(state, context),
    own: summarizeBuilt(context.outline, context.progress).passed.length > 0,
  }),
  initialEffects: begin,
  reducers: { 'built-measured': (state, { figures }) => ({ ...state, figures }) },
  view: { header: drawHeader, status: drawStatus, body: drawBody },
};

/** That an end was shown is kept, so that the next start does not lead there again. */
function begin({ component }: PartState, { outline, progress }: ScreenContext): Effect[] {
  if (component !== null) return [];
  const end = findEnding(outline, progress);
  return [{ effect: 'measure-built' }, ...(end ? [{ effect: 'keep-seen-end', end } as const] : [])];
}

/** An end that was seen is no longer what comes next. */
function markSeen({ component }: PartState) {
  return component === null ? { context: { completed: null } } : {};
}

function drawStatus(state: PartState, context: ScreenContext): Line {
  if (!isEndPage(state, context)) return [];
  const { atEnd } = edges(partPage(state, context), state.top);
  return [span(atEnd ? words.save : words.below, 'accent')];
}

function scroll(state: PartState, context: ScreenContext, to: Movement) {
  return { state: { ...state, top: moveTop(to, state.top, partPage(state, context)) } };
}

function drawHeader({ component }: PartState, context: ScreenContext): readonly [Line, Line] {
  return [[span('my-cluster › ', 'muted'), span(titleFor(component, false, context), 'title')], []];
}

function drawBody(state: PartState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const page = partPage(state, context);
  const left = ' '.repeat(Math.max(1, Math.floor((columns - partWidth(context)) / 2)));
  const lines = indentLines(visibleLines(page, clampTop(state.top, page)), left);
  return fillBlock(lines, columns, bodyRows(context.size));
}
