/** Thrown for source that the site can't compile. The line is 1-based, and the column 0-based. */
export class CompileError extends Error {
  constructor(
    message: string,
    readonly line: number,
    readonly column: number,
  ) {
    // Sucrase and acorn put the position into their messages too.
    super(message.replace(/^Error transforming .*?: | \(\d+:\d+\)$/g, ''));
  }
}
