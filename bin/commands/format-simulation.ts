import type { SimulationFrame } from '../../grader/index.ts';
import {
  type Line,
  line,
  numberLines,
  type PrintOptions,
  plainText,
  renderLines,
  wrapLine,
} from '../../text/index.ts';
import { joinWithAnd, t } from '../../text/messages.ts';
import { renderPicture } from '../pictures/render-picture.ts';

/**
 * One frame of a simulation run, with the step it follows and the label of the choice that caused
 * it (`did`), if any.
 */
export interface RecordedFrame {
  readonly step: number;
  readonly did: string | null;
  readonly frame: SimulationFrame;
}

/** Identifies a simulation run. These fields are part of the JSON output. */
export interface SimulationRunInfo {
  readonly simulation: string;
  /** The exercises that used the learner's own file. */
  readonly own: readonly string[];
  readonly seed: number;
}

interface SimulationStyle extends PrintOptions {
  readonly pictures: 'all' | 'last' | 'none';
  /** Show only the titles of all chapters but the last. */
  readonly brief?: boolean;
}

/**
 * Formats a run as numbered sentences grouped by chapter or step, followed by the choices available
 * next.
 */
export function formatSimulationText(
  info: SimulationRunInfo & { readonly title: string; readonly about: string },
  frames: readonly RecordedFrame[],
  style: SimulationStyle,
): string {
  const { title, about, simulation, own, seed } = info;
  const values = { title: t(title), simulation, whoseCode: describeWhoseCode(own), seed };
  // A story ends the same way for every seed, so the default seed isn't worth mentioning.
  const heading =
    seed === 1 && frames[0]?.frame.chapter !== undefined
      ? t('{title}: {simulation} with {whoseCode}', values)
      : t('{title}: {simulation} with {whoseCode}, seed {seed}', values);
  const lines: Line[] = [
    ...wrapLine(line(heading), style.width),
    [],
    ...wrapLine(line(t(about)), style.width),
    [],
  ];
  let sentenceNumber = 1;
  let chapter: string | undefined;
  const lastChapter = frames.at(-1)!.frame.chapter;
  for (const [index, { step, did, frame }] of frames.entries()) {
    const isFolded = style.brief && frame.chapter !== lastChapter;
    if (frame.chapter === undefined) lines.push(line(formatHeading(step, did)));
    else if (frame.chapter !== chapter) lines.push(...(isFolded ? [] : [[]]), line(frame.chapter));
    chapter = frame.chapter;
    if (!isFolded)
      lines.push(
        ...numberLines(frame.sentences, style.width, { first: sentenceNumber, digits: 3 }),
      );
    sentenceNumber += frame.sentences.length;
    if (frame.challenge && frame.challenge.text !== frames[index - 1]?.frame.challenge?.text)
      lines.push([], ...wrapLine(line(frame.challenge.text, 'strong'), style.width), []);
    const drawn =
      style.pictures === 'all' || (style.pictures === 'last' && index === frames.length - 1);
    if (drawn) lines.push([], ...renderPicture(frame), []);
  }
  return renderLines([...lines, [], ...formatFooter(frames.at(-1)!.frame, style.width)], style);
}

/** Lists the learner's exercises, or only counts them if there are many. */
function describeWhoseCode(own: readonly string[]): string {
  if (own.length === 0) return t('with::the reference solution');
  return own.length > maxListedParts
    ? t('with::your solutions to {count} exercises', { count: own.length })
    : t('with::your {files}', { files: joinWithAnd(own) });
}

const maxListedParts = 4;

/** Formats a run as JSON in the `course/simulation/v1` format, which calls the frames `moments`. */
export function formatSimulationJson(
  info: SimulationRunInfo,
  frames: readonly RecordedFrame[],
): string {
  const moments = frames.map(({ step, did, frame: { panels: _, ...frame } }) => ({
    step,
    did,
    ...frame,
    picture: renderPicture(frame).map((row) => plainText(row).trimEnd()),
  }));
  return `${JSON.stringify({ format: 'course/simulation/v1', ...info, moments }, null, 2)}\n`;
}

function formatHeading(step: number, did: string | null): string {
  if (did !== null) return t('After step {step}, you chose: {choice}', { step, choice: did });
  return step === 0 ? t('At the start') : t('Step {number}', { number: step });
}

function formatFooter({ over, choices }: SimulationFrame, width: number): Line[] {
  if (over !== null) return wrapLine(line(t('Finished. {reason}', { reason: over })), width);
  const available = choices.filter(({ why }) => why === undefined);
  if (available.length === 0) return [line(t('No choices are available right now.'))];
  return [
    line(t('Choices you can make now, using --do STEP:CHOICE')),
    ...available.map(({ id, label }) => line(`  ${id.padEnd(16)} ${label}`)),
  ];
}
