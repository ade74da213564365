import type { CommandUnknownOpts } from 'commander';
import { shells } from './scripts.ts';

/** The completion values that come from the course's content. */
export interface CompletionNames {
  readonly exercises: readonly string[];
  readonly lessons: readonly string[];
  readonly goals: readonly string[];
  /** Lists the kit's exports. It's a function so that they're only read when needed. */
  readonly types: () => Iterable<string>;
  readonly languages: readonly string[];
  readonly scenes: readonly string[];
  /** The exercises that have a guide. */
  readonly guides: readonly string[];
}

/**
 * Returns the completions for the last word, which may be partly typed. `words` are the arguments
 * after `course`.
 */
export function getCompletions(
  program: CommandUnknownOpts,
  words: readonly string[],
  names: CompletionNames,
): string[] {
  const prefix = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  return listCandidates(program, before, prefix, names)
    .filter((each) => each.startsWith(prefix))
    .sort();
}

function listCandidates(
  program: CommandUnknownOpts,
  before: readonly string[],
  prefix: string,
  names: CompletionNames,
) {
  const { command, rest } = resolveCommand(program, before);
  const choices = getOptionChoices(command, rest.at(-1));
  if (choices) return choices;
  if (prefix.startsWith('-')) return listFlags(command);
  if (command.commands.length > 0) return command.commands.map((subcommand) => subcommand.name());
  const position = rest.filter((word) => !word.startsWith('-')).length;
  if (command.name() === 'guide') return position === 0 ? names.guides : [];
  return listArgumentValues(
    command.registeredArguments.at(position) ?? lastVariadic(command),
    names,
  );
}

/** Returns the subcommand that the words select, and the remaining words. */
function resolveCommand(program: CommandUnknownOpts, words: readonly string[]) {
  let command = program;
  let depth = 0;
  for (const word of words) {
    const next = command.commands.find((subcommand) => subcommand.name() === word);
    if (!next) break;
    command = next;
    depth += 1;
  }
  return { command, rest: words.slice(depth) };
}

/**
 * Returns the choices for the option named by `word`, or undefined if it takes no value. An empty
 * array leaves the completion to the shell, as for directories.
 */
function getOptionChoices(
  command: CommandUnknownOpts,
  word: string | undefined,
): readonly string[] | undefined {
  const option = command.options.find(
    ({ long, short }) => word && (word === long || word === short),
  );
  if (!option || option.isBoolean()) return undefined;
  return option.argChoices ?? [];
}

function listFlags(command: CommandUnknownOpts): string[] {
  return [...command.options.flatMap(({ long }) => long ?? []), '--help'];
}

function lastVariadic(command: CommandUnknownOpts) {
  const last = command.registeredArguments.at(-1);
  return last?.variadic ? last : undefined;
}

function listArgumentValues(
  argument: CommandUnknownOpts['registeredArguments'][number] | undefined,
  names: CompletionNames,
) {
  if (!argument) return [];
  if (argument.name() === 'shell') return shells;
  if (argument.name() === 'tag') return [...names.languages, 'auto'];
  if (argument.name() === 'goal') return names.goals;
  if (argument.name() === 'type-or-exercise') return [...names.types(), ...names.exercises];
  if (argument.name() === 'scene') return names.scenes;
  if (/exercise|^name$/.test(argument.name())) return names.exercises;
  return /lesson/.test(argument.name()) ? names.lessons : [];
}
