import type { Command } from 'commander';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';

/** The tools for teachers, authors and maintenance, and those that imitate real programs. */
const englishCommandPattern =
  /^(class|author|completion|doctor|cluster (?!(up|down|status|shell|goal|drill)$))/;

/** Switches to the learner's language, unless the command stays in English or prints for a program. */
export function activateLanguageFor(command: Command): void {
  const { json, reporter = 'text', workspace } = command.opts();
  if (json || reporter !== 'text' || englishCommandPattern.test(getPath(command))) return;
  activateLanguage(getCurrentLanguage(workspace));
}

function getPath(command: Command): string {
  return command.parent?.parent ? `${getPath(command.parent)} ${command.name()}` : command.name();
}
