import { line } from '../../text/index.ts';
import { joinSentences } from '../../text/messages.ts';
import type { Experiment } from '../lesson.ts';
import type { Block } from './block.ts';

/** Writes an experiment as two numbered lists, for readers who can't play it. */
export function experimentBlocks({ tasks }: Experiment): { tasks: Block; results: Block } {
  return {
    tasks: numberedList(
      tasks.map(({ instruction, prediction }) =>
        prediction ? joinSentences([instruction, prediction.question]) : instruction,
      ),
    ),
    results: numberedList(tasks.map(({ result }) => result)),
  };
}

function numberedList(texts: readonly string[]): Block {
  const items = texts.map((text) => ({
    blocks: [{ kind: 'paragraph', text: line(text) } as const],
  }));
  return { kind: 'list', first: 1, items };
}
