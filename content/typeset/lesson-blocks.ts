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
    case 'simulation': {
      const { name, title = name, experiment } = block;
      return [{ kind: 'simulation', id: name, title, experiment }];
    }
    case 'try':
      return [{ kind: 'try', steps: block.steps }];
  }
}
