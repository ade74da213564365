import { experimentBlocks, type Lesson } from '../../../content/index.ts';
import { readTextFile } from '../../../exercises/index.ts';
import {
  formatCheckpointTitle,
  itemsOf,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  projectStep,
} from '../../../learner/index.ts';
import { challengeWords, listChallenges, type SearchDocument } from '../../../presenter/index.ts';
import { plainText } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import {
  challengeAddress,
  checkpointAddress,
  contentsAddress,
  exerciseAddress,
  glossaryAddress,
  installAddress,
  lessonAddress,
  milestonesAddress,
  projectAddress,
} from '../../frame/addresses.ts';
import { listInstallNotes } from '../../install/install-markup.ts';
import type { Course } from '../course.ts';
import { type SectionPart, splitLesson, termAnchor } from '../sections.ts';
import { termTitle } from '../typeset-line.ts';

/** A searchable text and its address on the site. */
export interface Passage extends SearchDocument {
  readonly address: string;
  readonly language: string;
  /** The lesson's title, if this is one of its sections. */
  readonly within?: string;
  /** What a result shows in place of its kind, such as the title of a checkpoint's milestone. */
  readonly label?: string;
}

/**
 * Lists the documents that the terminal searches, with lessons split into sections, and then the
 * checkpoints, the challenges and the front page's sections.
 */
export function listPassages(course: Course): Passage[] {
  const { language } = course.words;
  const terms = course.glossary.entries.map(
    (entry): Passage => ({
      kind: 'term',
      id: entry.term,
      names: entry.also,
      title: termTitle(entry),
      text: entry.definition,
      language,
      address: `${glossaryAddress}#${termAnchor(entry)}`,
    }),
  );
  const items = itemsOf(course.outline).flatMap((item): Passage[] => {
    if (item.kind === 'lesson')
      return listLessonPassages(course.lessons.find(({ id }) => id === item.id)!, course);
    const { id, title } = item.exercise;
    const { text, language: briefLanguage } = readTextFile(item.exercise, 'brief', language);
    return [
      { kind: 'exercise', id, title, text, language: briefLanguage, address: exerciseAddress(id) },
    ];
  });
  const tasks = course.outline.milestones.flatMap((each) => listTaskPassages(each, language));
  return [...terms, ...items, ...tasks, ...listFrontPassages(course)];
}

/** Lists the parts of the front page that no lesson covers. Their `kind` only sets their rank. */
function listFrontPassages({ outline, words: { language } }: Course): Passage[] {
  const section = { kind: 'exercise', id: '', label: t('Contents'), language } as const;
  const listTitles = (milestones: readonly Milestone[]) =>
    milestones.map(({ title }) => title).join('\n\n');
  const notes = listInstallNotes().map(({ text }) => text.replace(/<[^>]+>/g, ''));
  return [
    {
      ...section,
      title: t('The core path'),
      text: listTitles(listCoreMilestones(outline)),
      address: contentsAddress,
    },
    {
      ...section,
      title: t('Choose a milestone'),
      text: listTitles(listLaterMilestones(outline)),
      address: milestonesAddress,
    },
    {
      ...section,
      title: t('Final project'),
      text: t(projectStep.summary),
      address: projectAddress,
    },
    {
      ...section,
      kind: 'lesson',
      label: t('Install'),
      names: [t('Install'), 'Windows', 'WSL', 'Mac', 'macOS'],
      title: t('Install the course'),
      text: notes.join('\n\n'),
      address: installAddress,
    },
  ];
}

/** Lists a milestone's checkpoint and challenges, which rank like exercises. */
function listTaskPassages(milestone: Milestone, language: string): Passage[] {
  const task = { kind: 'exercise', id: '', label: milestone.title, language } as const;
  const checkpoint = {
    ...task,
    title: formatCheckpointTitle(milestone),
    text: milestone.summary ?? '',
    address: checkpointAddress(milestone.id),
  };
  const challenges = listChallenges(milestone.items).map(({ id, title }) => ({
    ...task,
    title,
    text: challengeWords.about(),
    address: challengeAddress(id),
  }));
  return [checkpoint, ...challenges];
}

function listLessonPassages(lesson: Lesson, course: Course): Passage[] {
  const { body, more } = splitLesson(lesson, course);
  const { language } = lesson;
  const address = lessonAddress(lesson.id);
  // The sources say what a lesson is about, but nobody who searches wants to land on that list.
  const sources = lesson.sources.length > 0 ? more.pop()!.parts.flatMap(extractTexts) : [];
  const passages = [...body, ...more].map(({ heading, title, anchor, parts }): Passage => {
    const texts = parts.flatMap(extractTexts);
    const text = (heading ? texts : [lesson.summary, ...texts, ...sources]).join('\n\n');
    return heading
      ? {
          kind: 'lesson',
          id: '',
          title,
          text,
          language,
          address: `${address}#${anchor}`,
          within: lesson.title,
        }
      : { kind: 'lesson', id: lesson.id, title: lesson.title, text, language, address };
  });
  return passages.filter(({ text }) => text !== '');
}

/** Extracts searchable text. Quizzes and experiments' results are omitted, to keep their answers hidden. */
function extractTexts(part: SectionPart): string[] {
  switch (part.kind) {
    case 'heading':
    case 'paragraph':
      return [plainText(part.text)];
    case 'list':
      return part.items.flatMap(({ blocks }) => blocks.flatMap(extractTexts));
    case 'table':
      return [part.header, ...part.rows].map((cells) => cells.map(plainText).join(' · '));
    case 'code':
      return [part.text];
    case 'diagram':
      return [part.alt];
    case 'callout':
    case 'quote':
      return part.blocks.flatMap(extractTexts);
    case 'try':
    case 'prediction':
      return part.steps.map(({ command, shows }) => [command, ...shows].join('\n'));
    case 'simulation':
      return part.experiment ? extractTexts(experimentBlocks(part.experiment).tasks) : [];
    case 'questions':
    case 'quiz':
    case 'rule':
      return [];
  }
}
