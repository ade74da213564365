import { escapeUnprintable, workflowCommand } from './escape-control-chars.ts';

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** HTML or XML that is safe to insert into a page. Create it with the `markup` template tag. */
export class Markup {
  constructor(readonly text: string) {}
}

type Interpolation = Markup | string | number | null | false | readonly Interpolation[];

/**
 * A template tag for HTML and XML that escapes every interpolated string, so that learner input can
 * never become markup.
 */
export function markup(strings: TemplateStringsArray, ...values: readonly Interpolation[]): Markup {
  const parts = values.map(renderValue);
  return new Markup(String.raw({ raw: strings }, ...parts));
}

function renderValue(value: Interpolation): string {
  if (value instanceof Markup) return value.text;
  if (value === null || value === false) return '';
  if (Array.isArray(value)) return value.map(renderValue).join('');
  return escapeMarkup(String(value));
}

/**
 * Escapes text for element content or a quoted attribute. Characters that XML doesn't allow become
 * visible escapes. A report may be printed in a CI log, so no line can start a workflow command.
 */
function escapeMarkup(text: string): string {
  return escapeUnprintable(text)
    .replace(/\r\n?/g, '\n')
    .replace(/[&<>"']/g, (char) => entities[char]!)
    .replace(
      workflowCommand,
      (_, margin: string, first: string) => `${margin}&#${first.charCodeAt(0)};`,
    );
}
