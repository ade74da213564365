/**
 * The signatures of other formats: PDF, RTF, and a web page that a browser saved instead of the
 * file.
 */
const otherFormats = /^(?:%PDF|\{\\rtf|\s*<(?:!doctype|html)\b)/i;

/** Returns the reason why a file's content can't be a solution, or null if it can. */
export function validateSourceText(text: string): string | null {
  if (text.trim() === '') return "it's empty, possibly from an interrupted upload";
  return text.includes('\0') || otherFormats.test(text) ? "its content isn't TypeScript" : null;
}
