/**
 * Declares the globals that a learner's code can use at runtime, beyond the language itself. A
 * workspace deliberately has neither Node's types nor the browser's. With them, a learner who
 * forgot to import Kubernetes' `Node` or `Event` would get the global type of that name instead of
 * an error.
 */
export const workspaceGlobals = `/** Anything you print is shown next to the test that printed it. */
interface Console {
  log(...data: unknown[]): void;
  info(...data: unknown[]): void;
  debug(...data: unknown[]): void;
  warn(...data: unknown[]): void;
  error(...data: unknown[]): void;
  trace(...data: unknown[]): void;
  /** Pass \`{ depth: null }\` to print every level of an object. */
  dir(
    item: unknown,
    options?: { depth?: number | null; maxArrayLength?: number | null; [option: string]: unknown },
  ): void;
  table(rows: unknown, columns?: readonly string[]): void;
  assert(condition: unknown, ...data: unknown[]): void;
  group(...data: unknown[]): void;
  groupCollapsed(...data: unknown[]): void;
  groupEnd(): void;
  count(label?: string): void;
  countReset(label?: string): void;
  time(label?: string): void;
  timeLog(label?: string, ...data: unknown[]): void;
  timeEnd(label?: string): void;
}
declare var console: Console;

interface ImportMeta {
  /** True if you ran this file with Node, and false while it's being graded. */
  main: boolean;
  url: string;
  filename: string;
  dirname: string;
}

/** Returns a deep copy that shares nothing with the original. */
declare function structuredClone<T>(value: T): T;

/** Encodes strings as UTF-8 bytes. */
interface TextEncoder {
  encode(text?: string): Uint8Array;
}
declare var TextEncoder: { new (): TextEncoder };

/** Decodes UTF-8 bytes into strings. */
interface TextDecoder {
  decode(bytes?: Uint8Array): string;
}
declare var TextDecoder: { new (): TextDecoder };

/** The decoded query parameters of a URL (the part after the ?). */
interface URLSearchParams extends Iterable<[string, string]> {
  get(name: string): string | null;
  getAll(name: string): string[];
  has(name: string): boolean;
}
declare var URLSearchParams: { new (query?: string): URLSearchParams };

/** A parsed URL. A bare path needs a base: \`new URL('/api/v1/pods', 'http://host')\`. */
interface URL {
  readonly pathname: string;
  readonly search: string;
  readonly searchParams: URLSearchParams;
}
declare var URL: { new (url: string, base?: string): URL };
`;
