import { recapWords } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { scrollEdges, visibleLines } from '../../text/page.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import type { Screen } from '../screen.ts';
import { type RecapKeyContext, recapKeys } from './recap-keys.ts';
import { recapPage } from './recap-page.ts';
import { getOpenQuestion, type RecapState, receiveLesson } from './recap-state.ts';

/** Greets a learner after a long break with a recap, and offers two questions. */
export const recapScreen: Screen<RecapState, RecapKeyContext> = {
  kind: 'recap',
  modes: { recap: { title: msg('Welcome back'), keys: recapKeys } },
  mode: () => 'recap',
  keyContext: (state, context) => {
    const question = getOpenQuestion(state);
    if (!question) return { isAsking: false, ...scrollEdges(recapPage(state, context), state.top) };
    const { choice } = state.quiz;
    return { isAsking: true, atTop: choice === 0, atEnd: choice === question.choices.length - 1 };
  },
  initialEffects: ({ lessons }) =>
    Object.keys(lessons).map((id) => ({ effect: 'read-lesson', id })),
  reducers: {
    'lesson-read': (state, { lesson }, context) => receiveLesson(state, lesson, context),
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
