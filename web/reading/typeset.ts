// Renders Markdown blocks as HTML. content/typeset/typeset.ts renders the same blocks for
// terminals.

import stringWidth from 'string-width';
import type { Block, ListItem, TryStep } from '../../content/index.ts';
import { deferBackgroundOutput, highlight, phrase, toneLabels } from '../../content/index.ts';
import { getSimulationTitle } from '../../grader/index.ts';
import { type Line, Markup, markup, plainText } from '../../text/index.ts';
import { installAddress, simulationAddress } from '../frame/addresses.ts';
import { type RenderContext, typesetLine, typesetSpan } from './typeset-line.ts';

type BlockOf<Kind> = Extract<Block, { kind: Kind }>;

export function typeset(block: Block, context: RenderContext): Markup {
  switch (block.kind) {
    case 'heading':
      return markup`<h${block.level}>${typesetLine(block.text, context)}</h${block.level}>`;
    case 'paragraph':
      return markup`<p>${typesetProse(block.text, context)}${installNote(block.text, context)}</p>`;
    case 'list':
      return typesetList(block, context);
    case 'table':
      return typesetTable(block, context);
    case 'code':
      return markup`<pre tabindex="0"><code>${typesetCode(block)}</code></pre>`;
    case 'diagram':
      return markup`<pre class="diagram" tabindex="0" role="img" aria-label="${block.alt}">\n${alignGlyphs(block.text)}</pre>`;
    case 'callout':
      return markup`<div class="callout ${block.tone}" role="note"><strong>${phrase(toneLabels[block.tone], context.wording)}</strong>${typesetAll(block.blocks, context)}</div>`;
    case 'quote':
      return markup`<blockquote>${typesetAll(block.blocks, context)}</blockquote>`;
    case 'simulation':
      return typesetSimulation(block, context);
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

/**
 * Renders a paragraph, turning "Press `p` to open" into a link because the key does nothing on a
 * web page.
 */
function typesetProse(text: Line, context: RenderContext): Markup {
  const { words } = context;
  const pressPattern = new RegExp(`(?:${words.translate('lesson.press')})$`);
  const keyIndex = text.findIndex(
    (span, index) => span.text === 'p' && pressPattern.test(text[index - 1]?.text ?? ''),
  );
  if (keyIndex < 0 || !context.simulation) return typesetLine(text, context);
  const [press, , after = { text: '' }] = text.slice(keyIndex - 1);
  const rest = after.text.replace(new RegExp(`^(?:${words.translate('lesson.toOpen')})`), '');
  const before = [
    ...text.slice(0, keyIndex - 1),
    { ...press, text: press!.text.replace(pressPattern, '') },
  ];
  const label = words.translate(rest === after.text ? 'lesson.openSimulation' : 'lesson.open');
  return markup`${typesetLine(before, context)}<a ${simulationLinkAttributes(context.simulation, context)}>${label}</a>${typesetProse([{ ...after, text: rest }, ...text.slice(keyIndex + 2)], context)}`;
}

/**
 * Returns the link attributes that open a simulation in another tab, so that the lesson's
 * instructions stay visible.
 */
function simulationLinkAttributes(simulation: string, { link }: RenderContext): Markup {
  return markup`href="${link(simulationAddress(simulation))}" target="workbench"`;
}

function typesetSimulation({ id, title }: BlockOf<'simulation'>, context: RenderContext): Markup {
  return markup`<a class="simulation" ${simulationLinkAttributes(id, context)}><strong>${context.words.translate('lesson.simulation', { title: getSimulationTitle(id) ?? title })}</strong> <small>${context.words.translate('lesson.aboutSimulation')}</small></a>`;
}

function installNote(text: Line, context: RenderContext): Markup | false {
  return (
    plainText(text).includes('npx course') &&
    markup` <small>${withInstallLink('lesson.commandsNeed', context)}</small>`
  );
}

function withInstallLink(key: string, { words, link }: RenderContext): Markup {
  return words.html(key, { install: link(installAddress) });
}

function typesetTry(steps: readonly TryStep[], context: RenderContext): Markup {
  const rows = deferBackgroundOutput(steps).map(
    ({ command, shows }) =>
      markup`<code class="command">${command}</code>${shows.length > 0 && markup`<samp>${shows.join('\n')}</samp>`}`,
  );
  return markup`<figure class="try"><figcaption>${withInstallLink('lesson.onlyShown', context)}</figcaption><pre tabindex="0">${rows}</pre></figure>`;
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
