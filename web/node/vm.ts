// biome-ignore lint/security/noGlobalEval: `new Function` would shift the line numbers in stack traces.
const evaluate = globalThis.eval;

/** Puts the function header on the code's first line, so only that line's columns shift. */
export function compileFunction(
  code: string,
  parameters: readonly string[],
  { filename }: { readonly filename: string },
): unknown {
  return evaluate(`(function (${parameters}) {${code}\n})\n//# sourceURL=${filename}`);
}
