// The layout of the type service's virtual file system.

/** File contents by absolute path. */
export type FileContents = Readonly<Record<string, string>>;

export const kitFolder = '/kit';
export const libraryFolder = '/library';

/** The asset that contains the files of both directories. */
export const declarationsName = 'declarations.json';
