export const homedir = (): string => '/nobody';
export const hostname = (): string => 'browser';
export const tmpdir = (): string => '/tmp';
export const platform = (): string => 'browser';
export const arch = (): string => 'none';
export const release = (): string => 'none';
export const setPriority = (): void => {};
export const type = (): string => 'Browser';
