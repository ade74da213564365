import type { LessonBlock } from '../lesson.ts';
import type { Block } from './block.ts';
import { blocksOf } from './parse.ts';

/** A part of a lesson as blocks to be typeset. A quiz is none: it is asked question by question. */
export function lessonBlocks(block: Exclude<LessonBlock, { type: 'quiz' }>): Block[] {
  switch (block.type) {
    case 'markdown':
      return blocksOf(block.tokens);
    case 'diagram':
      return [{ kind: 'diagram', alt: block.alt, text: block.lines.join('\n') }];
    case 'simulation':
      return [{ kind: 'simulation', id: block.name, title: block.title ?? block.name }];
    case 'try':
      return [{ kind: 'try', steps: block.steps }];
  }
}
