import type { ClusterPicture } from './cluster-picture.ts';
import type { Panel } from './panel.ts';
import type { Line } from './picture.ts';

/**
 * An interactive simulation of one cluster component, which the user can step through and disrupt.
 * `Part` is the exercise's module: the reference solution, or the learner's file once it passes.
 *
 * A run must depend only on its parts, its seed and its inputs. It can't read the clock, use
 * randomness other than `seededRandom(seed)`, or keep state outside the run. That way, replaying
 * the inputs on a new run reproduces any moment.
 */
export interface Simulation<Part, Others = Record<string, never>> {
  /** Mark the title and `about` with `msg`. The viewer translates them. */
  readonly title: string;
  /** One or two sentences on what the user will see and what to try. */
  readonly about: string;
  /** The ids of other exercises whose modules it needs, such as `etcd/raft-leader-election`. */
  readonly uses?: readonly string[];
  /**
   * Set if the parts call each other too often to run in separate sandboxes. If any part is the
   * learner's, the whole simulation then runs in one sandbox.
   */
  readonly needsSingleSandbox?: true;
  /**
   * Starts a run. `others` holds every part by exercise id, including those in `uses`. Each is the
   * reference solution or the learner's file.
   */
  begin(part: Part, seed: number, others: Others): SimulationRun;
}

/**
 * A run of a simulation. If a part throws an error that the run doesn't handle, the run ends and
 * the player reports the error.
 */
export interface SimulationRun {
  /** Advances the simulation by one step. */
  step(): void;
  /** Returns the user's choices, always in the same order. An unavailable choice has a `why`. */
  choices(): readonly Choice[];
  /** Applies a choice, which must be one of `choices()` and have no `why`. */
  choose(id: string): void;
  /** Returns the current state as plain data. */
  frame(): Frame;
}

/** An action that the user can take. */
export interface Choice {
  /** Lowercase words joined by `-`, such as `kill-2`. An action keeps its id throughout the run. */
  readonly id: string;
  /** The action as an imperative, such as "kill node 2". */
  readonly label: string;
  /** Why the choice is unavailable. Absent if it's available. */
  readonly why?: string;
  /**
   * The name of the one node, Pod, card or table row that the choice acts on, as the frame spells
   * it. For a Raft member, it's the id. The site offers the choice there, in the picture.
   */
  readonly target?: string;
}

/** What the user sees at one moment. */
export interface Frame {
  /**
   * What happened in the last step or choice, in full sentences that make sense without the
   * picture. Never empty.
   */
  readonly sentences: readonly string[];
  /** The current section's heading, in a long simulation. */
  readonly chapter?: string;
  /** The id of the exercise whose part acted, if a simulation with several parts knows it. */
  readonly part?: string;
  /**
   * No larger than `pictureSize`. It shows nothing that the sentences haven't mentioned at some
   * point.
   */
  readonly picture: readonly Line[];
  /**
   * The data behind `picture`, if it shows a cluster. `showCluster` returns both. A player can use
   * this to draw the cluster itself.
   */
  readonly cluster?: ClusterPicture;
  /** The data behind any other `picture`. The site draws these instead of the text. */
  readonly panels?: readonly Panel[];
  /** Set while the user plays a challenge. */
  readonly challenge?: ChallengeStatus;
  /** Why the run has ended. Absent while it can continue. */
  readonly over?: string;
  /** Set if the run ended because the parts failed to reach the expected state. */
  readonly broken?: true;
}

/** A puzzle within a simulation, which the user starts with a choice. */
export interface ChallengeStatus {
  /** Starting over returns to the first frame that has this id. */
  readonly id: string;
  /** Stays on screen: the task and any open hints, or what a win has shown. */
  readonly text: string;
  readonly isWon: boolean;
}
