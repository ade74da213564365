import type stringWidth from 'string-width';

const printable = /^[\x20-\x7e]*$/;
let measure: typeof stringWidth | undefined;

/**
 * Replaces string-width in dist/, and loads the real package only for non-ASCII text. Its Unicode
 * setup would take a sixth of the run time of `course list`, and nearly everything Ink measures is
 * ASCII.
 */
export default function width(...[text, options]: Parameters<typeof stringWidth>): number {
  if (printable.test(text)) return text.length;
  measure ??= (require('../node_modules/string-width/index.js') as { default: typeof stringWidth })
    .default;
  return measure(text, options);
}
