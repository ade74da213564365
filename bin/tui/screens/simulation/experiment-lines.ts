import {
  describeNextMove,
  getStop,
  judgePrediction,
  type SimulationState,
} from '../../../../presenter/index.ts';
import {
  clickable,
  indentLines,
  interpolateSpans,
  type Line,
  line,
  lineWidth,
  plainText,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { maxPictureColumns } from './simulation-layout.ts';
import { getTallestPictureRows, narrateNodes } from './simulation-lines.ts';

/**
 * Stacks an experiment's picture, narration and task. When rows are short, the picture loses its
 * blank lines first. The task always gets the rows that it needs, and then the narration does,
 * except before a prediction, when there's nothing new in it.
 */
export function experimentLines(
  state: SimulationState,
  picture: readonly Line[],
  { size, screenReader }: Pick<ScreenContext, 'size' | 'screenReader'>,
): Line[] {
  const columns = Math.min(size.columns - 2, maxPictureColumns + 2);
  const task = taskLines(state, columns, screenReader);
  const prompt = wrapLine(promptLine(state), columns);
  if (screenReader) return [...spokenLines(state, columns), ...task, ...prompt];

  const { phase } = getStop(state)!;
  // The footer also says how to answer a question, and how to go on from a result.
  const required = phase === 'move' ? [...task, ...prompt] : task;
  const room = bodyRows(size) - required.length;
  const dense = picture.filter((row) => plainText(row).trim() !== '');
  const current = narrationLines(state, state.position, columns);
  const narration = phase === 'predict' && dense.length + current.length > room ? [] : current;
  const tallest = getTallestPictureRows(state);
  const isRoomy = tallest + roomyRows <= bodyRows(size) && tallest + narration.length < room;
  const top = isRoomy
    ? [...picture, ...Array<Line>(Math.max(0, tallest - picture.length) + 1).fill([])]
    : dense.slice(0, Math.max(0, room - narration.length));
  const spare = room - top.length - narration.length;
  const bottom = spare >= prompt.length ? [...task, ...prompt] : required;
  // Padding above the task keeps it in place from one step to the next.
  const height = Math.min(bodyRows(size), Math.max(tallest + roomyRows + 4, 20));
  const padding = Math.max(0, height - top.length - narration.length - bottom.length);
  const lines = [...top, ...narration, ...Array<Line>(padding).fill([]), ...bottom];
  return indentLines(lines.slice(-bodyRows(size)), ' ');
}

/** The rows that a blank line, the narration and a task usually need. */
const roomyRows = 9;

function narrationLines({ moments }: SimulationState, index: number, columns: number): Line[] {
  return wrapLine(line(joinSentences(moments[index]?.sentences ?? [])), columns);
}

/** Without a picture, the learner has to hear every step of the last move. */
function spokenLines(state: SimulationState, columns: number): Line[] {
  const first = Math.min((getStop(state, -1)?.position ?? Infinity) + 1, state.position);
  const moments = state.moments.slice(first, state.position + 1);
  const sentences = [...moments.flatMap((moment) => moment.sentences), ...narrateNodes(state)];
  return wrapLine(line(joinSentences(sentences)), columns);
}

/** Renders the instruction and its question, or the result, below a rule that has the verdict. */
function taskLines(state: SimulationState, columns: number, screenReader: boolean): Line[] {
  const { phase, task } = getStop(state)!;
  const verdict = judgePrediction(state);
  const caption = verdict ? line(verdict.text, verdict.isRight ? 'pass' : 'note') : [];
  const opening = verdict ? [span('─ ', 'border'), ...caption, span(' ')] : [];
  const rule = [...opening, span('─'.repeat(Math.max(0, columns - lineWidth(opening))), 'border')];
  const heading = wrapLine(screenReader ? caption : rule, columns);
  if (phase === 'result') return [...heading, ...wrapLine(line(task.result, 'strong'), columns)];
  const instruction = wrapLine(line(task.instruction, 'strong'), columns);
  if (phase === 'move') return [...heading, ...instruction];
  const { question, options } = task.prediction!;
  return [
    ...heading,
    ...instruction,
    ...wrapLine([span(t('Predict: '), 'accent'), span(question)], columns),
    ...options.flatMap((option, index) => {
      const key = String(index + 1);
      return indentLines(wrapLine(line(option), columns - 5), line(`  ${key}. `, 'key')).map(
        (row) => clickable(row, { key }),
      );
    }),
  ];
}

/** Says which key to press next, and what it does. */
function promptLine(state: SimulationState): Line {
  const { phase } = getStop(state)!;
  if (phase === 'predict') return line(t("Press your answer's number."), 'muted');
  const key = phase === 'move' ? 'space' : 'enter';
  const values = {
    key: span(phase === 'move' ? 'Space' : 'Enter', 'key'),
    action: span(describeNextMove(state), 'accent'),
  };
  return clickable(interpolateSpans(t('Press {key} to {action}.'), values, 'muted'), { key });
}
