import { formatStepTitle, isItem, moveOn } from '../../../../learner/index.ts';
import { skipWords } from '../../../../presenter/index.ts';
import {
  fitBlock,
  indentLines,
  joinBlocks,
  type Line,
  line,
  wrapLine,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { confirmKeymap } from '../../input/confirm-keymap.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { goToNextStep, leaveTask } from '../checkpoint/checkpoint-navigation.ts';
import type { Screen } from '../screen.ts';
import type { SkipState } from './skip-state.ts';

/** Asks before a step is skipped. It ignores `]`, so a repeated key press can't answer. */
export const skipScreen: Screen<SkipState> = {
  kind: 'skip',
  modes: { confirm: confirmKeymap(skip, (state) => state, { to: 'back' }) },
  mode: () => 'confirm',
  keyContext: () => ({}),
  view: { header: ({ step }) => [line(formatStepTitle(step), 'title'), []], body: drawBody },
};

function skip(state: SkipState, context: ScreenContext): Outcome<SkipState> {
  const { step } = state;
  return isItem(step) ? goToNextStep(state, context, step) : leaveTask(state, context, step);
}

function drawBody({ step }: SkipState, { outline, progress, size }: ScreenContext): Line[] {
  const { to } = moveOn(outline, progress, step);
  const blocks = [
    line(skipWords.question(step), 'warning', 'strong'),
    line(skipWords.consequence()),
    ...(to ? [line(t('Next: {title}', { title: formatStepTitle(to) }), 'muted')] : []),
    line(t('Press y to skip it, or n to go back.')),
  ].map((text) => wrapLine(text, Math.min(size.columns - 4, 88)));
  return fitBlock(indentLines([[], ...joinBlocks(blocks)], '  '), size.columns, bodyRows(size));
}
