import { basename } from 'node:path';
import type { Container } from 'course/kit';
import { expandVariables } from './expand-variables.ts';
import type { Image } from './image.ts';

/** Returns a container's command line. Its `command` and `args` override the image's defaults. */
export function containerCommand(
  { command = [], args = [] }: Container,
  image: Image,
  /** The command line of our built-in program for the image, if there is one. */
  builtInCommand: readonly string[],
  env: Readonly<Record<string, string>>,
): string[] {
  const defaults = commandOf(image, builtInCommand, replacesServer(args));
  const expanded = [...command, ...args].map((word) => expandVariables(word, env));
  // Manifests use the real image's path, where the program is in the root directory.
  if (expanded[0]?.replace(/^\//, '') === image.runs)
    return [...builtInCommand, ...expanded.slice(1)];
  if (startsImageProgram(expanded, image)) return [...builtInCommand, ...expanded.slice(1)];
  if (command.length > 0) return relocateScripts(expanded, image);
  return [...defaults.entrypoint, ...(args.length > 0 ? expanded : defaults.args)];
}

/** Returns whether a command line starts the image's own program, as in `./podinfo --port=80`. */
export function startsImageProgram(
  [first = '']: readonly string[],
  { commands = [] }: Image,
): boolean {
  return commands.includes(basename(first));
}

/**
 * Rewrites script paths in an `sh -c` string so that they also work without isolation, where the
 * image's files are under `$POD_FILES`.
 */
function relocateScripts(words: readonly string[], { files = {} }: Image): string[] {
  const scripts = Object.keys(files).filter((path) => path.endsWith('.sh'));
  const relocate = (path: string) => (scripts.includes(path) ? `"\${POD_FILES-}"${path}` : path);
  return words.map((word, i) =>
    /^-[a-z]*c$/.test(words[i - 1] ?? '') ? word.replace(/(?<=^|\s)\/[\w./-]+/g, relocate) : word,
  );
}

function commandOf({ runs }: Image, builtInCommand: readonly string[], isReplaced: boolean) {
  if (typeof runs === 'object' && !('site' in runs)) return runs;
  // The real agnhost has an entrypoint, so arguments don't replace it.
  return { entrypoint: isReplaced && runs !== 'agnhost' ? [] : builtInCommand, args: [] };
}

/**
 * Returns whether the arguments are a command that replaces the image's program, such as `env`,
 * rather than flags such as `--port=80`.
 */
export function replacesServer(args: readonly string[] = []): boolean {
  return args.length > 0 && !args[0]!.startsWith('-');
}
