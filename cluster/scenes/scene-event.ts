import type { Mismatch } from '#scene';
import type { ClusterPicture } from '#simulation';
import { type Step, translateStepTitle } from '../../grader/index.ts';
import { joinSentences, t } from '../../text/messages.ts';

/**
 * An event from a playing scene, also printed by `--json`. An event without a picture leaves the
 * previous picture in place.
 */
export type SceneEvent = { picture?: ClusterPicture } & (
  | /** A status message, such as "Your cluster starts." */ {
      kind: 'preparing';
      text: string;
      cast?: SceneCast;
    }
  /** An action that the scene takes, with the equivalent kubectl or etcdctl commands. */
  | { kind: 'step'; text: string; commands: readonly string[] }
  | SceneCall
  /** What can be observed in the cluster as a result. */
  | { kind: 'seen'; text: string }
  /** Only the picture changed. */
  | { kind: 'picture' }
  | SceneEnd
);

/** Whose code runs on the simulated cluster from this point on. */
export interface SceneCast {
  /** The functions that the reference solution fills in for, or 'all'. */
  standIns: readonly string[] | 'all';
}

/**
 * A short summary of one call to an exercise's file: the call (`asked`), its result (`answered`)
 * and an explanation.
 */
export interface SceneCall {
  kind: 'call';
  exercise: string;
  asked: string;
  answered: string;
  meaning: string;
  /** The steps that the reference solution filled in for, such as `step 4`. */
  stoodIn?: readonly string[] | 'all';
}

/** Always the last event. `ok` is true only for a file that passes its tests. */
export interface SceneEnd {
  kind: 'end';
  ok: boolean;
  text: string;
  /**
   * Set only for a file that doesn't pass. `stopped` means that it threw, hung or couldn't be
   * loaded.
   */
  outcome?: 'right' | 'wrong' | 'stopped';
  /** What went wrong, in one sentence. Set only if the next step to write is what fixes it. */
  symptom?: string;
}

/** What the verdict says about a file that doesn't pass. */
export interface VerdictSteps {
  /** The step that the verdict says to fix. The scene never points to another one. */
  readonly failingStep?: Step | undefined;
  /** The number of the step to write next, if it hasn't been started and the earlier ones pass. */
  readonly nextStep?: number | undefined;
}

/**
 * Describes the expected and actual outcome in one sentence, followed by any advice. The tests know
 * more than a scene does, so their `failingStep` replaces advice about other steps.
 */
export function describeMismatch(
  { expected, actual, advice = '', steps }: Mismatch,
  failingStep?: Step,
): string {
  const disagrees = failingStep && steps && !steps.includes(failingStep.number);
  return joinSentences([
    t('The scene expected {expected}, but {actual}.', { expected, actual }),
    disagrees ? describeFailingStep(failingStep) : advice,
  ]);
}

export function describeFailingStep({ number, title }: Step): string {
  return t('Start with step {step}, "{title}", which doesn\'t pass its tests yet.', {
    step: number,
    title: translateStepTitle(title),
  });
}
