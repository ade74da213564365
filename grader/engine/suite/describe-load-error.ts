import { basename } from 'node:path';
import type { BuildFailure } from 'esbuild';
import { secretFiles } from '../../../exercises/index.ts';

/** Says why a suite failed to load. */
export function describeLoadError(error: Error & Partial<BuildFailure>): string {
  const [buildError] = error.errors ?? [];
  if (!buildError)
    return error.message
      .split('\n')[0]!
      .replace(/^(?:Error: )?(?:the suite failed to load: )?/, '');
  const { text, location } = buildError;
  if (!location) return text;
  const file = basename(location.file);
  return `line ${location.line}${file === secretFiles.suite ? '' : ` of ${file}`}: ${text}`;
}
