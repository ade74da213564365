/** What npm says of a package that it packed. */
export interface Packed {
  readonly filename: string;
  readonly files: readonly { readonly path: string }[];
}

/** Reads `npm pack --json`: a list until npm 11, an object by the packages' names from npm 12 on. */
export function readPacked(text: string): [Packed] {
  return Object.values(JSON.parse(text)) as [Packed];
}
