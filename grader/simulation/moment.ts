import {
  type Choice,
  type ClusterPicture,
  type Line,
  pictureSize,
  type SimulationRun,
} from '../../exercises/simulation/index.ts';
import { makeVisible } from '../../text/index.ts';

/** What is done to a run. */
export type Input = { readonly do: 'step' } | { readonly do: 'choose'; readonly id: string };

/** One moment of a run, ready to be shown: texts that steer no terminal, a picture that fits. */
export interface Moment {
  /** What happened just now. */
  readonly sentences: readonly string[];
  /** The heading under which it is told, where there are any. */
  readonly chapter?: string;
  /** The id of the exercise whose part did it, where that is known. */
  readonly part?: string;
  readonly picture: readonly Line[];
  /** What the picture shows, where that is the cluster. */
  readonly cluster?: ClusterPicture;
  /** Why nothing more happens; null while the world can go on. */
  readonly over: string | null;
  readonly choices: readonly Choice[];
  /** True when the learner's code has ended it, or did not bring the world to where it should. */
  readonly failed: boolean;
}

const cap = { sentence: 600, sentences: 60, choices: 60 } as const;

/** The present moment of a run. */
export function momentOf(run: SimulationRun): Moment {
  const { sentences, chapter, part, picture, cluster, over, broken = false } = run.frame();
  return {
    sentences: sentences.slice(0, cap.sentences).map(sentence),
    ...(chapter !== undefined && { chapter: sentence(chapter) }),
    ...(part !== undefined && { part: sentence(part) }),
    picture: picture.slice(0, pictureSize.rows).map(fitLine),
    ...(cluster && { cluster: cleanTexts(cluster) }),
    over: over === undefined ? null : sentence(over),
    choices: run.choices().slice(0, cap.choices).map(showChoice),
    failed: broken,
  };
}

/** Gives one input to a run. A choice that is not to be had is told and changes nothing. */
export function give(run: SimulationRun, input: Input, before: Moment): Moment {
  if (input.do === 'step') run.step();
  else {
    const choice = before.choices.find(({ id }) => id === input.id);
    if (!choice || choice.why !== undefined)
      return { ...before, sentences: [refusal(input.id, choice)] };
    run.choose(choice.id);
  }
  return momentOf(run);
}

/** The last moment of a run that the learner's code has ended; `why` begins with the reason. */
export function endOf(before: Moment | undefined, why: readonly string[]): Moment {
  const sentences = why.map(sentence);
  return {
    ...(before?.chapter !== undefined && { chapter: before.chapter }),
    picture: before?.picture ?? [],
    ...(before?.cluster && { cluster: before.cluster }),
    choices: [],
    sentences,
    over: sentences[0]!,
    failed: true,
  };
}

function refusal(id: string, choice: Choice | undefined): string {
  return choice
    ? `Not available right now: ${choice.label}. ${choice.why}`
    : `There's no choice named ${id} right now.`;
}

function showChoice({ id, label, why }: Choice): Choice {
  return { id, label: sentence(label), ...(why !== undefined && { why: sentence(why) }) };
}

/** A text that came from a part may hold anything. */
function sentence(text: string): string {
  return makeVisible(String(text), cap.sentence).replace(/\s+/g, ' ').trim();
}

function cleanTexts(cluster: ClusterPicture): ClusterPicture {
  const clean = (_: string, value: unknown) =>
    typeof value === 'string' ? sentence(value) : value;
  return JSON.parse(JSON.stringify(cluster, clean));
}

function fitLine(line: Line): Line {
  let left: number = pictureSize.columns;
  return line.flatMap(({ text, tone }) => {
    const characters = [...makeVisible(String(text), cap.sentence).replace(/\s/g, ' ')].slice(
      0,
      left,
    );
    left -= characters.length;
    return characters.length > 0 ? [{ text: characters.join(''), tone }] : [];
  });
}

/** The same moment, which also says where in the learner's file its end arose. */
export function addPlace(moment: Moment, place: string): Moment {
  return { ...moment, sentences: [...moment.sentences, `This happened in ${place}.`] };
}
