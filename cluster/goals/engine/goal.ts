import type { Mistake } from '../../kubernetes/live/component-switches.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** What a computer can lack, and some goals cannot do without. */
export const goalNeeds = ['bubblewrap', 'helm', 'etcdctl', 'openssl'] as const;
export type GoalNeed = (typeof goalNeeds)[number];

/** A goal as its folder holds it. The texts are Markdown. */
export interface Goal {
  /** Its folder, and the namespace in which it is played: `bakery`. */
  readonly name: string;
  readonly title: string;
  /** Is something broken, or does the task describe something new? */
  readonly kind: 'repair' | 'build';
  /** Its place in the list. */
  readonly order: number;
  readonly level: 'easy' | 'medium' | 'hard';
  /** What a person has to reach. It names what can be seen, and not why. */
  readonly task: string;
  readonly hints: readonly string[];
  /** What happened inside, for those who have reached it. */
  readonly explanation: string;
  /** The exercises that build the parts of which the explanation tells. */
  readonly exercises: readonly string[];
  /** The id of the lesson that teaches what it needs. That lesson names the goal in turn. */
  readonly lesson: string;
  /** The name of its domain in the CKA; absent if that exam does not ask it. */
  readonly cka?: string | undefined;
  /** The same for the CKAD. */
  readonly ckad?: string | undefined;
  /** It does not start on a computer that lacks one of these. */
  readonly needs?: readonly GoalNeed[] | undefined;
  /** It breaks the control plane, so it is played on a cluster of its own. */
  readonly throwaway?: boolean | undefined;
  /** The address of the report about the outage that it retells. */
  readonly source?: string | undefined;
  /** With what it begins: the text of its objects.yaml; '' for nothing. */
  readonly objects: string;
}

/** What the `check.ts` of a goal exports. */
export interface GoalRules {
  /** Gives what is still missing, as a sentence that does not tell the cause; undefined when the goal is reached. */
  readonly check: (cluster: GoalCluster) => Promise<string | undefined>;
  /** Before anything is made: why the goal would harm what the learner has, and what to do; undefined if it can start. */
  readonly tellObstacle?: (cluster: GoalCluster) => Promise<string | undefined>;
  /** Takes back what no label can mark, such as a change of a node. It can be called twice, and after half of a set-up. */
  readonly leave?: (cluster: GoalCluster) => Promise<void>;
  /** Does what objects alone cannot say, once they are there. */
  readonly prepare?: (cluster: GoalCluster) => Promise<void>;
  /** What is wrong with a part of its throwaway cluster, until that part is started again. */
  readonly mistake?: Mistake;
}
