import type { BuildFailure } from 'esbuild';

/** Says why a suite failed to load. Only esbuild's errors have a location. */
export function describeLoadError(error: Error & Partial<BuildFailure>): string {
  const [buildError] = error.errors ?? [];
  if (!buildError)
    return error.message
      .split('\n')[0]!
      .replace(/^(?:Error: )?(?:the suite failed to load: )?/, '');
  const { text, location } = buildError;
  return location ? `line ${location.line}: ${text}` : text;
}
