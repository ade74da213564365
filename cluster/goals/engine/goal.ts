import type { Mistake } from '../../kubernetes/live/component-switches.ts';
import type { Decisions } from './decisions.ts';
import type { GoalCluster } from './goal-cluster.ts';
import type { OutageRules } from './outage/outage-rules.ts';

/** Tools that some goals require and that may not be installed. */
export const goalNeeds = ['bubblewrap', 'helm', 'etcdctl', 'openssl'] as const;
export type GoalNeed = (typeof goalNeeds)[number];

/**
 * A hands-on task in a live cluster, loaded from its directory in cluster/goals. The text fields
 * are Markdown.
 */
export interface Goal {
  /** The name of both its directory and its namespace, such as `bakery`. */
  readonly name: string;
  readonly title: string;
  /** Whether the learner fixes something broken, builds something new or handles an outage. */
  readonly kind: 'repair' | 'build' | 'outage';
  /** Its position in the list of goals. */
  readonly order: number;
  readonly level: 'easy' | 'medium' | 'hard';
  /** What the learner has to achieve. It describes symptoms, not causes. */
  readonly task: string;
  /** Whether it involves Pods that a controller can replace, so that the solution has to last. */
  readonly hasWorkloads?: boolean;
  readonly hints: readonly string[];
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
  /** Whether it breaks the control plane and therefore runs in a temporary cluster. */
  readonly throwaway?: boolean | undefined;
  /** The URL of the outage report that it's based on. */
  readonly source?: string | undefined;
  /** The contents of its objects.yaml, which holds the initial objects, or '' if there are none. */
  readonly objects: string;
}

/** The exports of a goal's `check.ts`. */
export interface GoalRules {
  /**
   * Returns a sentence that says what's still wrong without revealing the cause, or undefined if
   * the goal is reached. It only has to look at the current Pods, because `loadRules` adds a check
   * of their replacements.
   */
  readonly check: (cluster: GoalCluster) => Promise<string | undefined>;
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
  /** Runs after the objects are created, for setup steps that a manifest can't express. */
  readonly prepare?: (cluster: GoalCluster) => Promise<void>;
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
  /** For a checkpoint's goal, the calls to the learner's code that are shown afterward. */
  readonly decisions?: Decisions;
  /** Set if a back-off is the puzzle, so that the check mustn't explain how to skip it. */
  readonly hidesBackOffs?: boolean;
  /** For an outage, what follows once `check` finds that service is restored. */
  readonly outage?: OutageRules;
}
