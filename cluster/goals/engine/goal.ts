import type { Mistake } from '../../kubernetes/live/component-switches.ts';
import type { Decisions } from './decisions.ts';
import type { GoalCluster } from './goal-cluster.ts';
import type { Cause } from './outage/evidence.ts';

/** Tools that some goals require. `images` stands for everything that `cluster load` requires. */
export const goalNeeds = ['bubblewrap', 'helm', 'etcdctl', 'openssl', 'images'] as const;
export type GoalNeed = (typeof goalNeeds)[number];

/** One stage of a goal. The texts are Markdown. */
export interface GoalStage {
  /** What the learner has to achieve. It describes symptoms, not causes. */
  readonly task: string;
  /** The last one is the model solution. */
  readonly hints: readonly string[];
  /** The objects to create when it begins, from `objects.yaml`, `objects-2.yaml` and so on, or ''. */
  readonly objects: string;
}

/**
 * A hands-on task in a live cluster, loaded from its directory in cluster/goals. Most goals have
 * only one stage, so the first stage's fields are the goal's own.
 */
export interface Goal extends GoalStage {
  readonly laterStages?: readonly GoalStage[] | undefined;
  /** The name of both its directory and its namespace, such as `bakery`. */
  readonly name: string;
  /** The namespace that the learner works in, if that isn't the goal's own. */
  readonly namespace?: string | undefined;
  readonly title: string;
  /** Whether the learner fixes something broken, builds something new or handles an outage. */
  readonly kind: 'repair' | 'build' | 'outage';
  /** Its position in the list of goals. */
  readonly order: number;
  readonly level: 'easy' | 'medium' | 'hard';
  /** Whether it involves Pods that a controller can replace, so that the solution has to last. */
  readonly hasWorkloads?: boolean;
  /** Explains what happened under the hood. Shown once the goal is reached. */
  readonly explanation: string;
  /** Whether the texts are a model's translation, which the learner must be told. */
  readonly isTranslated?: boolean;
  /** Whether the English has changed since that translation. */
  readonly isStale?: boolean;
  /** The exercises that implement the components mentioned in the explanation. */
  readonly exercises: readonly string[];
  /** The ID of the lesson that teaches the background. That lesson links back to the goal. */
  readonly lesson: string;
  /** For each stage, the lesson whose main text teaches what it needs. Defaults to `lesson`. */
  readonly stageLessons?: readonly string[] | undefined;
  /** Whether it's a checkpoint's task. Its lesson doesn't offer it, because the exercise comes first. */
  readonly checkpoint?: boolean | undefined;
  /** The terms that someone would search for, such as RBAC or DNS. */
  readonly topics?: readonly string[] | undefined;
  /** Its CKA domain, or absent if that exam doesn't cover it. */
  readonly cka?: string | undefined;
  /** Its CKAD domain, or absent if that exam doesn't cover it. */
  readonly ckad?: string | undefined;
  /** Tools that must be installed for the goal to start. */
  readonly needs?: readonly GoalNeed[] | undefined;
  /** Whether it runs in a temporary cluster, which the course can break, copy and restore. */
  readonly throwaway?: boolean | undefined;
  /** The URL of the outage report that it's based on. */
  readonly source?: string | undefined;
}

/** How one stage is set up and judged. */
export interface StageRules {
  /**
   * Runs after the stage's objects are created, for steps that a manifest can't express. A later
   * stage's runs again if it's interrupted or fails, so it must be idempotent.
   */
  readonly prepare?: (cluster: GoalCluster, report: (progress: string) => void) => Promise<void>;
  /**
   * Returns a sentence that says what's still wrong without revealing the cause, or undefined if
   * nothing is. In a goal with one stage, it only has to look at the current Pods, because
   * `loadRules` adds a check of their replacements.
   */
  readonly check: (cluster: GoalCluster) => Promise<string | undefined>;
  /**
   * A test that the learner can start once `check` passes, in a goal with several stages. Returns
   * what went wrong, or undefined if the stage is complete. If it's interrupted or times out, every
   * request and pause rejects.
   */
  readonly trial?: (
    cluster: GoalCluster,
    report: (progress: string) => void,
  ) => Promise<string | undefined>;
  /**
   * Runs after every trial, however it ended. Must be idempotent, and may run in a different
   * process than the trial did.
   */
  readonly stopTrigger?: (cluster: GoalCluster) => Promise<void>;
  /**
   * The calls to the learner's files that the debrief shows, with at most one entry per exercise.
   * They're recorded during this stage, and summarized when it's complete. If the next stage has the
   * same entry, its recording continues instead.
   */
  readonly decisions?: Decisions | readonly Decisions[];
}

/** The exports of a goal's `check.ts`, which include its first stage's rules. */
export interface GoalRules extends StageRules {
  readonly laterStages?: readonly StageRules[];
  /**
   * Runs before anything is created. Returns how the goal would conflict with the learner's objects
   * and what to do about it, or undefined if it can start.
   */
  readonly findConflict?: (cluster: GoalCluster) => Promise<string | undefined>;
  /**
   * Undoes changes that the goal label can't track, such as changes to a node. Must be idempotent
   * and handle a partial setup.
   */
  readonly cleanUp?: (cluster: GoalCluster) => Promise<void>;
  /**
   * For a starting state that's only in memory, returns whether a restart of the cluster has erased
   * it. The goal then no longer counts as set up, so the learner gets a fresh one when they return.
   */
  readonly isLostInRestart?: (cluster: GoalCluster) => Promise<boolean>;
  /**
   * A bug to inject into a component of the throwaway cluster. It lasts until that component is
   * restarted.
   */
  readonly mistake?: Mistake;
  /**
   * For a goal that's solved with files alone, returns whether the workspace has them. `--check` then
   * needs nothing else from the learner, so it sets the goal up and runs every remaining stage.
   */
  readonly hasProject?: (workspace: string) => boolean;
  /** How long a trial may take. Defaults to three. */
  readonly trialMinutes?: number;
  /** Set if a back-off is the puzzle, so that the check mustn't explain how to skip it. */
  readonly hidesBackOffs?: boolean;
  /** For an outage, the chain of causes that its debrief shows. */
  readonly causes?: readonly Cause[];
}

/** Returns the rules of one of a goal's stages, counting from 0. */
export function getStageRules(rules: GoalRules, index: number): StageRules {
  return rules.laterStages?.[index - 1] ?? rules;
}
