import { storyId } from '../../cluster/index.ts';
import {
  fillLine,
  indentLines,
  type Line,
  line,
  lineWidth,
  meaning,
  pickable,
  plainText,
  separatePieces,
  span,
  widthOf,
} from '../../text/index.ts';
import { phrase } from '../wording.ts';
import type { Block, Item, Tone } from './block.ts';
import { toneWords } from './block.ts';
import { narrowSetting, type Setting, signsOf } from './setting.ts';
import { typesetCode } from './typeset-code.ts';
import { typesetTable } from './typeset-table.ts';
import { typesetText } from './typeset-text.ts';
import { noteCommands, typesetTry } from './typeset-try.ts';

/** The lines of one block; between blocks stands an empty line, which is not part of them. */
export function typeset(block: Block, setting: Setting): Line[] {
  switch (block.kind) {
    case 'heading':
      return typesetHeading(block.text, block.level, setting);
    case 'paragraph':
      return typesetText(noteCommands(block.text, setting), setting);
    case 'list':
      return typesetList(block, setting);
    case 'table':
      return typesetTable(block, setting);
    case 'code':
      return typesetCode(block.text, block.language, setting);
    case 'diagram':
      return typesetDiagram(block.alt, block.text, setting);
    case 'callout':
      return typesetCallout(block.blocks, block.tone, setting);
    case 'quote':
      return addBar(typesetAll(block.blocks, narrowSetting(setting, 2)), [
        span(signsOf(setting).quote, 'border'),
      ]);
    case 'simulation':
      return typesetSimulation(block.id, block.title, setting);
    case 'try':
      return typesetTry(block.steps, setting);
    case 'quiz':
      return [];
    case 'rule':
      return [typesetRule(setting)];
  }
}

/** The lines of several blocks with an empty line between them. */
export function typesetAll(blocks: readonly Block[], setting: Setting): Line[] {
  return separatePieces(blocks.map((block) => typeset(block, setting)));
}

/** The same behind a mark, such as a number. */
export function typesetBehindMark(mark: string, blocks: readonly Block[], setting: Setting) {
  return indentLines(typesetAll(blocks, narrowSetting(setting, widthOf(mark))), mark);
}

function typesetHeading(text: Line, level: number, setting: Setting): Line[] {
  const title = phrase(plainText(text), setting.wording);
  const shown = title === plainText(text) ? text : line(title);
  const lines = typesetText(meaning(shown, 'heading'), setting);
  const sign = signsOf(setting).underlines[Math.min(level, 3) - 1]!;
  if (!sign) return lines;
  return [...lines, line(sign.repeat(Math.max(...lines.map(lineWidth))), 'border')];
}

/** On a screen the drawing alone; in print a sentence about it stands above. */
function typesetDiagram(alt: string, text: string, setting: Setting): Line[] {
  if (setting.spoken) return typesetText(line(alt), setting);
  const drawing = text.split('\n').map((row) => line(row));
  if (!setting.printed) return drawing;
  const caption = typesetText(line(phrase('Diagram: ', setting.wording) + alt), setting);
  return [...caption, [], ...indentLines(drawing, '  ')];
}

function typesetList({ items, first, loose }: Extract<Block, { kind: 'list' }>, setting: Setting) {
  const marks = items.map((item, index) => markOf(item, index, first, setting));
  const widest = Math.max(...marks.map((mark) => mark.length));
  return items.flatMap((item, index): Line[] => {
    const mark = first === null ? marks[index]! : marks[index]!.padStart(widest);
    const air = setting.printed ? loose : isLong(item) || isLong(items[index - 1]);
    const lines = itemLines(item, narrowSetting(setting, mark.length + 1));
    return [...(index > 0 && air ? [[]] : []), ...indentLines(lines, line(`${mark} `, 'accent'))];
  });
}

/** An item of several paragraphs has air around it. */
function isLong(item: Item | undefined): boolean {
  return (item?.blocks.filter((block) => block.kind !== 'list').length ?? 0) > 1;
}

function markOf(item: Item, index: number, first: number | null, setting: Setting): string {
  const { bullet, box } = signsOf(setting);
  if (item.done !== undefined) return `${box}${item.done ? '[x]' : '[ ]'}`;
  return first === null ? bullet : `${first + index}.`;
}

/** A list inside an item follows its sentence without an empty line. */
function itemLines(item: Item, setting: Setting): Line[] {
  return item.blocks.flatMap((block, index) => [
    ...(index > 0 && block.kind !== 'list' ? [[]] : []),
    ...typeset(block, setting),
  ]);
}

function typesetCallout(blocks: readonly Block[], tone: Tone, setting: Setting): Line[] {
  const lines = typesetAll(blocks, narrowSetting(setting, 2));
  return addBar(
    [line(phrase(toneWords[tone], setting.wording), tone, 'strong'), ...lines],
    [span(signsOf(setting).callout, tone)],
  );
}

function addBar(lines: readonly Line[], bar: Line): Line[] {
  return lines.map((text) => [...bar, ...text]);
}

/** On a screen something to press, not to read. */
function typesetSimulation(id: string, title: string, setting: Setting): Line[] {
  const { width, spoken, printed } = setting;
  if (printed) return typesetText([span('Simulation: '), span(commandFor(id), 'code')], setting);
  const text = [span('Simulation: ', 'accent'), span(title, 'strong'), span('   ')];
  const how = [span('press ', 'muted'), span('p', 'key')];
  if (spoken) return typesetText([...text, ...how], setting);
  const rule = (left: string, right: string) =>
    line(`${left}${'─'.repeat(width - 2)}${right}`, 'border');
  const inner = fillLine([span('▶ ', 'accent'), ...text, ...how], width - 4);
  const middle = [span('│ ', 'border'), ...inner, span(' │', 'border')];
  return [rule('╭', '╮'), middle, rule('╰', '╯')].map((row) => pickable(row, 'simulation', id));
}

/** What plays it in a shell. */
function commandFor(id: string): string {
  return id === storyId ? 'npx course story' : `npx course simulate ${id}`;
}

/** Across a screen; a short one is enough in print. */
function typesetRule(setting: Setting): Line {
  const width = setting.printed ? Math.min(setting.width, 20) : setting.width;
  return line(signsOf(setting).rule.repeat(width), 'border');
}
