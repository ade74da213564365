import { UsageError } from '../../../platform/index.ts';

/** Tells a mistake in a chart or its values as wrong usage; anything else is the course's own. */
export function orUsageError(error: Error & { readonly fix?: string }): never {
  if (error.fix === undefined) throw error;
  throw new UsageError(error.message, error.fix);
}
