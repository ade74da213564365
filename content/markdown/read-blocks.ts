import type { Token } from 'marked';
import { AuthorError } from '../../exercises/index.ts';
import type { Glossary } from '../glossary.ts';
import {
  type LessonBlock,
  listBugQuestions,
  listCheckpointQuestions,
  listQuestions,
} from '../lesson.ts';
import { readDiagram } from './diagram.ts';
import { checkMarkdown, getFenceLanguage, isMoreHeading, lex, specialFences } from './markdown.ts';
import { checkQuestionIds, readQuiz } from './quiz.ts';
import { readSimulation } from './simulation.ts';
import { readTry } from './try.ts';

/** Splits a lesson's body into validated blocks. Throws AuthorError. */
export function readBlocks(body: string, glossary: Glossary, file: string): LessonBlock[] {
  const seen: Record<string, number> = {};
  const blocks = groupTokens(lex(body)).map((group): LessonBlock => {
    const fence = getFenceLanguage(group[0]!);
    if (!specialFences.includes(fence)) return readMarkdownBlock(group, glossary, file);
    seen[fence] = (seen[fence] ?? 0) + 1;
    return readSpecialBlock(fence, group[0]!, file, `${fence} ${seen[fence]}`, glossary);
  });
  const lesson = { blocks };
  checkQuestionIds(
    [...listQuestions(lesson), ...listCheckpointQuestions(lesson), ...listBugQuestions(lesson)],
    file,
  );
  checkMoreIsLast(blocks, file);
  return blocks;
}

/** The "More" section is collapsed, so it must not contain anything that the reader has to do. */
function checkMoreIsLast(blocks: readonly LessonBlock[], file: string): void {
  const moreIndex = blocks.findIndex(
    (block) => block.type === 'markdown' && block.tokens.some(isMoreHeading),
  );
  if (moreIndex < 0 || !blocks.slice(moreIndex).some(({ type }) => type === 'quiz')) return;
  throw new AuthorError(file, '"## More"', 'has a quiz below it', 'move the quiz above it');
}

/** Groups tokens: each special fence on its own, and the tokens between them together. */
function groupTokens(tokens: readonly Token[]): Token[][] {
  const groups: Token[][] = [];
  let run: Token[] | null = null;
  for (const token of tokens) {
    if (token.type === 'space' && !run) continue;
    const special = specialFences.includes(getFenceLanguage(token));
    if (special || !run) groups.push([token]);
    else run.push(token);
    run = special ? null : groups.at(-1)!;
  }
  return groups;
}

function readMarkdownBlock(
  tokens: readonly Token[],
  glossary: Glossary,
  file: string,
): LessonBlock {
  checkMarkdown(tokens, glossary, file);
  return {
    type: 'markdown',
    tokens,
    text: tokens
      .map((token) => token.raw)
      .join('')
      .trimEnd(),
  };
}

function readSpecialBlock(
  fence: string,
  token: Token,
  file: string,
  part: string,
  glossary: Glossary,
): LessonBlock {
  const text = String('text' in token ? token.text : '');
  if (fence === 'diagram') return readDiagram(text, file, part);
  if (fence === 'try') return readTry(text, file, part);
  if (fence === 'quiz') return readQuizBlock(text, glossary, file, part);
  return readSimulation(text, file, part);
}

function readQuizBlock(yaml: string, glossary: Glossary, file: string, part: string): LessonBlock {
  const questions = readQuiz(yaml, file, part);
  for (const { question, choices } of questions) {
    for (const text of [question, ...choices.flatMap((choice) => [choice.text, choice.why])])
      checkMarkdown(lex(text), glossary, file);
  }
  return {
    type: 'quiz',
    questions: questions.filter(({ checkpoint, bug }) => !checkpoint && !bug),
    checkpointQuestions: questions.filter(({ checkpoint }) => checkpoint),
    bugQuestions: questions.filter(({ bug }) => bug),
  };
}
