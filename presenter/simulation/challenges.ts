// The optional rows of the map. They aren't in the outline, so they never count toward a milestone,
// the time left or what's next.
import { isReached, type OutlineItem, type Progress } from '../../learner/index.ts';
import { msg, t } from '../../text/messages.ts';
import type { SavedRun } from './simulation-state.ts';

/** The election exercise shares this simulation, but the challenges need both lessons. */
export const exerciseWithChallenges = 'etcd/raft-log-replication';

/** An ungraded puzzle in the Raft simulation. */
export interface Challenge {
  /** The id of the choice that starts it. */
  readonly id: string;
  readonly title: string;
}

const challengeTitles = {
  blind: msg('Raft challenge 1: Ignore logs'),
  longest: msg('Raft challenge 2: Longest log'),
  forgetful: msg('Raft challenge 3: Forget votes'),
};

/** The wording that every front end's map shares. */
export const challengeWords = {
  heading: () => t('Raft challenges'),
  about: () => t("One of Raft's safeguards is off. Arrange the failures that break it."),
  status: (isWon: boolean) => (isWon ? t('challenge::won') : t('exercise::optional')),
};

/** Lists the challenges that go with these items, such as a milestone's. */
export function listChallenges(items: readonly OutlineItem[]): Challenge[] {
  if (!items.some(({ id }) => id === exerciseWithChallenges)) return [];
  return Object.entries(challengeTitles).map(([id, title]) => ({ id, title: t(title) }));
}

/** Returns the name of a goal that goes with these items, without being their checkpoint's task. */
export function findOptionalGoal(items: readonly OutlineItem[]): string | undefined {
  return items.some(({ id }) => id === 'kubelet/image-store') ? 'shipyard' : undefined;
}

/** A win is stored as a reached goal of this name, which earlier versions keep and merge too. */
export function getWinName(challenge: string): string {
  return `challenge/${challenge}`;
}

export function hasWon(challenge: string, progress: Progress): boolean {
  return isReached({ name: getWinName(challenge) }, progress);
}

/** Returns the part of a run that makes it open at the start of a challenge. */
export function atChallenge(id: string): Pick<SavedRun, 'inputs' | 'position'> {
  return { inputs: [{ do: 'choose', id }], position: 1 };
}
