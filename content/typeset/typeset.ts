import {
  fitLine,
  indentLines,
  interpolateSpans,
  joinBlocks,
  type Line,
  line,
  lineWidth,
  pickable,
  plainText,
  span,
  widthOf,
  withStyle,
} from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { formatHeading } from '../standard-headings.ts';
import type { Block, ListItem, Tone } from './block.ts';
import { toneLabels } from './block.ts';
import { experimentBlocks } from './experiment-blocks.ts';
import { getSimulationCommand } from './simulation-command.ts';
import { typesetCode } from './typeset-code.ts';
import { getGlyphs, reduceWidth, type TypesetOptions } from './typeset-options.ts';
import { typesetTable } from './typeset-table.ts';
import { typesetText } from './typeset-text.ts';
import { typesetTry } from './typeset-try.ts';

type SimulationBlock = Extract<Block, { kind: 'simulation' }>;

/**
 * Lays out one Markdown block as terminal lines, without surrounding blank lines. The default is
 * the interactive screen. `options.printed` is for static output, and `options.screenReader`
 * replaces drawings with text.
 */
export function typeset(block: Block, options: TypesetOptions): Line[] {
  switch (block.kind) {
    case 'heading':
      return typesetHeading(block.text, block.level, options);
    case 'paragraph':
      return typesetText(block.text, options);
    case 'list':
      return typesetList(block, options);
    case 'table':
      return typesetTable(block, options);
    case 'code':
      return typesetCode(block.text, block.language, options);
    case 'diagram':
      return typesetDiagram(block.alt, block.text, options);
    case 'callout':
      return typesetCallout(block.blocks, block.tone, options);
    case 'quote':
      return addBar(typesetAll(block.blocks, reduceWidth(options, 2)), [
        span(getGlyphs(options).quote, 'border'),
      ]);
    case 'simulation':
      return joinBlocks([typesetSimulation(block, options), typesetExperiment(block, options)]);
    case 'try':
      return typesetTry(block.steps, options);
    case 'quiz':
      return [];
    case 'rule':
      return [typesetRule(options)];
  }
}

/** Lays out several blocks, separated by blank lines. */
export function typesetAll(blocks: readonly Block[], options: TypesetOptions): Line[] {
  return joinBlocks(blocks.map((block) => typeset(block, options)));
}

/** Lays out blocks with a hanging indent after a marker, such as a number. */
export function typesetWithMarker(
  marker: string,
  blocks: readonly Block[],
  options: TypesetOptions,
) {
  return indentLines(typesetAll(blocks, reduceWidth(options, widthOf(marker))), marker);
}

function typesetHeading(text: Line, level: number, options: TypesetOptions): Line[] {
  const title = formatHeading(plainText(text));
  const shown = title === plainText(text) ? text : line(title);
  const lines = typesetText(withStyle(shown, 'heading'), options);
  const underline = getGlyphs(options).underlines[Math.min(level, 3) - 1]!;
  if (!underline) return lines;
  return [...lines, line(underline.repeat(Math.max(...lines.map(lineWidth))), 'border')];
}

/** Shows only the drawing on screen. In print, its alt text comes first as a caption. */
function typesetDiagram(alt: string, text: string, options: TypesetOptions): Line[] {
  if (options.screenReader) return typesetText(line(alt), options);
  const drawing = text.split('\n').map((row) => line(row));
  if (!options.printed) return drawing;
  const caption = typesetText(line(t('Diagram: ') + alt), options);
  return [...caption, [], ...indentLines(drawing, '  ')];
}

function typesetList(
  { items, first, loose }: Extract<Block, { kind: 'list' }>,
  options: TypesetOptions,
) {
  const markers = items.map((item, index) => getListMarker(item, index, first, options));
  const widest = Math.max(...markers.map((marker) => marker.length));
  return items.flatMap((item, index): Line[] => {
    const marker = first === null ? markers[index]! : markers[index]!.padStart(widest);
    const isSpaced = options.printed
      ? loose
      : hasMultipleParagraphs(item) || hasMultipleParagraphs(items[index - 1]);
    const lines = itemLines(item, reduceWidth(options, marker.length + 1));
    return [
      ...(index > 0 && isSpaced ? [[]] : []),
      ...indentLines(lines, line(`${marker} `, 'accent')),
    ];
  });
}

/** Returns whether an item has several paragraphs, in which case it gets blank lines around it. */
function hasMultipleParagraphs(item: ListItem | undefined): boolean {
  return (item?.blocks.filter((block) => block.kind !== 'list').length ?? 0) > 1;
}

function getListMarker(
  item: ListItem,
  index: number,
  first: number | null,
  options: TypesetOptions,
): string {
  const { bullet, checkboxPrefix } = getGlyphs(options);
  if (item.done !== undefined) return `${checkboxPrefix}${item.done ? '[x]' : '[ ]'}`;
  return first === null ? bullet : `${first + index}.`;
}

/** Lays out a list item. A nested list follows its parent's text without a blank line. */
function itemLines(item: ListItem, options: TypesetOptions): Line[] {
  return item.blocks.flatMap((block, index) => [
    ...(index > 0 && block.kind !== 'list' ? [[]] : []),
    ...typeset(block, options),
  ]);
}

function typesetCallout(blocks: readonly Block[], tone: Tone, options: TypesetOptions): Line[] {
  const lines = typesetAll(blocks, reduceWidth(options, 2));
  return addBar(
    [line(t(toneLabels[tone]), tone, 'strong'), ...lines],
    [span(getGlyphs(options).callout, tone)],
  );
}

function addBar(lines: readonly Line[], bar: Line): Line[] {
  return lines.map((text) => [...bar, ...text]);
}

/** Draws a simulation as a button on screen, or as the command that runs it in print. */
function typesetSimulation(
  { id, title, experiment }: SimulationBlock,
  options: TypesetOptions,
): Line[] {
  const { width, screenReader, printed } = options;
  if (printed && experiment)
    return typesetCode(getSimulationCommand(id, experiment), 'sh', options);
  if (printed)
    return typesetText([span(t('Simulation: ')), span(getSimulationCommand(id), 'code')], options);
  const label = experiment ? t('Experiment: ') : t('Simulation: ');
  const text = [span(label, 'accent'), span(t(title), 'strong'), span('   ')];
  const keyHint = interpolateSpans(t('press {key}'), { key: span('p', 'key') }, 'muted');
  if (screenReader) return typesetText([...text, ...keyHint], options);
  const rule = (left: string, right: string) =>
    line(`${left}${'─'.repeat(width - 2)}${right}`, 'border');
  const inner = fitLine([span('▶ ', 'accent'), ...text, ...keyHint], width - 4);
  const middle = [span('│ ', 'border'), ...inner, span(' │', 'border')];
  return [rule('╭', '╮'), middle, rule('╰', '╯')].map((row) => pickable(row, 'simulation', id));
}

/** Spells out an experiment in print and for screen readers. Otherwise, only the player shows it. */
function typesetExperiment({ experiment }: SimulationBlock, options: TypesetOptions): Line[] {
  if (!experiment || !(options.printed || options.screenReader)) return [];
  const { tasks, results } = experimentBlocks(experiment);
  const title: Block = { kind: 'paragraph', text: line(t('What you should see:'), 'strong') };
  return typesetAll([tasks, title, results], options);
}

/** Draws a horizontal rule: full width on screen, and short in print. */
function typesetRule(options: TypesetOptions): Line {
  const width = options.printed ? Math.min(options.width, 20) : options.width;
  return line(getGlyphs(options).rule.repeat(width), 'border');
}
