import { Option } from 'commander';

/** In which workspace a command works. */
export const workspace = () =>
  new Option(
    '--workspace <dir>',
    'the workspace directory (default: the nearest parent with .course/, or else ./my-cluster)',
  );
