import { basename } from 'node:path';
import { AuthorError, listLanguages, StaleError } from '../../exercises/index.ts';
import type { Message } from '../../text/messages.ts';
import { readMessageFiles, readMessages } from '../read-messages.ts';
import { extractMessages } from './extract-messages.ts';

/** Reports messages that are unused or duplicated, or whose placeholders differ from their id's. */
export function checkMessages(root: string): AuthorError[] {
  const used = extractMessages(root);
  return listLanguages(root).flatMap((language) => {
    try {
      return checkLanguage(root, language, used);
    } catch (error) {
      if (error instanceof AuthorError) return [error];
      throw error;
    }
  });
}

/** Returns the ids of the messages that a language lacks. Throws AuthorError. */
export function findMissingMessages(root: string, language: string): string[] {
  const { messages = {} } = readMessages(root, language) ?? {};
  return [...extractMessages(root)].filter((id) => !Object.hasOwn(messages, id));
}

function checkLanguage(root: string, language: string, used: ReadonlySet<string>): AuthorError[] {
  const errors: AuthorError[] = [];
  const fileById = new Map<string, string>();
  for (const [file, messages] of readMessageFiles(root, language)) {
    for (const [id, message] of Object.entries(messages)) {
      const report = (problem: string, fix: string, Finding = AuthorError): number =>
        errors.push(new Finding(file, JSON.stringify(id), problem, fix));
      if (!used.has(id))
        report("isn't in the code", 'update the id and its translation, or remove it', StaleError);
      if (fileById.has(id)) report(`is also in ${fileById.get(id)}`, 'keep only one');
      for (const problem of comparePlaceholders(id, message))
        report(problem, 'use the same placeholders as the English text');
      fileById.set(id, basename(file));
    }
  }
  return errors;
}

/** A plural form may spell out its count, as in "one file". */
function comparePlaceholders(id: string, message: Message): string[] {
  const isPlural = typeof message !== 'string';
  const findOnlyIn = (text: string, other: string): string[] =>
    (text.match(/\{\w+\}/g) ?? []).filter(
      (name) => !other.includes(name) && !(isPlural && name === '{count}'),
    );
  return (isPlural ? Object.values(message) : [message]).flatMap((text) => [
    ...findOnlyIn(id, text).map((name) => `lacks ${name}`),
    ...findOnlyIn(text, id).map((name) => `has the unknown placeholder ${name}`),
  ]);
}
