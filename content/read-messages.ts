import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parseContentJson } from '../exercises/index.ts';
import { decodeText, originalLanguage } from '../text/index.ts';
import type { MessageCatalog } from '../text/messages.ts';

const pluralForm = v.exactOptional(v.string());
const MessagesSchema = v.record(
  v.string(),
  v.union(
    [
      v.string(),
      v.strictObject({
        zero: pluralForm,
        one: pluralForm,
        two: pluralForm,
        few: pluralForm,
        many: pluralForm,
        other: v.string(),
      }),
    ],
    'a string, or an object of plural forms that includes "other"',
  ),
);

/** Merges a language's message files. Returns undefined for English. Throws AuthorError. */
export function readMessages(root: string, language: string): MessageCatalog | undefined {
  if (language === originalLanguage) return undefined;
  return { language, messages: Object.assign({}, ...readMessageFiles(root, language).values()) };
}

/** Reads each file in `locales/<language>/`, keyed by its path. Throws AuthorError. */
export function readMessageFiles(
  root: string,
  language: string,
): Map<string, MessageCatalog['messages']> {
  const dir = join(root, 'locales', language);
  const names = existsSync(dir) ? readdirSync(dir).filter((name) => /^\w.*\.json$/.test(name)) : [];
  return new Map(
    names.sort().map((name) => {
      const file = join(dir, name);
      const json = decodeText(readFileSync(file));
      return [file, parseContentJson(MessagesSchema, json, file)];
    }),
  );
}
