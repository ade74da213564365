/** What other programs write first: PDF, RTF, a page that a browser saved instead of a file. */
const otherFormats = /^(?:%PDF|\{\\rtf|\s*<(?:!doctype|html)\b)/i;

/** Why a file cannot hold a solution, whatever its name is; null when it can. */
export function whyUnfit(text: string): string | null {
  if (text.trim() === '') return "it's empty, possibly from an interrupted upload";
  return text.includes('\0') || otherFormats.test(text) ? "its content isn't TypeScript" : null;
}
