import {
  findItem,
  highlightLines,
  highlightWords,
  type SearchResult,
} from '../../../../presenter/index.ts';
import {
  fitBlock,
  fitLine,
  foldForSearch,
  hasWideChar,
  indentLines,
  type Line,
  pickable,
  type Span,
  span,
  truncateAtWord,
  truncateLine,
  widthOf,
  wrapLine,
} from '../../../../text/index.ts';
import { joinSentences, plural, t } from '../../../../text/messages.ts';
import { kindLabel, paddedKindLabel } from '../../components/item-labels.ts';
import { listRow } from '../../components/list.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import { statusSymbol } from '../../components/symbols.ts';
import { getItemStatus, type ScreenContext } from '../../session/screen-context.ts';
import type { ScreenView } from '../screen.ts';
import { getResults } from './find-keys.ts';
import { findLayout } from './find-layout.ts';
import type { FindState } from './find-state.ts';

/** Renders the find screen: the query, the results and an excerpt of the selected one. */
export const findView: ScreenView<FindState> = { header: drawHeader, body: drawBody };

/** Renders the title and the number of results. */
function drawHeader(state: FindState, context: ScreenContext): readonly [Line, Line] {
  const count = getResults(state, context).length;
  const note = state.query ? plural('{count} result', '{count} results', count) : '';
  return [
    [span(t('Find'), 'title'), span(`  ${t('in lessons, exercises and the glossary')}`, 'muted')],
    [span(note, 'muted')],
  ];
}

function drawBody(state: FindState, context: ScreenContext): Line[] {
  const { width, results: rows, excerpt } = findLayout(context);
  const results = getResults(state, context);
  const visible = results.slice(state.top, state.top + rows);
  const lines = visible.map((result, index) =>
    pickable(
      resultLine(result, state.top + index === state.selected, context, width - 2),
      'row',
      state.top + index,
      'enter',
    ),
  );
  const selectedResult = results[state.selected];
  return [
    ...fitBlock([queryLine(state), noticeLine(results)], width, 2),
    ...fitBlock(indentLines(results.length > 0 ? lines : emptyStateLines(state), ' '), width, rows),
    ...(selectedResult
      ? excerptPanel(selectedResult, context, width, excerpt)
      : fitBlock([], width, excerpt)),
  ];
}

function queryLine({ query }: FindState): Line {
  return [span(' › ', 'accent'), span(query, 'strong'), span('▏', 'accent')];
}

/** Says so if the results aren't for exactly what was typed. */
function noticeLine(results: readonly SearchResult[]): Line {
  if (results.length === 0) return [];
  const { correctedQuery } = results[0]!;
  const notices = [
    correctedQuery ? t('Searched for “{query}” instead.', { query: correctedQuery }) : '',
    results.every(({ isPartial }) => isPartial) ? t('Nothing matches every word.') : '',
  ];
  return [span(`   ${joinSentences(notices)}`, 'muted')];
}

function emptyStateLines({ query }: FindState): Line[] {
  if (query.trim() === '') return [[span(t('Type a few words or a question to search.'), 'muted')]];
  return [
    [span(t('No results for “{query}”.', { query: query.trim() }))],
    [span(t('Try other words, or just the start of a word.'), 'muted')],
  ];
}

function sourceLabel(kind: SearchResult['doc']['kind']): string {
  return kind === 'term' ? t('glossary') : kindLabel(kind);
}

/** Renders a result's symbol and title, and as much text around the match as fits. */
function resultLine(
  { doc, words, excerpt }: SearchResult,
  selected: boolean,
  context: ScreenContext,
  width: number,
): Line {
  const titleWidth = Math.min(38, Math.floor(width * 0.36));
  const fitTitle = context.screenReader ? truncateLine : fitLine;
  const title = fitTitle(
    highlightWords([span(doc.title, ...(selected ? ['strong' as const] : []))], words),
    titleWidth,
  );
  const kind = context.screenReader ? '' : `${paddedKindLabel(doc.kind)}  `;
  const available = width - titleWidth - widthOf(kind) - 7;
  const row = [
    resultSymbol(doc, context),
    span(` ${kind}`, 'muted'),
    ...title,
    span('   '),
    ...truncateAtWord(
      highlightWords([span(startNearWord(excerpt, words[0] ?? '', available), 'muted')], words),
      available,
    ),
  ];
  return listRow(row, selected, width);
}

function resultSymbol({ kind, id }: SearchResult['doc'], context: ScreenContext): Span {
  if (kind === 'term') return span(context.screenReader ? `${sourceLabel(kind)}:` : '≡', 'term');
  const item = findItem(context.outline, { kind, id });
  if (!item || context.screenReader) return span(`${sourceLabel(kind)}:`);
  return statusSymbol(getItemStatus(item, context.progress));
}

/** Trims the start of the text if the word wouldn't be visible otherwise. */
function startNearWord(text: string, word: string, available: number): string {
  const at = foldForSearch(text).indexOf(word);
  if (at < 0 || widthOf(text.slice(0, at) + word) < available - 4) return text;
  if (hasWideChar(text)) {
    const skipped = text.slice(0, Math.max(0, at - Math.floor(available / 6)));
    // Keep a short Latin word such as "Pod" whole.
    return `…${text.slice(skipped.replace(/\b\w{1,10}$/, '').length)}`;
  }
  const searchFrom = Math.min(at - Math.floor(available / 3), text.length - available);
  const start = text.indexOf(' ', Math.max(0, searchFrom));
  return `…${text.slice(start > 0 && start < at ? start : at)}`;
}

function excerptPanel(
  { doc, words, excerpt, matchCount }: SearchResult,
  context: ScreenContext,
  width: number,
  height: number,
): Line[] {
  const source = sourceLabel(doc.kind);
  const note =
    matchCount > 1 ? t('{source}, {count} paragraphs', { source, count: matchCount }) : source;
  const innerWidth = width - panelBorder.columns;
  return panel({
    screenReader: context.screenReader,
    title: [span(doc.title, 'strong')],
    note: [span(note, 'muted')],
    lines: words.reduce(highlightLines, wrapLine([span(excerpt)], innerWidth)),
    width,
    height,
  });
}
