import { type Markup, markup } from '../../../text/index.ts';
import type { LineRange } from '../similarity/comparison.ts';
import type { SharedFile, Similarities, SimilarPair } from '../similarity/find-similarities.ts';
import { renderPage } from './page.ts';

const maxPassageLines = 60;

/**
 * Renders the similarity report, with matching passages side by side. It's careful not to accuse
 * anyone, because a short exercise has few possible solutions.
 */
export function renderSimilarityPage(
  title: string,
  { equal, references, pairs }: Similarities,
  minSimilarity: number,
): string {
  const body = markup`<h1>${title}: similar submissions</h1>
<p class="quiet">Code from the stub and the reference solution is ignored. There are only a few ways to solve a short exercise, so read the matching code before you approach a student.</p>
<h2>Copies of the reference solution</h2>
<p class="quiet">Everyone who installs the course has it on their disk.</p>
${renderSets(references)}
<h2>Identical files</h2>
${renderSets(equal)}
<h2>Similar files (${formatPercent(minSimilarity)} or more)</h2>
${pairs.length === 0 ? markup`<p>None.</p>` : pairs.map(renderPair)}`;
  return renderPage(`${title}: similar submissions`, body);
}

function renderSets(sets: readonly SharedFile[]): Markup {
  if (sets.length === 0) return markup`<p>None.</p>`;
  const rows = sets.map(
    ({ exercise, learners }) =>
      markup`<tr><td>${exercise}</td><td class="text">${learners.join(', ')}</td></tr>`,
  );
  return markup`<div class="scroll"><table><thead><tr><th>Exercise</th><th>Students</th></tr></thead><tbody>${rows}</tbody></table></div>`;
}

function renderPair({ exercise, left, right, comparison, texts }: SimilarPair): Markup {
  const passages = comparison.passages.map(
    (passage) =>
      markup`<tr><td class="text"><pre>${formatPassage(texts[0], passage.left)}</pre></td><td class="text"><pre>${formatPassage(texts[1], passage.right)}</pre></td></tr>`,
  );
  return markup`<details><summary>${formatPercent(comparison.similarity)} ${exercise}: ${left.join(', ')} and ${right.join(', ')}</summary>
<div class="scroll"><table><thead><tr><th>${left.join(', ')}</th><th>${right.join(', ')}</th></tr></thead><tbody>${passages}</tbody></table></div></details>`;
}

function formatPassage(text: string, { from, to }: LineRange): string {
  const lines = text.split('\n').slice(from - 1, to);
  const shown = lines.slice(0, maxPassageLines).map((line, index) => `${from + index}  ${line}`);
  if (lines.length > maxPassageLines)
    shown.push(`... ${lines.length - maxPassageLines} more lines`);
  return shown.join('\n');
}

/** Formats a ratio as a whole percentage: 0.914 becomes `91%`. */
function formatPercent(ratio: number): string {
  return `${Math.round(ratio * 100)}%`;
}
