import { type Markup, markup } from '../../text/index.ts';
import type { Lines } from '../similarity/likeness.ts';
import type { Similarities, SimilarPair } from '../similarity/similar.ts';
import { renderPage } from './page.ts';

const contextCap = 60;

/** What a class has in common, with the passages side by side. It accuses nobody: short exercises have few ways to be written. */
export function similarPage(
  title: string,
  { equal, references, pairs }: Similarities,
  least: number,
): string {
  const body = markup`<h1>${title}: similar submissions</h1>
<p class="quiet">Code from the stub and the reference solution is ignored. There are only a few ways to solve a short exercise, so read the matching code before you approach a student.</p>
<h2>Copies of the reference solution</h2>
<p class="quiet">Everyone who installs the course has it on their disk.</p>
${setsMarkup(references)}
<h2>Identical files</h2>
${setsMarkup(equal)}
<h2>Similar files (${percent(least)} or more)</h2>
${pairs.length === 0 ? markup`<p>None.</p>` : pairs.map(pairMarkup)}`;
  return renderPage(`${title}: similar submissions`, body);
}

function setsMarkup(sets: Similarities['equal']): Markup {
  if (sets.length === 0) return markup`<p>None.</p>`;
  const rows = sets.map(
    ({ exercise, learners }) =>
      markup`<tr><td>${exercise}</td><td class="text">${learners.join(', ')}</td></tr>`,
  );
  return markup`<div class="scroll"><table><thead><tr><th>Exercise</th><th>Students</th></tr></thead><tbody>${rows}</tbody></table></div>`;
}

function pairMarkup({ exercise, left, right, likeness, texts }: SimilarPair): Markup {
  const passages = likeness.passages.map(
    (passage) =>
      markup`<tr><td class="text"><pre>${numberLines(texts[0], passage.left)}</pre></td><td class="text"><pre>${numberLines(texts[1], passage.right)}</pre></td></tr>`,
  );
  return markup`<details><summary>${percent(likeness.similarity)} ${exercise}: ${left.join(', ')} and ${right.join(', ')}</summary>
<div class="scroll"><table><thead><tr><th>${left.join(', ')}</th><th>${right.join(', ')}</th></tr></thead><tbody>${passages}</tbody></table></div></details>`;
}

function numberLines(text: string, { from, to }: Lines): string {
  const lines = text.split('\n').slice(from - 1, to);
  const shown = lines.slice(0, contextCap).map((line, index) => `${from + index}  ${line}`);
  if (lines.length > contextCap) shown.push(`... ${lines.length - contextCap} more lines`);
  return shown.join('\n');
}

/** 0.914 -> 91% */
export function percent(share: number): string {
  return `${Math.round(share * 100)}%`;
}
