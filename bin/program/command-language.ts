import type { CommandUnknownOpts } from 'commander';
import { UsageError } from '../../platform/index.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';

/** The tools for teachers, authors and maintenance, and those that imitate real programs. */
const englishCommandPattern =
  /^(class|author|completion|doctor|cluster (?!(up|down|status|shell|load|logs|goal|drill)$))/;

/** With an unknown COURSE_LANGUAGE, these use English, because scripts rely on them to succeed. */
const lenientCommands = ['hand-in', 'types', 'update', 'cluster logs'];

/** Switches to the learner's language, unless the command stays in English or prints for a program. */
export function activateLanguageFor(command: CommandUnknownOpts): void {
  const { json, reporter = 'text', workspace } = command.opts();
  if (json || reporter !== 'text' || englishCommandPattern.test(getPath(command))) return;
  try {
    activateLanguage(getCurrentLanguage(workspace as string | undefined));
  } catch (error) {
    if (!(error instanceof UsageError && lenientCommands.includes(getPath(command)))) throw error;
  }
}

function getPath(command: CommandUnknownOpts): string {
  return command.parent?.parent ? `${getPath(command.parent)} ${command.name()}` : command.name();
}
