import { estimateMinutes, translateStepTitle } from '../../../../grader/index.ts';
import {
  assignmentMessages as assignmentWords,
  describeOpenStep,
  exerciseProgress,
  findAssignmentOf,
  formatEarnedPoints,
  formatStepTitle,
  hasPassed,
  isPassing,
  moveOn,
  scoreRecord,
} from '../../../../learner/index.ts';
import {
  adviseAfterHints,
  findItem,
  getGroupHints,
  highlightLines,
  lookUpExercise,
  verdictSymbol,
} from '../../../../presenter/index.ts';
import {
  clickable,
  fitBlock,
  fitLine,
  indentLines,
  inPane,
  type Line,
  padToWidth,
  pickable,
  type Span,
  span,
  widthOf,
  withStyle,
  wrapLine,
} from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { difficultyLabel } from '../../components/item-labels.ts';
import { newPaneRows } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import { scrollIndicators } from '../../components/scroll-indicators.ts';
import { searchLine } from '../../components/search-line.ts';
import type { ExerciseItem, ResultRecord } from '../../ports.ts';
import { componentOf, type ScreenContext } from '../../session/screen-context.ts';
import { clampTop, topLineAt, visibleLines } from '../../text/page.ts';
import { findMatchingLines } from '../../text/search.ts';
import { checkpointNotice } from '../checkpoint/checkpoint-navigation.ts';
import { handInNotice } from '../home/assignment-lines.ts';
import type { ScreenView } from '../screen.ts';
import { completionNotice } from '../summary/completion.ts';
import { exerciseLayout, panelInnerWidth } from './exercise-layout.ts';
import { briefPage, overlayPage, verdictPage } from './exercise-pages.ts';
import { type ExerciseState, getSelectedVersion, type Overlay } from './exercise-state.ts';
import { toFileUrl } from './file-url.ts';
import { countFailuresBelow, type FoldPage } from './verdict/fold-page.ts';
import { versionListPanel } from './version-list.ts';
import { warmUpLines } from './warm-up-lines.ts';
import { messages } from './wording.ts';

/**
 * Renders the exercise screen: the brief (the task) and the verdict (the test results), side by
 * side if they fit, and any overlay on top. The verdict is a list of expandable entries called
 * folds.
 */
export const exerciseView: ScreenView<ExerciseState> = {
  header: drawHeader,
  status: (state, context) =>
    resetStatus(state) ?? milestoneStatus(state, context) ?? drawStatus(state, context),
  body: drawBody,
};

/** Renders the exercise's title and a link to its file. */
function drawHeader(state: ExerciseState, context: ScreenContext): readonly [Line, Line] {
  const component = componentOf(context.outline, { kind: 'exercise', id: state.id });
  const exercise = lookUpExercise(context.outline, state.id);
  const title = [
    span(`${component?.title ?? ''} › `, 'muted'),
    span(exercise?.title ?? state.id, 'title'),
    span(exercise ? `  ${describeEffort(exercise)}` : '', 'muted'),
  ];
  return [title, exercise ? [fileSpan(exercise.file, context)] : []];
}

function describeEffort({ difficulty, minutes }: ExerciseItem['exercise']): string {
  return t('{difficulty}, {minutes} minutes', {
    difficulty: difficultyLabel(difficulty),
    minutes,
  });
}

function fileSpan(file: string, context: ScreenContext): Span {
  return { text: file, as: ['link'], href: toFileUrl(context.pathOf(file)) };
}

/** Renders a reset's question, or says that its review is still running. */
function resetStatus({ reset, overlay }: ExerciseState): Line | null {
  if (reset?.isAccepted) return [span(t(messages.reviewing), 'accent')];
  if (reset) return [span(t(messages.confirmReset), 'warning')];
  return overlay?.kind === 'warnings' ? [span(t(messages.confirmWarnings), 'warning')] : null;
}

/** Announces a checkpoint or a summary, which must not hide that the assignment is ready. */
function milestoneStatus(state: ExerciseState, context: ScreenContext): Line | null {
  if (!isPassing(context.progress, state.id)) return null;
  const notice = checkpointNotice(state, context) ?? completionNotice(context);
  return notice && (handInNotice(state, context) ?? notice);
}

/**
 * Renders the most urgent status: an internal error, an unseen verdict, the search, or what to do
 * next.
 */
