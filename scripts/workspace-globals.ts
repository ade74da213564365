/**
 * Declares what a learner's code can use beyond ES2023. It leaves out rare features, such as
 * Temporal, which not all of the site's browsers have. The course keeps this file up to date in
 * every workspace, which it can't do with a tsconfig.json that a learner has edited. Where a library
 * has two names, an editor with TypeScript 5 only knows the `esnext` one.
 *
 * A workspace deliberately has neither Node's types nor the browser's. With them, a learner who
 * forgot to import Kubernetes' `Node` or `Event` would get the global type of that name instead of
 * an error.
 */
export const workspaceGlobals = `/// <reference lib="es2024.collection" />
/// <reference lib="es2024.object" />
/// <reference lib="es2024.promise" />
/// <reference lib="es2024.regexp" />
/// <reference lib="es2024.string" />
/// <reference lib="esnext.array" />
/// <reference lib="esnext.collection" />
/// <reference lib="esnext.error" />
/// <reference lib="esnext.iterator" />
/// <reference lib="esnext.promise" />
/// <reference lib="es2025.regexp" />

// What \`using\` needs. TypeScript's own library would add DisposableStack, which some browsers lack.
interface SymbolConstructor {
  readonly dispose: unique symbol;
}
interface Disposable {
  [Symbol.dispose](): void;
}

/** Anything you print is shown next to the test that printed it. */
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

declare function atob(base64: string): string;
declare function btoa(bytes: string): string;

/** Encodes strings as UTF-8 bytes. */
interface TextEncoder {
  encode(text?: string): Uint8Array;
}
declare var TextEncoder: { new (): TextEncoder };

/** Decodes UTF-8 bytes into strings. */
interface TextDecoder {
  decode(bytes?: Uint8Array): string;
}
declare var TextDecoder: { new (encoding?: string, options?: { fatal?: boolean }): TextDecoder };

/** The decoded query parameters of a URL (the part after the ?). */
interface URLSearchParams extends Iterable<[string, string]> {
  get(name: string): string | null;
  getAll(name: string): string[];
  has(name: string, value?: string): boolean;
  set(name: string, value: string): void;
  append(name: string, value: string): void;
  delete(name: string, value?: string): void;
  sort(): void;
  keys(): IterableIterator<string>;
  values(): IterableIterator<string>;
  entries(): IterableIterator<[string, string]>;
  forEach(visit: (value: string, name: string) => void): void;
  readonly size: number;
}
declare var URLSearchParams: {
  new (query?: string | Record<string, string> | Iterable<readonly string[]>): URLSearchParams;
};


/** A parsed URL. A bare path needs a base: \`new URL('/api/v1/pods', 'http://host')\`. */
interface URL {
  href: string;
  protocol: string;
  host: string;
  hostname: string;
  port: string;
  pathname: string;
  search: string;
  hash: string;
  readonly origin: string;
  readonly searchParams: URLSearchParams;
}
declare var URL: { new (url: string, base?: string): URL; canParse(url: string, base?: string): boolean };
`;
