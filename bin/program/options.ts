import { Option } from 'commander';

/** Creates the `--workspace` option. */
export const workspaceOption = () =>
  new Option(
    '--workspace <dir>',
    'the workspace directory (default: the nearest parent with .course/, or else ./my-cluster)',
  );
