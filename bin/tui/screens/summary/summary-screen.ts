import { finaleId } from '../../../../cluster/index.ts';
import { nextStep } from '../../../../learner/index.ts';
import { builtWords, createSceneState, summarizeBuilt } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, type Line, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { ifAllFinished } from '../../input/disabled-reasons.ts';
import type { ContinueKeyContext, MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import { clusterKey, storyKey } from '../../input/navigation-keys.ts';
import { type Effect, save } from '../../session/effect.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Movement, moveTop, scrollEdges, visibleLines } from '../../text/page.ts';
import { navigateToStep } from '../checkpoint/checkpoint-navigation.ts';
import { onCallKey } from '../goal/on-call-key.ts';
import type { Screen } from '../screen.ts';
import { isFinalSummary, summaryPage, summaryTitle, summaryWidth } from './summary-page.ts';
import type { SummaryState } from './summary-state.ts';

interface SummaryKeyContext extends MoveKeyContext, ContinueKeyContext {
  /** Whether this is the final summary, and whether any exercise has passed. */
  readonly isFinal: boolean;
  readonly hasPassedAny: boolean;
}

/**
 * Summarizes what the learner has built, for one Kubernetes component or, if `component` is null,
 * for the whole cluster. The latter becomes the final summary once the learner has finished the
 * core path (the exercises marked ★) or the course. The screen's kind and mode are called `part`.
 */
export const summaryScreen: Screen<SummaryState, SummaryKeyContext> = {
  kind: 'part',
  modes: {
    part: {
      title: msg("What you've built"),
      keys: [
        ...pagerKeys(scroll),
        {
          keys: ['enter', 'c'],
          description: msg('Continue with the next step'),
          footer: { rank: 1, label: msg('key::next') },
          disabledReason: ifAllFinished,
          press: (state, context) => {
            const step = nextStep(context.outline, context.progress);
            return { state, navigation: navigateToStep(step, context, 'front') };
          },
        },
        {
          ...onCallKey(),
          footer: ({ isFinal }) => (isFinal ? { rank: 1, label: msg('key::on call') } : null),
        },
        {
          keys: ['s'],
          description: msg('Save this page as Markdown for a README'),
          footer: ({ isFinal }) => ({ rank: isFinal ? 2 : 8, label: msg('key::save') }),
          disabledReason: ({ hasPassedAny }) => !hasPassedAny && builtWords.nothingBuilt,
          press: (state) => ({ state, effects: [{ effect: 'export-built' }] }),
        },
        {
          keys: ['w'],
          description: msg('Watch a Pod travel through your components (after the last ★)'),
          footer: { rank: 3, label: msg('key::watch') },
          disabledReason: ({ isFinal }) =>
            !isFinal && t("This scene plays from the whole cluster's page, after the last ★."),
          press: (state, context) => ({
            state,
            navigation: { to: 'screen', screen: createSceneState(finaleId, context) },
          }),
        },
        clusterKey(6),
        storyKey,
        backKey,
        ...appKeys,
      ],
    },
  },
  mode: () => 'part',
  keyContext: (state, context) => ({
    ...scrollEdges(summaryPage(state, context), state.top),
    hasUnfinished: nextStep(context.outline, context.progress) !== undefined,
    isFinal: isFinalSummary(state, context),
    hasPassedAny: summarizeBuilt(context.outline, context.progress).passed.length > 0,
  }),
  initialEffects,
  reducers: { 'built-measured': (state, { stats }) => ({ ...state, stats }) },
  view: { header: drawHeader, status: drawStatus, body: drawBody },
};

/** Loads the file statistics. If the finale is the next step, this page finishes it. */
function initialEffects(
  { component }: SummaryState,
  { outline, progress }: ScreenContext,
): Effect[] {
  if (component !== null) return [];
  const next = nextStep(outline, progress);
  const seen = next?.kind === 'finale' ? [save((port) => port.saveEndingSeen(next.ending))] : [];
  return [{ effect: 'measure-built' }, ...seen];
}

function drawStatus(state: SummaryState, context: ScreenContext): Line {
  if (!isFinalSummary(state, context)) return [];
  const { atEnd } = scrollEdges(summaryPage(state, context), state.top);
  return [
    span(
      atEnd
        ? t('Press s to save this page as Markdown for a README.')
        : t('Press o to go on call, or Space for other next steps and your takeaways.'),
      'accent',
    ),
  ];
}

function scroll(state: SummaryState, context: ScreenContext, to: Movement) {
  return { state: { ...state, top: moveTop(to, state.top, summaryPage(state, context)) } };
}

function drawHeader({ component }: SummaryState, context: ScreenContext): readonly [Line, Line] {
  return [
    [span('my-cluster › ', 'muted'), span(summaryTitle(component, false, context), 'title')],
    [],
  ];
}

function drawBody(state: SummaryState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const page = summaryPage(state, context);
  const margin = ' '.repeat(Math.max(1, Math.floor((columns - summaryWidth(context)) / 2)));
  const lines = indentLines(visibleLines(page, state.top), margin);
  return fitBlock(lines, columns, bodyRows(context.size));
}
