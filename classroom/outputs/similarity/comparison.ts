export interface ComparedFile {
  readonly name: string;
  readonly text: string;
}

/** A range of lines, one-based and inclusive. */
export interface LineRange {
  readonly from: number;
  readonly to: number;
}

/** The result of comparing two files. */
export interface Comparison {
  readonly left: string;
  readonly right: string;
  /** The fraction of their content that the files share, from 0 to 1. */
  readonly similarity: number;
  /** The matching passages, longest first. */
  readonly passages: readonly { readonly left: LineRange; readonly right: LineRange }[];
}

/** Compares files pairwise, ignoring code that appears in `template`. */
export type CompareFiles = (
  files: readonly ComparedFile[],
  template: string,
) => Promise<Comparison[]>;
