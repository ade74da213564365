import { formatCheckpointTitle, isReadyToHandIn } from '../../../../learner/index.ts';
import { checkpointWords } from '../../../../presenter/index.ts';
import { fitBlock, indentLines, type Line, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { scrollEdges, visibleLines } from '../../text/page.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import type { Screen } from '../screen.ts';
import { type CheckpointKeyContext, checkpointKeys, getStage } from './checkpoint-keys.ts';
import { checkpointPage } from './checkpoint-page.ts';
import { type CheckpointState, getQuestion, receiveLesson } from './checkpoint-state.ts';

/** Shows a milestone's checkpoint: a few questions from earlier lessons, and then a goal. */
export const checkpointScreen: Screen<CheckpointState, CheckpointKeyContext> = {
  kind: 'checkpoint',
  modes: { checkpoint: { title: msg('screen::Checkpoint'), keys: checkpointKeys } },
  mode: () => 'checkpoint',
  keyContext: (state, context) => {
    const stage = getStage(state, context);
    if (stage !== 'open')
      return { stage, ...scrollEdges(checkpointPage(state, context), state.top) };
    const { choice } = state.quiz;
    return { stage, atTop: choice === 0, atEnd: choice === getQuestion(state)!.choices.length - 1 };
  },
  initialEffects: ({ lessons }) =>
    Object.keys(lessons).map((id) => ({ effect: 'read-lesson', id })),
  reducers: {
    'lesson-read': (state, { lesson }, context) => receiveLesson(state, lesson, context),
  },
  view: {
    header: ({ milestone }) => [
      [span(`${formatCheckpointTitle(milestone)} › `, 'muted'), span(milestone.title, 'title')],
      [],
    ],
    status: drawStatus,
    body: (state, context) => {
      const page = checkpointPage(state, context);
      const lines = indentLines(visibleLines(page, state.top), '  ');
      return fitBlock(lines, context.size.columns, page.height);
    },
  },
};

function drawStatus(state: CheckpointState, context: ScreenContext): Line {
  if (!scrollEdges(checkpointPage(state, context), state.top).atEnd)
    return [span(t(goalMessages.moreBelow), 'muted')];
  if (isReadyToHandIn(context.outline, context.progress))
    return [span(t('Ready for npx course hand-in. This checkpoint earns no points.'), 'pass')];
  return state.isJustOpened && getQuestion(state) ? [span(checkpointWords.about(), 'muted')] : [];
}
