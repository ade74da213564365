// How Windows names programs.

type Environment = Readonly<Record<string, string | undefined>>;

/** The files that the name of a program can mean: `code` is `code.cmd`. */
export function withEndings(path: string, { PATHEXT = '.EXE;.CMD' }: Environment): string[] {
  return [path, ...PATHEXT.split(';').map((ending) => path + ending)];
}

/** The words of a command line. A backslash is part of a path, and only double quotes hold words together. */
export function splitWindowsWords(text: string): string[] {
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}

/** The environment without the Notepad that npm sets for people who chose no editor. Names are in capitals, because Windows writes `Path`. */
export function withoutNpmsEditor(env: Environment): Environment {
  const all = Object.fromEntries(
    Object.entries(env).map(([name, value]) => [name.toUpperCase(), value]),
  );
  const isNpms = all.NPM_COMMAND !== undefined && all.EDITOR === `${all.SYSTEMROOT}\\notepad.exe`;
  return isNpms ? { ...all, EDITOR: undefined } : env;
}
