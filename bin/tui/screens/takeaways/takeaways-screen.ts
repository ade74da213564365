import {
  formatMilestoneTitle,
  formatStepTitle,
  type Milestone,
  nextStep,
} from '../../../../learner/index.ts';
import { listTakeaways } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, type Line, line } from '../../../../text/index.ts';
import { joinSentences, msg, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, moveTop, type Page, scrollEdges, visibleLines } from '../../text/page.ts';
import { goToNextStep } from '../checkpoint/checkpoint-navigation.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import type { Screen } from '../screen.ts';
import { takeawayBlocks } from '../summary/ending-blocks.ts';
import type { TakeawaysState } from './takeaways-state.ts';

/** Ends a milestone with the summaries of its lessons. */
export const takeawaysScreen: Screen<TakeawaysState, MoveKeyContext> = {
  kind: 'takeaways',
  modes: {
    takeaways: {
      title: msg('Takeaways'),
      keys: [
        ...pagerKeys((state: TakeawaysState, context, to) => ({
          state: { ...state, top: moveTop(to, state.top, layOut(state, context)) },
        })),
        {
          keys: ['enter', ']'],
          description: msg('Continue with the next step'),
          footer: { rank: 1, label: msg('key::next') },
          press: (state, context) => goToNextStep(state, context),
        },
        backKey,
        ...appKeys,
      ],
    },
  },
  mode: () => 'takeaways',
  keyContext: (state, context) => scrollEdges(layOut(state, context), state.top),
  view: {
    header: (state, context) => [
      line(formatMilestoneTitle(findMilestone(state, context)), 'title'),
      [],
    ],
    status: drawStatus,
    body: (state, context) => {
      const page = layOut(state, context);
      const lines = indentLines(visibleLines(page, state.top), '  ');
      return fitBlock(lines, context.size.columns, page.height);
    },
  },
};

function findMilestone({ id }: TakeawaysState, { outline }: ScreenContext): Milestone {
  return outline.milestones.find((each) => each.id === id)!;
}

function layOut(state: TakeawaysState, context: ScreenContext): Page {
  const width = Math.min(context.size.columns - 4, 88);
  const lessons = listTakeaways(findMilestone(state, context));
  return createPage(takeawayBlocks(lessons, width), bodyRows(context.size));
}

function drawStatus(state: TakeawaysState, context: ScreenContext): Line {
  if (!scrollEdges(layOut(state, context), state.top).atEnd)
    return line(t(goalMessages.moreBelow), 'muted');
  const next = nextStep(context.outline, context.progress);
  const title = next ? t('Next: {title}', { title: formatStepTitle(next) }) : '';
  return line(joinSentences([t('This is a good place to stop.'), title]), 'pass');
}
