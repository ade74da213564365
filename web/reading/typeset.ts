// Renders Markdown blocks as HTML. content/typeset/typeset.ts renders the same blocks for
// terminals.

import stringWidth from 'string-width';
import type { Block, ListItem, TryStep } from '../../content/index.ts';
import {
  deferBackgroundOutput,
  experimentBlocks,
  highlight,
  toneLabels,
} from '../../content/index.ts';
import { type Line, Markup, markup, plainText } from '../../text/index.ts';
import { t, withMessages } from '../../text/messages.ts';
import { installAddress, simulationAddress } from '../frame/addresses.ts';
import { interpolateHtml } from '../frame/format-text.ts';
import { playFirstFrame } from '../simulation/build.ts';
import { simulationMarkup } from '../simulation/simulation-markup.ts';
import { type RenderContext, typesetLine, typesetSpan } from './typeset-line.ts';

type BlockOf<Kind> = Extract<Block, { kind: Kind }>;

export function typeset(block: Block, context: RenderContext): Markup {
  switch (block.kind) {
    case 'heading':
      return markup`<h${block.level}>${typesetLine(block.text, context)}</h${block.level}>`;
    case 'paragraph':
      return markup`<p>${typesetLine(block.text, context)}${installNote(block.text, context)}</p>`;
    case 'list':
      return typesetList(block, context);
    case 'table':
      return typesetTable(block, context);
    case 'code':
      return markup`<pre tabindex="0"><code>${typesetCode(block)}</code></pre>`;
    case 'diagram':
      return typesetDiagram(block);
    case 'callout':
      return markup`<div class="callout ${block.tone}" role="note"><strong>${t(toneLabels[block.tone])}</strong>${typesetAll(block.blocks, context)}</div>`;
    case 'quote':
      return markup`<blockquote>${typesetAll(block.blocks, context)}</blockquote>`;
    case 'simulation':
      // The player is in the page's language, even in an untranslated lesson.
      return markup`${withMessages(context.course.words.catalog, () => typesetSimulation(block, context))}${typesetExperiment(block, context)}`;
    case 'try':
      return typesetTry(block.steps, context);
    case 'quiz':
      throw new Error('A quiz is typeset from its questions, and only at the left margin.');
    case 'rule':
      return markup`<hr>`;
  }
}

function typesetAll(blocks: readonly Block[], context: RenderContext): Markup[] {
  return blocks.map((block) => typeset(block, context));
}

/** Renders a diagram without its indentation. The stylesheet scales its columns to fit the page. */
function typesetDiagram({ text, alt }: BlockOf<'diagram'>): Markup {
  const indent = Math.min(...(text.match(/^ *(?=\S)/gm) ?? []).map(({ length }) => length));
  const lines = text.split('\n').map((line) => line.slice(indent));
  const columns = Math.max(...lines.map((line) => stringWidth(line)));
  return markup`<div class="diagram" style="--columns: ${columns}"><pre tabindex="0" role="img" aria-label="${alt}">\n${alignGlyphs(lines.join('\n'))}</pre></div>`;
}

/** Renders a simulation's first frame. The page's script takes it from there. */
function typesetSimulation(
  { id, experiment }: BlockOf<'simulation'>,
  context: RenderContext,
): Markup {
  const { words, simulations } = context.course;
  const prepared = simulations.get(id)!;
  const { initialState } = experiment
    ? playFirstFrame(id, prepared.asset, words.catalog, experiment)
    : prepared;
  const player = simulationMarkup(initialState);
  const script =
    experiment !== undefined && markup` data-experiment="${JSON.stringify(experiment)}"`;
  return markup`<figure data-simulation="${id}"${script}${context.words.langAttribute(words.language)}>${player}
<figcaption><noscript>${t('This is the simulation’s first frame. Turn on JavaScript to play it.')}</noscript> <a href="${context.link(simulationAddress(id))}">${t('Run it with your code')}</a></figcaption></figure>`;
}

/** Spells out an experiment, for print and for readers without JavaScript. */
function typesetExperiment({ experiment }: BlockOf<'simulation'>, context: RenderContext) {
  if (!experiment) return false;
  const { tasks, results } = experimentBlocks(experiment);
  return markup`<div class="experiment-text">${typeset(tasks, context)}<details><summary>${t('What you should see:')}</summary>${typeset(results, context)}</details></div>`;
}

function installNote(text: Line, context: RenderContext): Markup | false {
  return (
    plainText(text).includes('npx course') &&
    markup` <small>${withInstallLink(t('(These commands need <a href="{install}">the installed course</a>.)'), context)}</small>`
  );
}

function withInstallLink(html: string, { link }: RenderContext): Markup {
  return interpolateHtml(html, { install: link(installAddress) });
}

/**
 * Renders a transcript. With `hidesOutput`, the stylesheet shows the output only once a checkbox is
 * checked. A `<details>` can't do that, because the output is interleaved with the commands.
 */
export function typesetTry(
  steps: readonly TryStep[],
  context: RenderContext,
  { hidesOutput = false } = {},
): Markup {
  const toggle =
    hidesOutput &&
    markup`<label class="reveal"><input type="checkbox"> ${t('Show the output')}</label>`;
  const rows = deferBackgroundOutput(steps).map(
    ({ command, shows }) =>
      markup`<code class="command">${command}</code>${shows.length > 0 && markup`<samp>${shows.join('\n')}</samp>`}`,
  );
  return markup`<figure class="try"><figcaption>${withInstallLink(t('What you’d run and see in <a href="{install}">the installed course</a>'), context)}</figcaption>${toggle}<pre tabindex="0">${rows}</pre></figure>`;
}

function typesetCode({ text, language }: BlockOf<'code'>): Markup {
  const lines = highlight(text, language);
  if (!lines) return alignGlyphs(text);
  return markup`${lines.map((line, index) => [index > 0 && '\n', line.map(typesetSpan)])}`;
}

/**
 * Wraps special characters in fixed-width cells, double width for wide ones. Otherwise, a glyph
 * from a fallback font would break the alignment.
 */
function alignGlyphs(text: string): Markup {
  const inCells = (char: string) =>
    stringWidth(char) === 2 && char > '\u2bff' ? `<i class="wide">${char}</i>` : `<i>${char}</i>`;
  return new Markup(
    markup`${text}`.text.replace(
      /[\u2010-\u2026\u2190-\ud7ff\uf900-\ufaff\ufe30-\uffe6]/g,
      inCells,
    ),
  );
}

function typesetList({ first, items }: BlockOf<'list'>, context: RenderContext): Markup {
  const rows = items.map((item) => typesetItem(item, context));
  return first === null ? markup`<ul>${rows}</ul>` : markup`<ol start="${first}">${rows}</ol>`;
}

function typesetItem({ blocks, done }: ListItem, context: RenderContext): Markup {
  const checkboxClass = done !== undefined && markup` class="${done ? 'checked' : 'unchecked'}"`;
  return markup`<li${checkboxClass}>${typesetAll(blocks, context)}</li>`;
}

function typesetTable({ header, rows, align }: BlockOf<'table'>, context: RenderContext): Markup {
  const row = (cells: readonly Line[], name: 'th' | 'td') =>
    markup`<tr>${cells.map((cell, column) => {
      const alignStyle = align[column] !== 'left' && markup` style="text-align: ${align[column]!}"`;
      return markup`<${name}${alignStyle}>${typesetLine(cell, context)}</${name}>`;
    })}</tr>`;
  return markup`<div class="table" tabindex="0"><table><thead>${row(header, 'th')}</thead><tbody>${rows.map((cells) => row(cells, 'td'))}</tbody></table></div>`;
}
