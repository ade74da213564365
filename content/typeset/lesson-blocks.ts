import type { LessonBlock } from '../lesson.ts';
import type { Block } from './block.ts';
import { tokensToBlocks } from './parse.ts';

/**
 * Converts a lesson block to blocks for typesetting. Quizzes are excluded because they're shown one
 * question at a time.
 */
export function lessonBlocks(block: Exclude<LessonBlock, { type: 'quiz' }>): Block[] {
  switch (block.type) {
    case 'markdown':
      return tokensToBlocks(block.tokens);
    case 'diagram':
      return [{ kind: 'diagram', alt: block.alt, text: block.lines.join('\n') }];
    case 'simulation':
      return [{ kind: 'simulation', id: block.name, title: block.title ?? block.name }];
    case 'try':
      return [{ kind: 'try', steps: block.steps }];
  }
}
