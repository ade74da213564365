/**
 * Returns an environment for a command under test, without the developer's settings. Unless the
 * test gives the command a home of its own, it uses the test file's data directory.
 */
export function createCleanEnvironment(env: Record<string, string> = {}): Record<string, string> {
  const {
    PATH = '',
    HOME = '',
    TMPDIR = '',
    NODE_COMPILE_CACHE = '',
    XDG_DATA_HOME = '',
  } = process.env;
  return {
    PATH,
    HOME,
    TMPDIR,
    NODE_COMPILE_CACHE,
    ...(env.HOME === undefined && { XDG_DATA_HOME }),
    ...env,
  };
}