function drawStatus(state: ExerciseState, context: ScreenContext): Line {
  if (state.error) return [span(state.error, 'warning')];
  if (state.syntaxError)
    return [span(messages.doesNotParse(state.syntaxError.at?.line ?? 1), 'warning')];
  if (state.hasUnseenVerdict && state.record)
    return unseenVerdictLine(state, state.record, context);
  if (getSelectedVersion(state)) return [span(t(messages.savedFirst), 'muted')];
  const { search } = state.reading;
  if (search && (search.typing || state.record?.status !== 'passed'))
    return searchLine(
      search,
      findMatchingLines(briefPage(state, context).lines, search.query).length,
    );
  if (state.record?.status === 'passed') {
    const handIn = handInNotice(state, context);
    if (handIn) return handIn;
    const next = moveOn(context.outline, context.progress, state).to;
    return next
      ? clickable([span(messages.next(formatStepTitle(next)), 'muted')], { key: ']' })
      : [];
  }
  if (state.overlay) return stuckStatus(state, context);
  return openStepStatus(state, context) ?? editInstructions(state, context);
}

/** Names the step to continue with, while the brief covers the verdict that would name it. */
function openStepStatus(state: ExerciseState, context: ScreenContext): Line | null {
  if (state.pane !== 'brief' || exerciseLayout(context).sideBySide) return null;
  const item = findItem(context.outline, state);
  const step = item && describeOpenStep(item, context.progress);
  return step ? [span(messages.nextStep(step), 'accent')] : null;
}

/** Says what to do after the last hint, which may be too long to leave room for the advice. */
function stuckStatus({ id, text, overlay }: ExerciseState, context: ScreenContext): Line {
  const advice = overlay?.kind === 'hints' && adviseAfterHints(id, text, overlay, context);
  if (!advice) return [];
  const status = advice.offersSolution
    ? t("It's fine to press s for the solution, or ] to move on.")
    : t("If you're stuck, ask your teacher.");
  return [span(status, 'accent')];
}

/** A shorter tmux pane can't show a whole function, so `E` isn't suggested. */
const minEditorRows = 16;

/**
 * Explains how to edit the file and that saving runs the tests, using the longest wording that
 * fits.
 */
function editInstructions({ id, record }: ExerciseState, context: ScreenContext): Line {
  const exercise = lookUpExercise(context.outline, id);
  if (!exercise) return [];
  const editor = context.editor();
  const offersPane = context.hasPanes && newPaneRows(context.size) >= minEditorRows;
  const texts = [
    ...(record && editor && offersPane ? [messages.howToEditInPane(editor)] : []),
    ...messages.howToEdit(exercise.file, editor),
  ];
  const fitting = texts.find((text) => widthOf(text) <= context.size.columns - 2);
  return [span(fitting ?? texts.at(-1)!, 'muted')];
}

/** Announces a verdict that arrived while an overlay or the brief covered it. */
function unseenVerdictLine(
  { overlay }: ExerciseState,
  record: ResultRecord,
  { outline }: ScreenContext,
): Line {
  const [symbol, style] = verdictSymbol(record);
  return [
    span(`${symbol} `, style),
    span(
      messages.gradedInBackground(
        formatEarnedPoints(scoreRecord(outline, record)),
        overlay ? 'Esc' : 'Tab',
      ),
    ),
  ];
}

function drawBody(state: ExerciseState, context: ScreenContext): Line[] {
  const layout = exerciseLayout(context);
  const overlay = state.overlay ? overlayPanel(state, state.overlay, context) : [];
  if (state.overlay?.kind === 'versions' && state.overlay.versions.length > 0)
    return [
      ...inPane(versionListPanel(state.overlay, context), 'list'),
      ...inPane(overlay, 'diff'),
    ];
  if (overlay.length >= layout.height || (state.overlay && context.screenReader)) return overlay;
  const brief = () => inPane(briefPanel(state, context), 'brief');
  const verdict = () => inPane(verdictPanel(state, context), 'verdict');
  const panels = layout.sideBySide
    ? joinHorizontally(brief(), fitBlock([], 1, layout.height), verdict())
    : state.pane === 'brief'
      ? brief()
      : verdict();
  return [...panels.slice(0, layout.height - overlay.length), ...overlay];
}

function briefPanel(state: ExerciseState, context: ScreenContext): Line[] {
  const brief = briefPage(state, context);
  const layout = exerciseLayout(context);
  const top = topLineAt(state.reading.position, brief);
  const query = state.reading.search?.query ?? '';
  return panel({
    screenReader: context.screenReader,
    title: tabs(state, 'brief', context),
    ...scrollIndicators(brief, top, context.screenReader),
    lines: highlightLines(visibleLines(brief, top), query),
    width: layout.brief,
    height: layout.height,
    focused: state.pane === 'brief',
  });
}

