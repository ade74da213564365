import type { Token, Tokens } from 'marked';
import type { Line } from '../../text/index.ts';
import { getFenceLanguage, lex } from '../markdown/markdown.ts';
import type { Align, Block, ListItem, Tone } from './block.ts';
import { readSpans } from './read-spans.ts';

/** Parses Markdown into blocks, dropping what a terminal can't show (HTML and comments). */
export function parseMarkdown(text: string): Block[] {
  return tokensToBlocks(lex(text.replaceAll('\t', '  ')));
}

/** Parses a single paragraph of Markdown. */
export function inlineMarkdown(text: string): Line {
  const [first] = parseMarkdown(text);
  return first?.kind === 'paragraph' ? first.text : [{ text }];
}

/** Converts tokens from marked's lexer to blocks. */
export function tokensToBlocks(tokens: readonly Token[]): Block[] {
  return tokens.flatMap((token) => tokenToBlock(token) ?? []);
}

function tokenToBlock(token: Token): Block | undefined {
  switch (token.type) {
    case 'heading':
      return { kind: 'heading', level: token.depth, text: readSpans(token.tokens ?? []) };
    case 'paragraph':
    case 'text':
      return { kind: 'paragraph', text: readSpans(token.tokens ?? [token]) };
    case 'list':
      return readList(token as Tokens.List);
    case 'table':
      return readTable(token as Tokens.Table);
    case 'code':
      return readFence(token as Tokens.Code);
    case 'blockquote':
      return readQuote(token as Tokens.Blockquote);
    case 'hr':
      return { kind: 'rule' };
  }
}

function readList(token: Tokens.List): Block {
  const items = token.items.map(
    (item): ListItem => ({
      blocks: tokensToBlocks(item.tokens),
      ...(item.task ? { done: item.checked === true } : {}),
    }),
  );
  const first = token.ordered ? Number(token.start || 1) : null;
  return { kind: 'list', first, items, loose: token.loose };
}

function readTable(token: Tokens.Table): Block {
  return {
    kind: 'table',
    header: token.header.map((cell) => readSpans(cell.tokens)),
    rows: token.rows.map((row) => row.map((cell) => readSpans(cell.tokens))),
    align: token.align.map((align): Align => align ?? 'left'),
  };
}

/**
 * Converts a fenced block to a diagram, quiz, simulation or code block, depending on its language
 * tag.
 */
function readFence(token: Tokens.Code): Block {
  const language = getFenceLanguage(token);
  if (language === 'quiz') return { kind: 'quiz', text: token.text };
  if (language === 'simulation') {
    const id = token.text.trim().split('\n')[0]!;
    return { kind: 'simulation', id, title: id };
  }
  if (language === 'diagram') return readDiagram(token.text);
  return { kind: 'code', language, text: token.text };
}

function readDiagram(text: string): Block {
  const [, alt, drawing] = /^alt:\s*(.*)\n\n?([\s\S]*)$/.exec(text) ?? [];
  return { kind: 'diagram', alt: alt?.trim() ?? '', text: drawing ?? text };
}

const tones: Readonly<Record<string, Tone>> = {
  NOTE: 'note',
  TIP: 'note',
  IMPORTANT: 'warning',
  WARNING: 'warning',
  CAUTION: 'warning',
  HISTORY: 'history',
};

function readQuote(token: Tokens.Blockquote): Block {
  const [marker, calloutType] = /^\s*\[!([A-Z]+)\]\s*/.exec(token.text) ?? [];
  const tone = calloutType ? tones[calloutType] : undefined;
  if (!marker || !tone) return { kind: 'quote', blocks: tokensToBlocks(token.tokens) };
  const blocks = tokensToBlocks(lex(token.text.slice(marker.length)));
  return { kind: 'callout', tone, blocks };
}
