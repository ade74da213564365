// Handles the differences in how Windows names and finds executables.

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Lists the files that a command name can refer to, based on PATHEXT. For example, `code` may be
 * `code.cmd`.
 */
export function withExecutableExtensions(
  path: string,
  { PATHEXT = '.EXE;.CMD' }: Environment,
): string[] {
  return [path, ...PATHEXT.split(';').map((extension) => path + extension)];
}

/**
 * Splits a Windows command line into arguments. Backslashes are literal, and only double quotes
 * group words.
 */
export function splitWindowsArgs(text: string): string[] {
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}

/**
 * Removes the EDITOR=notepad.exe that npm sets for users who chose no editor. In that case,
 * variable names are also uppercased, because Windows uses `Path`.
 */
export function withoutNpmDefaultEditor(env: Environment): Environment {
  const uppercased = Object.fromEntries(
    Object.entries(env).map(([name, value]) => [name.toUpperCase(), value]),
  );
  const isNpmDefault =
    uppercased.NPM_COMMAND !== undefined &&
    uppercased.EDITOR === `${uppercased.SYSTEMROOT}\\notepad.exe`;
  return isNpmDefault ? { ...uppercased, EDITOR: undefined } : env;
}
