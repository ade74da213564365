/** The result of `npm pack` for one package. */
export interface NpmPackResult {
  readonly filename: string;
  readonly files: readonly { readonly path: string }[];
}

/**
 * Parses `npm pack --json` output, which is an array up to npm 11 and an object keyed by package
 * name from npm 12.
 */
export function parseNpmPackOutput(text: string): [NpmPackResult] {
  return Object.values(JSON.parse(text)) as [NpmPackResult];
}