function verdictPanel(state: ExerciseState, context: ScreenContext): Line[] {
  const verdict = verdictPage(state, context);
  const layout = exerciseLayout(context);
  return panel({
    screenReader: context.screenReader,
    title: tabs(state, 'verdict', context),
    ...verdictBorderLabels(state, verdict, context),
    lines: state.record
      ? [
          ...foldLines(state, verdict, panelInnerWidth(layout.verdict), context),
          ...footerLines(verdict, context),
        ]
      : ungradedLines(state, context, panelInnerWidth(layout.verdict)),
    width: layout.verdict,
    height: layout.height,
    focused: state.pane === 'verdict',
  });
}

type Pane = ExerciseState['pane'];

const paneTitles: Readonly<Record<Pane, string>> = {
  brief: msg('tab::Brief'),
  verdict: msg('tab::Verdict'),
};

/** Renders a panel's title. If only one panel fits, the title has a tab for each. */
function tabs(state: ExerciseState, pane: Pane, context: ScreenContext): Line {
  if (exerciseLayout(context).sideBySide)
    return [
      span(t(paneTitles[pane]), 'strong'),
      ...(pane === 'verdict' ? scoreBadge(state, pane, context) : []),
    ];
  const tab = (name: Pane): Line => {
    const title = t(paneTitles[name]);
    const label = name === pane ? span(`[${title}]`, 'strong') : span(` ${title} `, 'muted');
    return pickable([label], 'tab', name);
  };
  const grading = pane === 'brief' && state.grading === 'slow';
  return [
    ...tab('brief'),
    span(' '),
    ...tab('verdict'),
    ...(grading ? [span(` ${t('grading …')}`, 'accent')] : scoreBadge(state, pane, context)),
  ];
}

/**
 * Renders the score, which appears nowhere else. Above the brief, it also shows how many steps
 * pass.
 */
function scoreBadge(
  { record, steps }: ExerciseState,
  above: Pane,
  { outline }: ScreenContext,
): Line {
  if (!record) return [];
  const [symbol, style] = verdictSymbol(record, steps);
  if (record.tests.length === 0) return [span(` ${symbol} ${t('no tests ran')}`, style)];
  const { earned, worth } = scoreRecord(outline, record);
  if (above === 'verdict')
    return [span(` ${symbol} ${t('{earned} of {worth} points', { earned, worth })}`, style)];
  const points = span(` ${symbol} ${t('points::{earned} of {worth}', { earned, worth })}`, style);
  const passingSteps = steps.filter(({ state }) => state === 'works').length;
  if (passingSteps === 0 || passingSteps === steps.length) return [points];
  return [points, span(messages.stepsPass(passingSteps, steps.length), 'pass')];
}

function ungradedLines(state: ExerciseState, context: ScreenContext, width: number): Line[] {
  const exercise = lookUpExercise(context.outline, state.id);
  const instructions = messages.howToStart(exercise?.file ?? t('your file'), context.editor());
  const advice = t('To get your passing code back, press v and choose a version.');
  const assignment = findAssignmentOf(context.outline, state.id);
  const preview = state.preview ? warmUpLines(state.preview, width) : [];
  return [
    ...preview,
    ...(preview.length > 0 ? [] : [[span(t('Not started'), 'strong')], []]),
    ...wrapLine([span(instructions)], width),
    [],
    ...(hasPassed(context.progress, state.id) ? [...wrapLine([span(advice)], width), []] : []),
    ...(exercise ? groupOverviewLines(exercise) : []),
    ...(assignment
      ? [[], ...wrapLine([span(assignmentWords.counts[assignment.count], 'muted')], width)]
      : []),
  ];
}

/** Lists the test groups and their minutes. */
function groupOverviewLines(exercise: ExerciseItem['exercise']): Line[] {
  const groups = Object.keys(exercise.points);
  const column = Math.max(...groups.map(translateStepTitle).map(widthOf));
  return groups.map((group) => [
    span('○ ', 'muted'),
    span(padToWidth(translateStepTitle(group), column)),
    span(`  ${t('{minutes} min', { minutes: estimateMinutes(exercise, [group]) })}`, 'muted'),
  ]);
}

/**
 * Renders the visible entries. The selected one gets a bar in the gutter and a highlighted first
 * line.
 */
