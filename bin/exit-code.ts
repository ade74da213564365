/** The CLI's exit codes. */
export const exitCode = {
  success: 0,
  notPassed: 1,
  usage: 2,
  internalError: 70,
  cancelled: 130,
} as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];

/**
 * Receives the exit code of a command that finishes without throwing but may still exit nonzero.
 */
export type SetExitCode = (code: ExitCode) => void;
