import { formatRecap, recapWords } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { save } from '../../session/effect.ts';
import { scrollEdges, visibleLines } from '../../text/page.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import { getReviewKeyContext, type ReviewKeyContext } from '../review/review-keys.ts';
import type { Screen } from '../screen.ts';
import { recapKeys } from './recap-keys.ts';
import { recapPage } from './recap-page.ts';
import { type RecapState, replaceLesson } from './recap-state.ts';

/** Greets a learner with the day's question, or after a long break with a recap and two of them. */
export const recapScreen: Screen<RecapState, ReviewKeyContext> = {
  kind: 'recap',
  modes: { recap: { title: msg('Welcome back'), keys: recapKeys } },
  mode: () => 'recap',
  keyContext: (state, context) => getReviewKeyContext(state, recapPage(state, context)),
  initialEffects: ({ questions }) =>
    questions.length > 0 ? [save((progress) => progress.saveReviewShown(questions))] : [],
  reducers: {
    'lesson-read': (state, { lesson }, context) => replaceLesson(state, lesson, context),
  },
  view: {
    header: () => [[span(recapWords.title(), 'title')], []],
    status: (state, context) => {
      if (!scrollEdges(recapPage(state, context), state.top).atEnd)
        return [span(t(goalMessages.moreBelow), 'muted')];
      // Without a break, no page has said where the learner is.
      const where = formatRecap(context.outline, context.progress).at(-1);
      return where && !state.isAfterBreak ? [span(where, 'muted')] : [];
    },
    body: (state, context) => {
      const page = recapPage(state, context);
      const lines = indentLines(visibleLines(page, state.top), '  ');
      return fitBlock(lines, context.size.columns, page.height);
    },
  },
};
