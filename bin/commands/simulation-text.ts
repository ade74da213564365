import type { SimulationFrame } from '../../grader/index.ts';
import {
  type Line,
  line,
  numberLines,
  type PageStyle,
  plainText,
  printLines,
  wrapLine,
} from '../../text/index.ts';
import { listNames } from '../../text/words.ts';
import { pictureLines } from '../pictures/picture-lines.ts';

/** One moment as it was played: after which step, and what the reader did, if that led to it. */
export interface Played {
  readonly step: number;
  readonly did: string | null;
  readonly moment: SimulationFrame;
}

/** What was played. */
export interface SimulationFacts {
  readonly simulation: string;
  /** Exercises whose part was the learner's own file. */
  readonly own: readonly string[];
  readonly seed: number;
}

interface Looks extends PageStyle {
  readonly pictures: 'all' | 'last' | 'none';
  /** Only the titles of the chapters before the last one. */
  readonly brief?: boolean;
}

/** What happened, as numbered sentences under the chapter or the step in which it did; then what could be done next. */
export function simulationText(
  facts: SimulationFacts & { readonly title: string; readonly about: string },
  played: readonly Played[],
  looks: Looks,
): string {
  const { title, about, simulation, own, seed } = facts;
  const parts = own.length > 0 ? `your ${ownText(own)}` : 'the reference solution';
  // A story ends in the same way with each seed, so the usual one is not worth a word.
  const chance = seed === 1 && played[0]?.moment.chapter !== undefined ? '' : `, seed ${seed}`;
  const lines: Line[] = [
    ...wrapLine(line(`${title}: ${simulation} with ${parts}${chance}`), looks.width),
    [],
    ...wrapLine(line(about), looks.width),
    [],
  ];
  let first = 1;
  let chapter: string | undefined;
  const last = played.at(-1)!.moment.chapter;
  for (const [index, { step, did, moment }] of played.entries()) {
    const isFolded = looks.brief && moment.chapter !== last;
    if (moment.chapter === undefined) lines.push(line(heading(step, did)));
    else if (moment.chapter !== chapter)
      lines.push(...(isFolded ? [] : [[]]), line(moment.chapter));
    chapter = moment.chapter;
    if (!isFolded) lines.push(...numberLines(moment.sentences, looks.width, { first, digits: 3 }));
    first += moment.sentences.length;
    const drawn =
      looks.pictures === 'all' || (looks.pictures === 'last' && index === played.length - 1);
    if (drawn) lines.push([], ...pictureLines(moment), []);
  }
  return printLines([...lines, [], ...ending(played.at(-1)!.moment, looks.width)], looks);
}

/** A learner who has built half a cluster need not read the list of it. */
function ownText(own: readonly string[]): string {
  return own.length > mostNamed ? `solutions to ${own.length} exercises` : listNames(own);
}

const mostNamed = 4;

/** The same for programs, `course/simulation/v1`. */
export function simulationJson(facts: SimulationFacts, played: readonly Played[]): string {
  const moments = played.map(({ step, did, moment }) => ({
    step,
    did,
    ...moment,
    picture: pictureLines(moment).map((row) => plainText(row).trimEnd()),
  }));
  return `${JSON.stringify({ format: 'course/simulation/v1', ...facts, moments }, null, 2)}\n`;
}

function heading(step: number, did: string | null): string {
  if (did !== null) return `After step ${step}, you chose: ${did}`;
  return step === 0 ? 'At the start' : `Step ${step}`;
}

function ending({ over, choices }: SimulationFrame, width: number): Line[] {
  if (over !== null) return wrapLine(line(`Finished. ${over}`), width);
  const possible = choices.filter(({ why }) => why === undefined);
  if (possible.length === 0) return [line('No choices are available right now.')];
  return [
    line('Choices you can make now, using --do STEP:CHOICE'),
    ...possible.map(({ id, label }) => line(`  ${id.padEnd(16)} ${label}`)),
  ];
}
