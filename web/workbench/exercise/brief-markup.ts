import type { Block } from '../../../content/index.ts';
import { parseStepNumber, type Step, translateStepTitle } from '../../../grader/index.ts';
import { type Line, type Markup, markup, plainText } from '../../../text/index.ts';
import { typeset } from '../../reading/typeset.ts';
import { type RenderContext, typesetSpan } from '../../reading/typeset-line.ts';

/** The start of a collapsible section of a brief. */
interface Heading {
  readonly title: string;
  readonly step?: number;
  /** The names of the functions that the step is about. */
  readonly functions?: Line;
  readonly isOpen?: boolean;
}

/** Renders a brief as an introduction, followed by a collapsible section for each step or heading. */
export function briefMarkup(
  blocks: readonly Block[],
  steps: readonly Step[],
  context: RenderContext,
): Markup {
  const sections: { heading?: Heading; body: Markup[] }[] = [{ body: [] }];
  for (const block of blocks) {
    const heading = parseHeading(block, steps);
    if (heading) sections.push({ heading, body: [] });
    else sections.at(-1)!.body.push(typeset(block, context));
  }
  return markup`${sections.map(({ heading, body }) => (heading ? sectionMarkup(heading, body) : body))}`;
}

/** Recognizes a Markdown heading, or a bold line such as "**Claiming** (step 2: `claimOf`)". */
function parseHeading(block: Block, steps: readonly Step[]): Heading | undefined {
  if (block.kind === 'heading') return { title: plainText(block.text) };
  if (block.kind !== 'paragraph') return undefined;
  const plainFrom = block.text.findIndex(({ as }) => !as?.includes('strong'));
  if (plainFrom < 0) {
    const title = translateStepTitle(plainText(block.text));
    const step = steps.find(({ groups }) => groups.map(translateStepTitle).includes(title))?.number;
    return { title, step, isOpen: !step };
  }
  const rest = block.text.slice(plainFrom);
  // A paragraph that goes on after the parentheses has text that a heading would lose.
  const step = /\p{Pe}$/u.test(plainText(rest)) && parseStepNumber(plainText(rest));
  if (!step) return undefined;
  const functions = rest.filter(({ as }) => as?.includes('code'));
  return { title: translateStepTitle(plainText(block.text.slice(0, plainFrom))), step, functions };
}

function sectionMarkup({ title, step, functions = [], isOpen }: Heading, body: Markup[]): Markup {
  const names = functions.map((name) => markup` ${typesetSpan(name)}`);
  return markup`<details${step ? markup` data-step="${step}"` : null}${isOpen ? markup` open` : null}>
<summary>${step ? markup`<span class="step-number">${step}</span>` : null}<h2>${title}</h2></summary>
${names.length > 0 && markup`<p class="functions">${names}</p>`}${body}</details>`;
}
