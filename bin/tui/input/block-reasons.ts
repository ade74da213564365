import type { Reason } from './key.ts';
import type { GoOnFacts, MoveFacts, PlayFacts, SearchFacts, StepFacts } from './key-facts.ts';

// Why a key that several screens have cannot work now.

function allInView({ atTop, atEnd }: MoveFacts): Reason {
  return atTop && atEnd && "There's nothing to scroll.";
}

export function isEnd(facts: MoveFacts): Reason {
  return allInView(facts) || (facts.atEnd && "You're already at the end.");
}

export function isTop(facts: MoveFacts): Reason {
  return allInView(facts) || (facts.atTop && "You're already at the top.");
}

export function nothingFound({ matches }: SearchFacts): Reason {
  if (matches === 0) return 'No matches.';
  return matches === null && 'No search yet. Press / to start one.';
}

export function isLast({ after }: StepFacts): Reason {
  return !after && 'This is the last step of the course.';
}

export function isFirst({ before }: StepFacts): Reason {
  return !before && 'This is the first step of the course.';
}

export function noSimulation({ simulation }: PlayFacts): Reason {
  return !simulation && "There's no simulation here.";
}

export function nothingNext({ next }: GoOnFacts): Reason {
  return !next && "You've finished everything.";
}
