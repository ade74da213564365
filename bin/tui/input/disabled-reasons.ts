import type { DisabledReason } from './key-binding.ts';
import type {
  ContinueKeyContext,
  MoveKeyContext,
  PlayKeyContext,
  SearchKeyContext,
  StepKeyContext,
} from './key-context.ts';

// Checks for key bindings that several screens share. Each returns the reason why the key is
// disabled, or false.

function ifNothingToScroll({ atTop, atEnd }: MoveKeyContext): DisabledReason {
  return atTop && atEnd && "There's nothing to scroll.";
}

export function ifAtEnd(keyContext: MoveKeyContext): DisabledReason {
  return ifNothingToScroll(keyContext) || (keyContext.atEnd && "You're already at the end.");
}

export function ifAtTop(keyContext: MoveKeyContext): DisabledReason {
  return ifNothingToScroll(keyContext) || (keyContext.atTop && "You're already at the top.");
}

export function ifNoMatches({ matches }: SearchKeyContext): DisabledReason {
  if (matches === 0) return 'No matches.';
  return matches === null && 'No search yet. Press / to start one.';
}

export function ifLastStep({ hasNext }: StepKeyContext): DisabledReason {
  return !hasNext && 'This is the last step of the course.';
}

export function ifFirstStep({ hasPrevious }: StepKeyContext): DisabledReason {
  return !hasPrevious && 'This is the first step of the course.';
}

export function ifNoSimulation({ hasSimulation }: PlayKeyContext): DisabledReason {
  return !hasSimulation && "There's no simulation here.";
}

export function ifAllFinished({ hasUnfinished }: ContinueKeyContext): DisabledReason {
  return !hasUnfinished && "You've finished everything.";
}
