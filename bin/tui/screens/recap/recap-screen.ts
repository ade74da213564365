import { listQuizQuestions, pickRecapQuestions, recapWords } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { scrollEdges, visibleLines } from '../../text/page.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import { getReviewKeyContext, type ReviewKeyContext } from '../review/review-keys.ts';
import { receiveLesson } from '../review/review-state.ts';
import type { Screen } from '../screen.ts';
import { recapKeys } from './recap-keys.ts';
import { recapPage } from './recap-page.ts';
import type { RecapState } from './recap-state.ts';

/** Greets a learner after a long break with a recap, and offers two questions. */
export const recapScreen: Screen<RecapState, ReviewKeyContext> = {
  kind: 'recap',
  modes: { recap: { title: msg('Welcome back'), keys: recapKeys } },
  mode: () => 'recap',
  keyContext: (state, context) => getReviewKeyContext(state, recapPage(state, context)),
  initialEffects: ({ lessons }) =>
    Object.keys(lessons).map((id) => ({ effect: 'read-lesson', id })),
  reducers: {
    'lesson-read': (state, { lesson }, { progress }) =>
      receiveLesson(state, lesson, (lessons) =>
        pickRecapQuestions(listQuizQuestions(lessons), progress),
      ),
  },
  view: {
    header: () => [[span(recapWords.title(), 'title')], []],
    status: (state, context) =>
      scrollEdges(recapPage(state, context), state.top).atEnd
        ? []
        : [span(t(goalMessages.moreBelow), 'muted')],
    body: (state, context) => {
      const page = recapPage(state, context);
      const lines = indentLines(visibleLines(page, state.top), '  ');
      return fitBlock(lines, context.size.columns, page.height);
    },
  },
};
