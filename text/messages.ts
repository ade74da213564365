// Translates user-facing strings, as gettext does: the English text stays in the code and serves as
// the message's id, so English needs no catalog. See locales/README.md.

/** A translation, or one for each of the language's plural categories. */
export type Message = string | (Partial<Record<Intl.LDMLPluralRule, string>> & { other: string });

/** A language's messages by id. It's plain data, so it can be sent to a worker. */
export interface MessageCatalog {
  readonly language: string;
  readonly messages: Readonly<Record<string, Message>>;
}

type Values = Readonly<Record<string, string | number>>;

// Simulations and scenes are bundled with their own copies of this module, which must all see the
// same catalog. Suites run in threads that never get one, so grades can't depend on it.
const thread = globalThis as { courseMessages?: MessageCatalog | undefined };

/** Sets this thread's language. `undefined` means English. */
export function setMessages(catalog: MessageCatalog | undefined): void {
  thread.courseMessages = catalog;
}

export function getMessages(): MessageCatalog | undefined {
  return thread.courseMessages;
}

/** Runs a synchronous function in another language. */
export function withMessages<T>(catalog: MessageCatalog | undefined, run: () => T): T {
  const previous = getMessages();
  setMessages(catalog);
  try {
    return run();
  } finally {
    setMessages(previous);
  }
}

/**
 * Translates a message and fills in its `{placeholders}`. An ambiguous id can start with a context,
 * as in `key::watch`, which is never shown.
 */
export function t(id: string, values?: Values): string {
  const message = findMessage(id) ?? stripContext(id);
  return interpolate(typeof message === 'string' ? message : message.other, values);
}

/** Translates a message that depends on `{count}`. Its id is the plural form. */
export function plural(one: string, other: string, count: number, values?: Values): string {
  const message = findMessage(other) ?? stripContext(count === 1 ? one : other);
  const text =
    typeof message === 'string'
      ? message
      : (message[new Intl.PluralRules(getMessages()!.language).select(count)] ?? message.other);
  return interpolate(text, { count, ...values });
}

/**
 * Marks a constant for translation. The language can change after a module loads, so pass the
 * constant to `t` when it's displayed.
 */
export function msg<const Id extends string>(id: Id): Id {
  return id;
}

/** Joins items as `a, b and c`, in the current language. */
export function joinWithAnd(items: readonly string[]): string {
  const last = items.at(-1) ?? '';
  if (items.length < 2) return last;
  return t('{others} and {last}', { others: joinItems(items.slice(0, -1)), last });
}

/** Joins items as `a, b, c`, in the current language. */
export function joinItems(items: readonly string[]): string {
  return items.join(t('items::, '));
}

/** Joins the non-empty sentences. Some languages put no space between them. */
export function joinSentences(sentences: readonly string[]): string {
  return sentences.filter(Boolean).join(t('sentences:: '));
}

/** Replaces each `{name}` placeholder with its value. */
export function interpolate(text: string, values?: Values): string {
  if (!values) return text;
  return text.replace(/\{(\w+)\}/g, (placeholder, name) =>
    Object.hasOwn(values, name) ? String(values[name]) : placeholder,
  );
}

function stripContext(id: string): string {
  return id.replace(/^[a-z]+::/, '');
}

function findMessage(id: string): Message | undefined {
  const messages = getMessages()?.messages;
  return messages && Object.hasOwn(messages, id) ? messages[id] : undefined;
}
