// The typesetter for pages. That for terminals is content/typeset/typeset.ts, and both take the same blocks.

import stringWidth from 'string-width';
import type { Block, ListItem, TryStep } from '../../content/index.ts';
import { deferBackgroundOutput, highlight, phrase, toneLabels } from '../../content/index.ts';
import { getSimulationTitle } from '../../grader/index.ts';
import { type Line, Markup, markup, plainText } from '../../text/index.ts';
import { installAddress, simulationAddress } from '../frame/addresses.ts';
import { type Setting, typesetLine, typesetSpan } from './typeset-line.ts';

type Of<Kind> = Extract<Block, { kind: Kind }>;

export function typeset(block: Block, setting: Setting): Markup {
  switch (block.kind) {
    case 'heading':
      return markup`<h${block.level}>${typesetLine(block.text, setting)}</h${block.level}>`;
    case 'paragraph':
      return markup`<p>${typesetProse(block.text, setting)}${noteCommands(block.text, setting)}</p>`;
    case 'list':
      return typesetList(block, setting);
    case 'table':
      return typesetTable(block, setting);
    case 'code':
      return markup`<pre tabindex="0"><code>${typesetCode(block)}</code></pre>`;
    case 'diagram':
      return markup`<pre class="diagram" tabindex="0" role="img" aria-label="${block.alt}">\n${alignSigns(block.text)}</pre>`;
    case 'callout':
      return markup`<div class="callout ${block.tone}" role="note"><strong>${phrase(toneLabels[block.tone], setting.wording)}</strong>${typesetAll(block.blocks, setting)}</div>`;
    case 'quote':
      return markup`<blockquote>${typesetAll(block.blocks, setting)}</blockquote>`;
    case 'simulation':
      return typesetSimulation(block, setting);
    case 'try':
      return typesetTry(block.steps, setting);
    case 'quiz':
      throw new Error('A quiz is typeset from its questions, and only at the left margin.');
    case 'rule':
      return markup`<hr>`;
  }
}

function typesetAll(blocks: readonly Block[], setting: Setting): Markup[] {
  return blocks.map((block) => typeset(block, setting));
}

/** The key `p` does nothing on a page, so "Press `p` to open" becomes a link. */
function typesetProse(text: Line, setting: Setting): Markup {
  const { words } = setting;
  const pressing = new RegExp(`(?:${words.say('lesson.press')})$`);
  const at = text.findIndex(
    (span, index) => span.text === 'p' && pressing.test(text[index - 1]?.text ?? ''),
  );
  if (at < 0 || !setting.simulation) return typesetLine(text, setting);
  const [press, , after = { text: '' }] = text.slice(at - 1);
  const rest = after.text.replace(new RegExp(`^(?:${words.say('lesson.toOpen')})`), '');
  const before = [...text.slice(0, at - 1), { ...press, text: press!.text.replace(pressing, '') }];
  const label = words.say(rest === after.text ? 'lesson.openSimulation' : 'lesson.open');
  return markup`${typesetLine(before, setting)}<a ${opening(setting.simulation, setting)}>${label}</a>${typesetProse([{ ...after, text: rest }, ...text.slice(at + 2)], setting)}`;
}

/** The lesson stays open, because it says what to do in the simulation. */
function opening(simulation: string, { link }: Setting): Markup {
  return markup`href="${link(simulationAddress(simulation))}" target="workbench"`;
}

function typesetSimulation({ id, title }: Of<'simulation'>, setting: Setting): Markup {
  return markup`<a class="simulation" ${opening(id, setting)}><strong>${setting.words.say('lesson.simulation', { title: getSimulationTitle(id) ?? title })}</strong> <small>${setting.words.say('lesson.aboutSimulation')}</small></a>`;
}

function noteCommands(text: Line, setting: Setting): Markup | false {
  return (
    plainText(text).includes('npx course') &&
    markup` <small>${withInstallLink('lesson.commandsNeed', setting)}</small>`
  );
}

function withInstallLink(key: string, { words, link }: Setting): Markup {
  return words.html(key, { install: link(installAddress) });
}

function typesetTry(steps: readonly TryStep[], setting: Setting): Markup {
  const rows = deferBackgroundOutput(steps).map(
    ({ command, shows }) =>
      markup`<code class="command">${command}</code>${shows.length > 0 && markup`<samp>${shows.join('\n')}</samp>`}`,
  );
  return markup`<figure class="try"><figcaption>${withInstallLink('lesson.onlyShown', setting)}</figcaption><pre tabindex="0">${rows}</pre></figure>`;
}

function typesetCode({ text, language }: Of<'code'>): Markup {
  const lines = highlight(text, language);
  if (!lines) return alignSigns(text);
  return markup`${lines.map((line, index) => [index > 0 && '\n', line.map(typesetSpan)])}`;
}

/** A font that lacks an arrow borrows it from another, with another width. So each such sign gets a cell, and a wide letter two. */
function alignSigns(text: string): Markup {
  const inCells = (sign: string) =>
    stringWidth(sign) === 2 && sign > '\u2bff' ? `<i class="wide">${sign}</i>` : `<i>${sign}</i>`;
  return new Markup(
    markup`${text}`.text.replace(
      /[\u2010-\u2026\u2190-\ud7ff\uf900-\ufaff\ufe30-\uffe6]/g,
      inCells,
    ),
  );
}

function typesetList({ first, items }: Of<'list'>, setting: Setting): Markup {
  const rows = items.map((item) => typesetItem(item, setting));
  return first === null ? markup`<ul>${rows}</ul>` : markup`<ol start="${first}">${rows}</ol>`;
}

function typesetItem({ blocks, done }: ListItem, setting: Setting): Markup {
  const box = done !== undefined && markup` class="${done ? 'checked' : 'unchecked'}"`;
  return markup`<li${box}>${typesetAll(blocks, setting)}</li>`;
}

function typesetTable({ header, rows, align }: Of<'table'>, setting: Setting): Markup {
  const row = (cells: readonly Line[], name: 'th' | 'td') =>
    markup`<tr>${cells.map((cell, column) => {
      const side = align[column] !== 'left' && markup` style="text-align: ${align[column]!}"`;
      return markup`<${name}${side}>${typesetLine(cell, setting)}</${name}>`;
    })}</tr>`;
  return markup`<div class="table" tabindex="0"><table><thead>${row(header, 'th')}</thead><tbody>${rows.map((cells) => row(cells, 'td'))}</tbody></table></div>`;
}
