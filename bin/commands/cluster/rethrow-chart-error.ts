import { UsageError } from '../../../platform/index.ts';

/**
 * Rethrows a mistake in a chart or its values as a UsageError. Any other error is our own bug and
 * is rethrown unchanged.
 */
export function rethrowChartError(error: Error & { readonly fix?: string }): never {
  if (error.fix === undefined) throw error;
  throw new UsageError(error.message, error.fix);
}
