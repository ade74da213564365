import {
  cutAtWord,
  cutLine,
  fillBlock,
  fillLine,
  foldForSearch,
  hasWide,
  indentLines,
  type Line,
  meaning,
  pickable,
  type Span,
  span,
  widthOf,
  wrapLine,
} from '../../../../text/index.ts';
import { countNoun } from '../../../../text/words.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import { statusSymbol } from '../../components/symbols.ts';
import { findItem, type ScreenContext, standingOf } from '../../session/world.ts';
import { markLines, markWords } from '../../text/search.ts';
import type { ScreenView } from '../screen.ts';
import type { Found } from './find-in-texts.ts';
import { resultsOf } from './find-keys.ts';
import { findLayout } from './find-layout.ts';
import type { FindState } from './find-state.ts';

/** How the search looks: the words, what was found, and the selected result at length. */
export const findPicture: ScreenView<FindState> = { header: drawHeader, body: drawBody };

/** How much was found. */
function drawHeader(state: FindState, context: ScreenContext): readonly [Line, Line] {
  const count = resultsOf(state, context).length;
  const note = state.query ? countNoun(count, 'result') : '';
  return [
    [span('Find', 'title'), span('  in lessons, exercises and the glossary', 'muted')],
    [span(note, 'muted')],
  ];
}

function drawBody(state: FindState, context: ScreenContext): Line[] {
  const { width, results: rows, excerpt } = findLayout(context);
  const results = resultsOf(state, context);
  const words = results[0]?.words ?? [];
  const seen = results.slice(state.top, state.top + rows);
  const lines = seen.map((found, index) =>
    pickable(
      resultLine(found, state.top + index === state.selected, words, context, width - 2),
      'row',
      state.top + index,
      'enter',
    ),
  );
  const chosen = results[state.selected];
  return [
    ...fillBlock([queryLine(state), []], width, 2),
    ...fillBlock(indentLines(results.length > 0 ? lines : advice(state), ' '), width, rows),
    ...(chosen
      ? excerptPanel(chosen, words, context, width, excerpt)
      : fillBlock([], width, excerpt)),
  ];
}

function queryLine({ query }: FindState): Line {
  return [span(' › ', 'accent'), span(query, 'strong'), span('▏', 'accent')];
}

function advice({ query }: FindState): Line[] {
  if (query.trim() === '')
    return [[span('Type to search. Results contain all of the words you type.', 'muted')]];
  return [
    [span(`No results for “${query.trim()}”.`)],
    [span('Try fewer words, or just the start of a word.', 'muted')],
  ];
}

const kinds = { lesson: 'lesson', exercise: 'exercise', term: 'glossary' } as const;

/** Sign, title, and as much of the text around the words as has room. */
function resultLine(
  { text, excerpt }: Found,
  selected: boolean,
  words: readonly string[],
  context: ScreenContext,
  width: number,
): Line {
  const titleWidth = Math.min(38, Math.floor(width * 0.36));
  const whole = context.spoken ? cutLine : fillLine;
  const title = whole(
    markWords([span(text.title, ...(selected ? ['strong' as const] : []))], words),
    titleWidth,
  );
  const kind = context.spoken ? '' : `${text.kind.padEnd('exercise'.length)}  `;
  const room = width - titleWidth - kind.length - 7;
  const row = [
    span(selected ? '▸ ' : '  ', 'accent'),
    signFor(text, context),
    span(` ${kind}`, 'muted'),
    ...title,
    span('   '),
    ...cutAtWord(
      markWords([span(beginNearWord(excerpt, words[0] ?? '', room), 'muted')], words),
      room,
    ),
  ];
  return selected ? meaning(fillLine(row, width), 'selected') : row;
}

function signFor({ kind, id }: Found['text'], context: ScreenContext): Span {
  if (kind === 'term') return span(context.spoken ? 'glossary:' : '≡', 'term');
  const item = findItem(context.outline, { kind, id });
  if (!item || context.spoken) return span(`${kinds[kind]}:`);
  return statusSymbol(standingOf(item, context.progress));
}

/** The text from a little before the word on, where the word would not be seen else. */
function beginNearWord(text: string, word: string, room: number): string {
  const at = foldForSearch(text).indexOf(word);
  if (at < 0 || widthOf(text.slice(0, at) + word) < room - 4) return text;
  if (hasWide(text)) return `…${text.slice(Math.max(0, at - Math.floor(room / 6)))}`;
  const early = Math.min(at - Math.floor(room / 3), text.length - room);
  const start = text.indexOf(' ', Math.max(0, early));
  return `…${text.slice(start > 0 && start < at ? start : at)}`;
}

function excerptPanel(
  { text, excerpt, places }: Found,
  words: readonly string[],
  context: ScreenContext,
  width: number,
  height: number,
): Line[] {
  const more = places > 1 ? `, ${places} paragraphs` : '';
  const inner = width - panelBorder.columns;
  return panel({
    spoken: context.spoken,
    title: [span(text.title, 'strong')],
    note: [span(`${kinds[text.kind]}${more}`, 'muted')],
    lines: words.reduce(markLines, wrapLine([span(excerpt)], inner)),
    width,
    height,
  });
}