function foldLines(
  { folds, pane }: ExerciseState,
  page: FoldPage,
  width: number,
  { screenReader }: ScreenContext,
): Line[] {
  const top = clampTop(folds.top, page);
  const selected = pane === 'verdict' ? page.folds.find(({ id }) => id === folds.selected) : null;
  return page.lines.slice(top, top + page.height).map((row, index) => {
    const lineIndex = top + index;
    const isFirstLine = lineIndex === selected?.start;
    const isInSelection =
      selected && lineIndex >= selected.start && lineIndex < selected.end && row.length > 0;
    if (screenReader) return screenReaderRow(row, isFirstLine);
    const filled = fitLine([span(isInSelection ? '┃ ' : '  ', 'focus'), ...row], width);
    const line = isFirstLine ? withStyle(filled, 'selected') : filled;
    const fold = page.folds.find(({ start, end }) => start <= lineIndex && lineIndex < end);
    return fold
      ? pickable(line, 'remark', fold.id, lineIndex === fold.start ? 'enter' : undefined)
      : line;
  });
}

/** Pins the footer to the bottom of the panel, even if the verdict is short. */
function footerLines({ lines, height, footer }: FoldPage, { screenReader }: ScreenContext): Line[] {
  if (screenReader) return [...footer];
  const gap = Array.from({ length: Math.max(0, height - lines.length) }, (): Line => []);
  return [...gap, ...indentLines(footer, [span('─ ', 'border')])];
}

/**
 * Renders a row for screen readers. Collapsed entries are labeled in words, because `▸` marks the
 * selection there.
 */
function screenReaderRow(row: Line, selected: boolean): Line {
  const spans = row.map(spellOutFoldMarker);
  if (!selected) return spans;
  return [span('▸ '), ...spans.slice(spans.findIndex(({ text }) => text.trim() !== ''))];
}

function spellOutFoldMarker(part: Span): Span {
  const replacement = { '▸ ': t('collapsed: '), '▾ ': '' }[part.text];
  return replacement === undefined ? part : { ...part, text: replacement };
}

/**
 * Returns the verdict panel's border labels: the hidden lines, the failures further down, and the
 * attempt number, which confirms that a save was graded.
 */
function verdictBorderLabels(
  { id, grading, folds, record }: ExerciseState,
  page: FoldPage,
  context: ScreenContext,
) {
  const { note: above, below } = scrollIndicators(page, folds.top, context.screenReader);
  const { attempts } = exerciseProgress(context.progress, id);
  const showsAttempt = record !== null && attempts > 0 && above.length === 0;
  const note = showsAttempt ? [span(messages.attempt(attempts), 'muted')] : above;
  const failures = record ? countFailuresBelow(record, folds, page) : 0;
  return {
    note: grading === 'slow' ? [span(t('grading …'), 'accent')] : note,
    below: failures > 0 ? [...below, span(messages.failuresBelow(failures), 'muted')] : below,
  };
}

function overlayPanel(state: ExerciseState, overlay: Overlay, context: ScreenContext): Line[] {
  const page = overlayPage(state, context);
  const layout = exerciseLayout(context);
  return panel({
    screenReader: context.screenReader,
    title: [span(overlayTitle(overlay, state), 'strong')],
    ...scrollIndicators(page, state.overlayTop, context.screenReader),
    lines: visibleLines(page, state.overlayTop),
    width: layout.overlay,
    height: page.height + panelBorder.rows,
    focused: overlay.kind !== 'versions' || overlay.isDiffFocused,
  });
}

function overlayTitle(overlay: Overlay, { text }: ExerciseState): string {
  switch (overlay.kind) {
    case 'hints':
      return t('Hints for “{group}”, {revealed} of {total}', {
        group: translateStepTitle(overlay.group),
        revealed: overlay.revealed,
        total: getGroupHints(text, overlay.group).length,
      });
    case 'versions': {
      const version = overlay.versions[overlay.selected];
      return version
        ? t('What restoring {id} would change', { id: version.id })
        : t('Saved versions');
    }
    case 'warnings':
      return messages.beforeReset(overlay.request.target);
    case 'term':
      return overlay.term;
    case 'diff':
      return overlay.against === 'stub'
        ? t('Your changes')
        : t('Your file compared with the solution');
    case 'solution':
      return t('Reference solution');
    case 'guide':
      return t('A guide to the real code');
    case 'trace':
      return messages.replayOf(overlay.test.name);
  }
}
