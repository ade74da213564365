import { storyOf } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { printText } from '../terminal.ts';
import { findCulprits } from './find-culprits.ts';
import { chooseOwnParts, type OwnPartsOptions } from './own-parts.ts';
import { printSimulation, reportMissingPart } from './print-simulation.ts';
import { findDivergence } from './story/divergence.ts';
import { countChapters, type PlayedStory, playStory, type StoryCast } from './story/play-story.ts';
import { culpritText, divergenceText, howToSeeAll } from './story/wording.ts';

interface StoryOptions extends OwnPartsOptions {
  readonly bisect?: boolean;
  readonly seed: number;
  readonly pictures?: boolean;
  readonly json?: boolean;
}

/** Tells the story of the cluster; exit code 1 when it breaks off, with what went another way than with the references. */
export async function story(options: StoryOptions): Promise<ExitCode> {
  const { id } = storyOf(courseRoot);
  const catalog = readCatalog(courseRoot);
  const parts = chooseOwnParts({ id, label: 'the story' }, catalog, options);
  const cast = { catalog, seed: options.seed, ...parts };
  try {
    const played = await playStory(cast);
    const facts = { simulation: id, own: cast.own, seed: cast.seed };
    const moments = played.moments.map((moment, step) => ({ step, did: null, moment }));
    printSimulation({ ...facts, title: played.title, about: played.about }, moments, {
      ...options,
      more: howToSeeAll,
    });
    if (!played.moments.at(-1)!.failed) return exitCode.success;
    if (cast.own.length > 0) await explain(cast, played.moments, options);
    return exitCode.notPassed;
  } catch (error) {
    reportMissingPart(error);
    return exitCode.notPassed;
  }
}

/** On standard error, so that --json stays whole. */
async function explain(
  cast: StoryCast,
  moments: PlayedStory['moments'],
  { bisect }: StoryOptions,
): Promise<void> {
  const chapters = countChapters(moments);
  const references = await playStory({ ...cast, own: [] }, chapters);
  const found = findDivergence(references.moments, moments);
  if (found) printText(divergenceText(found, cast.own, bisect), process.stderr);
  if (!bisect) return;
  const breaksWithin = (most?: number) => async (own: readonly string[]) =>
    // With all of them it was seen to break already.
    own === cast.own || (await playStory({ ...cast, own }, most)).moments.at(-1)!.failed;
  const clues = { suspect: found?.part ?? undefined, breaksAsEarly: breaksWithin(chapters) };
  printText(culpritText(await findCulprits(cast.own, breaksWithin(), clues)), process.stderr);
}
