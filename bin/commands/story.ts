import { getStoryOwner } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { msg } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { printText } from '../terminal.ts';
import { findCulprits } from './find-culprits.ts';
import { chooseOwnParts, type OwnPartsOptions } from './own-parts.ts';
import { printSimulation, reportMissingPart } from './print-simulation.ts';
import { findDivergence } from './story/divergence.ts';
import {
  countChapters,
  type PlayedStory,
  playStory,
  type StoryConfig,
} from './story/play-story.ts';
import { formatCulprits, formatDivergence, howToSeeAll } from './story/wording.ts';

interface StoryOptions extends OwnPartsOptions {
  readonly bisect?: boolean;
  readonly seed: number;
  readonly pictures?: boolean;
  readonly json?: boolean;
}

/**
 * Runs the whole-cluster story. If it stops early, explains where it diverged from a run with the
 * reference solutions, and the exit code is 1.
 */
export async function story(options: StoryOptions): Promise<ExitCode> {
  const { id } = getStoryOwner(courseRoot);
  const catalog = readCatalog(courseRoot);
  const parts = await chooseOwnParts({ id, label: msg('target::the story') }, catalog, options);
  const config = { catalog, seed: options.seed, ...parts };
  try {
    const result = await playStory(config);
    const info = { simulation: id, own: config.own, seed: config.seed };
    const frames = result.frames.map((frame, step) => ({ step, did: null, frame }));
    printSimulation({ ...info, title: result.title, about: result.about }, frames, {
      ...options,
      footer: howToSeeAll(),
    });
    if (!result.frames.at(-1)!.failed) return exitCode.success;
    if (config.own.length > 0) await explainFailure(config, result.frames, options);
    return exitCode.notPassed;
  } catch (error) {
    reportMissingPart(error);
    return exitCode.notPassed;
  }
}

/** Explains why the story stopped early. Writes to stderr so that --json output stays valid. */
async function explainFailure(
  config: StoryConfig,
  frames: PlayedStory['frames'],
  { bisect }: StoryOptions,
): Promise<void> {
  const chapters = countChapters(frames);
  const referenceRun = await playStory({ ...config, own: [] }, chapters);
  const divergence = findDivergence(referenceRun.frames, frames);
  if (divergence) printText(formatDivergence(divergence, config.own, bisect), process.stderr);
  if (!bisect) return;
  const failsWithin = (maxChapters?: number) => async (own: readonly string[]) =>
    // The full set is already known to fail.
    own === config.own || (await playStory({ ...config, own }, maxChapters)).frames.at(-1)!.failed;
  const hints = { suspect: divergence?.part ?? undefined, failsEarly: failsWithin(chapters) };
  printText(formatCulprits(await findCulprits(config.own, failsWithin(), hints)), process.stderr);
}
