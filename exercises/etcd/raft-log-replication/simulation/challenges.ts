import type { SafetyProperty } from 'course/kit';
import { msg, t } from '#simulation';
import type { Flaw, PeerView } from './peer.ts';

/**
 * An ungraded puzzle. One of Raft's safeguards is off, and the user has to arrange the failures
 * that it would have guarded against. The texts are marked with `msg`.
 */
export interface Challenge {
  readonly id: string;
  readonly label: string;
  readonly task: string;
  readonly hints: readonly string[];
  readonly flaw: Flaw;
  /** The property that the user has to violate. */
  readonly goal: SafetyProperty;
  /** Whether it starts with a settled leader, or with two candidates in the same term. */
  readonly opening: 'leader' | 'race';
  /** Says what the user has achieved in `{term}`. */
  readonly victory: string;
  /** Says why the safeguard exists. */
  readonly explanation: string;
  /** Says why `{voter}` refuses `{candidate}` once the safeguard is back on. */
  readonly refusal: string;
  /** Says that the opening has been wasted. Omit it if the user can win from any position. */
  describeSetback?(views: readonly PeerView[]): string | undefined;
}

const lostEntry = msg(
  "You broke Raft! The leader of term {term} is missing a committed entry, which it's going to overwrite.",
);

export const challenges: readonly Challenge[] = [
  {
    id: 'blind',
    label: msg('challenge 1: ignore logs'),
    task: msg(
      "Challenge 1: Voters now ignore the candidate's log. Elect a leader that's missing a committed entry.",
    ),
    hints: [
      msg('How could one node miss an entry that the other two commit?'),
      msg('That node has to ask for votes before any other node does.'),
    ],
    flaw: {
      misread: (request, log) => ({ ...request, index: log.lastIndex, logTerm: log.lastTerm }),
    },
    goal: 'Leader completeness',
    opening: 'leader',
    victory: lostEntry,
    explanation: msg(
      "That's why voters compare logs. A majority had the entry, so any majority of voters includes one that would refuse.",
    ),
    refusal: msg('Node {voter} refuses to vote for node {candidate}, whose log is behind its own.'),
  },
  {
    id: 'longest',
    label: msg('challenge 2: longest log'),
    task: msg(
      "Challenge 2: Voters now compare only the lengths of logs. Elect a leader that's missing a committed entry.",
    ),
    hints: [
      msg("Can a log be long, but hold little that's committed?"),
      msg("A leader that's cut off still accepts proposals."),
    ],
    flaw: { misread: (request, log) => ({ ...request, logTerm: log.lastTerm }) },
    goal: 'Leader completeness',
    opening: 'leader',
    victory: lostEntry,
    explanation: msg(
      "That's why voters compare the last terms first. Length only shows how much a leader accepted, while the last term shows how recent that leader was.",
    ),
    refusal: msg(
      'Node {voter} refuses to vote for node {candidate}, whose log is long enough but ends in an earlier term.',
    ),
  },
  {
    id: 'forgetful',
    label: msg('challenge 3: forget votes'),
    task: msg(
      'Challenge 3: A node now forgets its vote when it restarts. Elect two leaders in the same term.',
    ),
    hints: [
      msg('Both candidates need the same voter, one after the other.'),
      msg(
        "Make one request arrive late. Then keep the first winner's messages from the other two.",
      ),
    ],
    flaw: { misremember: (hardState) => ({ ...hardState, vote: 0 }) },
    goal: 'Election safety',
    opening: 'race',
    victory: msg('You broke Raft! Two nodes have won the election of term {term}.'),
    explanation: msg(
      "That's why a node saves its vote to disk. Two majorities always share a voter, but that only helps if the voter remembers.",
    ),
    refusal: msg(
      'Node {voter} refuses to vote for node {candidate}, because it remembers voting in this term.',
    ),
    describeSetback: (views) =>
      views.some(({ running, role, term }) => term === 0 || (running && isRacing(role, term)))
        ? undefined
        : t('Term 1 has no candidate left. Undo or start over to get that chance back.'),
  },
];

function isRacing(role: PeerView['role'], term: number): boolean {
  return role === 'candidate' && term === 1;
}
