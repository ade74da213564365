import { parseStepNumber, translateStepTitle } from '../../grader/index.ts';
import { type MessageCatalog, withMessages } from '../../text/messages.ts';

/** In a brief, bold text at the start of a line is the heading of the rules below it. */
const headingPattern = /^\*\*(.+?)\*\*(.*)/gm;

/**
 * Normalizes a brief's bold headings, so that they can be compared across languages. A title becomes
 * the catalog's translation, which makes that and the English title the only ones that match.
 */
export class BriefHeadings {
  private readonly titles: ReadonlyMap<string, string>;

  /** `stepTitles` has the English titles of the exercise's steps and test groups. */
  constructor(stepTitles: readonly string[], catalog: MessageCatalog | undefined) {
    this.titles = new Map(
      stepTitles.flatMap((title) => {
        const translated = withMessages(catalog, () => translateStepTitle(title));
        return [
          [title, translated],
          [translated, translated],
        ];
      }),
    );
  }

  /** A heading that names neither a step nor a test group can be translated freely. */
  read(markdown: string): string[] {
    return Array.from(markdown.matchAll(headingPattern), ([, bold, rest]) => {
      const title = this.titles.get(bold!);
      const step = parseStepNumber(rest!);
      return step === undefined ? `**${title ?? '…'}**` : `**${title ?? bold}** (step ${step})`;
    });
  }
}
