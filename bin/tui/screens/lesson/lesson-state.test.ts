import { expect, it } from 'vitest';
import { line } from '../../../../text/line.ts';
import { createFixturePorts } from '../../fixture/ports.ts';
import { createPage, type Movement, topLineAt } from '../../text/page.ts';
import {
  createLessonState,
  getSaveEffects,
  type LessonAction,
  type LessonState,
  lessonReducer,
} from './lesson-state.ts';

const words = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const text = createPage(
  [...words, ...words].map((word) => [line(word)]),
  6,
);
const page = { ...text, bodyEnd: text.lines.length - 2 };
const opened = createLessonState('etcd/revisions', {
  position: { block: 0, line: 0 },
  answers: {},
});

function stateAfter(...actions: LessonAction[]): LessonState {
  return actions.reduce((state, action) => lessonReducer(state, action, page), opened);
}
const top = (state: LessonState) => topLineAt(state.position, page);
const move = (to: Movement): LessonAction => ({ type: 'move', to });

it('never scrolls past either end', () => {
  expect(top(stateAfter(move('up')))).toBe(0);
  expect(top(stateAfter(move('bottom'), move('down')))).toBe(page.lines.length - 6);
});

it('paging overlaps by two lines', () => {
  expect(top(stateAfter(move('page-down')))).toBe(4);
  expect(top(stateAfter(move('page-down'), move('page-up')))).toBe(0);
});

it('searches from the current position, wraps around, and goes back when canceled', () => {
  const scrollDown = [move('page-down'), move('page-down')];
  const typing = [{ type: 'start-search' }, { type: 'type-query', query: 'THREE' }] as const;
  const found = stateAfter(...scrollDown, ...typing);
  expect(found.search).toEqual({ query: 'THREE', typing: true, match: 1 });
  expect(top(stateAfter(...scrollDown, ...typing, { type: 'cancel-search' }))).toBe(8);
  const next = stateAfter(
    ...scrollDown,
    ...typing,
    { type: 'accept-search' },
    { type: 'go-to-match', by: 1 },
  );
  expect(next.search).toEqual({ query: 'THREE', typing: false, match: 0 });
});

it('discards an empty search', () => {
  expect(stateAfter({ type: 'start-search' }, { type: 'accept-search' }).search).toBeNull();
});

it('stays in place when a search has no match', () => {
  const state = stateAfter(
    move('page-down'),
    { type: 'start-search' },
    { type: 'type-query', query: 'zero' },
  );
  expect(top(state)).toBe(4);
});

function listSaves(state: LessonState, wasRead: boolean): string[] {
  const { progress, calls } = createFixturePorts();
  for (const effect of getSaveEffects(state, page, wasRead)) {
    if ('write' in effect) effect.write(progress);
  }
  return calls;
}

it('marks the lesson as read at the end of the text, but only once', () => {
  const end = stateAfter(move('bottom'), move('up'), move('up'));
  const position = expect.stringMatching(/^save position /);
  expect(listSaves(end, false)).toEqual([position, 'save read etcd/revisions']);
  expect(listSaves(end, true)).toEqual([position]);
  expect(listSaves(opened, false)).toEqual([position]);
});

it('restores the saved quiz answers', () => {
  const progress = { position: { block: 3, line: 0 }, answers: { q: { first: 0, last: 2 } } };
  expect(createLessonState('etcd/revisions', progress).quiz).toMatchObject({
    answers: { q: 2 },
    tried: { q: [0, 2] },
  });
});
