import {
  type ChallengeStatus,
  type Choice,
  type ClusterPicture,
  clipText,
  type Line,
  type Panel,
  pictureSize,
  type SimulationRun,
  textWidth,
} from '../../exercises/simulation/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { t } from '../../text/messages.ts';

/** A user action: advance one step, or pick a choice. */
export type SimulationInput =
  { readonly do: 'step' } | { readonly do: 'choose'; readonly id: string };

/**
 * One frame of a simulation, an interactive text animation that is driven by exercise code. It's
 * ready for display: its text has no control characters, and its picture fits the screen.
 */
export interface SimulationFrame {
  /** The narration of what just happened. */
  readonly sentences: readonly string[];
  /** The chapter heading, if the simulation has chapters. */
  readonly chapter?: string;
  /** The id of the exercise whose code acted, if known. */
  readonly part?: string;
  readonly picture: readonly Line[];
  /** The data behind the picture, if it shows the cluster. */
  readonly cluster?: ClusterPicture;
  /** The data behind any other picture, if the simulation provides it. */
  readonly panels?: readonly Panel[];
  readonly challenge?: ChallengeStatus;
  /** The reason why the run has ended, or null while it can continue. */
  readonly over: string | null;
  readonly choices: readonly Choice[];
  /** True if the learner's code ended the run or didn't reach the expected state. */
  readonly failed: boolean;
}

const limits = { sentenceChars: 600, sentences: 60, choices: 60 } as const;

/** Returns a run's current frame, sanitized for display. */
export function captureFrame(run: SimulationRun): SimulationFrame {
  const frame = run.frame();
  const { sentences, chapter, part, picture, cluster, panels, challenge, over } = frame;
  return {
    sentences: sentences.slice(0, limits.sentences).map(sanitizeSentence),
    ...(chapter !== undefined && { chapter: sanitizeSentence(chapter) }),
    ...(part !== undefined && { part: sanitizeSentence(part) }),
    picture: picture.slice(0, pictureSize.rows).map(fitLine),
    ...(cluster && { cluster: sanitizeData(cluster) }),
    ...(panels && { panels: sanitizeData(panels) }),
    ...(challenge && { challenge: sanitizeData(challenge) }),
    over: over === undefined ? null : sanitizeSentence(over),
    choices: run.choices().slice(0, limits.choices).map(sanitizeChoice),
    failed: frame.broken ?? false,
  };
}

/**
 * Applies an input and returns the resulting frame. An unavailable choice is explained and changes
 * nothing.
 */
export function applyInput(
  run: SimulationRun,
  input: SimulationInput,
  previous: SimulationFrame,
): SimulationFrame {
  if (input.do === 'step') run.step();
  else {
    const choice = previous.choices.find(({ id }) => id === input.id);
    if (!choice || choice.why !== undefined)
      return { ...previous, sentences: [describeUnavailableChoice(input.id, choice)] };
    run.choose(choice.id);
  }
  return captureFrame(run);
}

/**
 * Builds the last frame of a run that the learner's code stopped. The first sentence of
 * `explanation` is the reason.
 */
export function createFailureFrame(
  previous: SimulationFrame | undefined,
  explanation: readonly string[],
): SimulationFrame {
  const sentences = explanation.map(sanitizeSentence);
  return {
    ...(previous?.chapter !== undefined && { chapter: previous.chapter }),
    picture: previous?.picture ?? [],
    ...(previous?.cluster && { cluster: previous.cluster }),
    ...(previous?.panels && { panels: previous.panels }),
    ...(previous?.challenge && { challenge: previous.challenge }),
    choices: [],
    sentences,
    over: sentences[0]!,
    failed: true,
  };
}

function describeUnavailableChoice(id: string, choice: Choice | undefined): string {
  return choice
    ? t('Not available right now: {label}. {why}', { label: choice.label, why: choice.why! })
    : t("There's no choice named {id} right now.", { id });
}

function sanitizeChoice({ id, label, why, target }: Choice): Choice {
  return {
    id,
    label: sanitizeSentence(label),
    ...(why !== undefined && { why: sanitizeSentence(why) }),
    ...(target !== undefined && { target: sanitizeSentence(target) }),
  };
}

/**
 * Removes control characters and extra whitespace, because text from the learner's code can contain
 * anything.
 */
function sanitizeSentence(text: string): string {
  return escapeControlChars(String(text), limits.sentenceChars).replace(/\s+/g, ' ').trim();
}

function sanitizeData<Data>(data: Data): Data {
  const clean = (_: string, value: unknown) =>
    typeof value === 'string' || typeof value === 'bigint'
      ? sanitizeSentence(String(value))
      : value;
  return JSON.parse(JSON.stringify(data, clean));
}

function fitLine(line: Line): Line {
  let columnsLeft: number = pictureSize.columns;
  return line.flatMap(({ text, tone }) => {
    const escaped = escapeControlChars(String(text), limits.sentenceChars).replace(/\s/g, ' ');
    const shown = clipText(escaped, columnsLeft);
    columnsLeft -= textWidth(escaped);
    return shown ? [{ text: shown, tone }] : [];
  });
}

/** Appends the location in the learner's file where the run failed. */
export function withLocation(frame: SimulationFrame, location: string): SimulationFrame {
  return {
    ...frame,
    sentences: [...frame.sentences, t('This happened in {location}.', { location })],
  };
}
