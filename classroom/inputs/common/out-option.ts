import { quoteShellArg } from '../../../platform/index.ts';
import { markup } from '../../../text/index.ts';

/** Stored questions can't name the class's folder, because it may be moved or copied. */
const placeholder = /--out FOLDER\b/g;

/** Formats the `--out` option of a suggested command. */
export function formatOutOption(folder: string): string {
  return `--out ${quoteShellArg(folder)}`;
}

/** Completes the commands in a question or a warning that's about to be shown. */
export function fillOutOption(text: string, folder: string): string {
  return text.replace(placeholder, () => formatOutOption(folder));
}

/** Like `fillOutOption`, for HTML. `folder` must be absolute, since a page has no working directory. */
export function fillOutOptionInPage(html: string, folder: string): string {
  return html.replace(placeholder, () => markup`${formatOutOption(folder)}`.text);
}
