// Typesets an exercise's brief, hints and guide when the site is built, so that the workbench needs
// no Markdown parser and loads only the exercise that's open.

import { type Block, formatHeading, parseMarkdown } from '../../../content/index.ts';
import { type Exercise, readGuide, readHints, readTextFile } from '../../../exercises/index.ts';
import {
  getExerciseSteps,
  listSimulationParts,
  parseRules,
  type Rule,
  translateRules,
} from '../../../grader/index.ts';
import { findMilestoneOf, itemsOf } from '../../../learner/index.ts';
import { chooseDemo } from '../../../presenter/index.ts';
import { line, type Markup, markup, originalLanguage, plainText } from '../../../text/index.ts';
import { t, withMessages } from '../../../text/messages.ts';
import { exerciseAddress, lessonAddress } from '../../frame/addresses.ts';
import { formatDuration } from '../../frame/format-text.ts';
import type { Course } from '../../reading/course.ts';
import { definitionPopover } from '../../reading/lesson-page.ts';
import { splitLesson } from '../../reading/sections.ts';
import { staleNotice } from '../../reading/stale-notice.ts';
import { typeset } from '../../reading/typeset.ts';
import type { RenderContext } from '../../reading/typeset-line.ts';
import { briefMarkup } from './brief-markup.ts';

/** An exercise's texts. Everything but `rules` and `milestone` is HTML. */
export interface ExerciseHtml {
  readonly header: string;
  readonly brief: string;
  readonly hints: readonly { readonly group: string; readonly levels: readonly string[] }[];
  readonly guide?: string;
  /** The link to what shows the file at work. Empty if nothing does. */
  readonly demo: string;
  /** The popovers for the glossary terms in all of these. */
  readonly definitions: string;
  readonly rules: readonly Rule[];
  /** The translated title of the milestone that the exercise belongs to. */
  readonly milestone?: string;
}

/** Typesets every exercise in the course's language, keyed by its file name among the assets. */
export function typesetExercises(course: Course): [name: string, html: ExerciseHtml][] {
  return itemsOf(course.outline)
    .filter((item) => item.kind === 'exercise')
    .map(({ exercise }) => [
      `exercises/${exercise.id}.${course.words.language}.json`,
      withMessages(course.words.catalog, () => typesetExercise(exercise, course)),
    ]);
}

function typesetExercise(exercise: Exercise, course: Course): ExerciseHtml {
  const { words } = course;
  const { language } = words;
  // The workbench is at the root of its language, so addresses need no prefix.
  const context: RenderContext = { course, words, link: (address) => address, terms: new Set() };
  const brief = readTextFile(exercise, 'brief', language);
  const wrap = (kind: 'brief' | 'hints' | 'guide', content: Markup | Markup[]) => {
    const file = readTextFile(exercise, kind, language);
    const notice = file.isStale === true && staleNotice(exerciseAddress(exercise.id), context);
    return markup`<div lang="${file.language}">${notice}${content}</div>`.text;
  };
  const typesetAll = (blocks: readonly Block[]) => blocks.map((block) => typeset(block, context));
  const [title, ...body] = parse(brief.text);
  const steps = getExerciseSteps(exercise);
  const rules = parseRules(readTextFile(exercise, 'brief').text, steps);
  const guide = readGuide(exercise, language);
  const milestone = findMilestoneOf(course.outline, { kind: 'exercise', id: exercise.id });
  const isTranslated = brief.language !== originalLanguage;
  return {
    header: headerMarkup(
      exercise,
      title?.kind === 'heading' ? plainText(title.text) : exercise.title,
      course,
    ).text,
    brief: wrap(
      'brief',
      markup`${briefMarkup(body, steps, context)}${isTranslated && words.translationNotice}`,
    ),
    hints: readHints(exercise, language).map(({ group, levels }) => ({
      group,
      levels: levels.map((level) => wrap('hints', typesetAll(parse(level)))),
    })),
    guide:
      guide &&
      wrap(
        'guide',
        markup`${typesetAll(parse(guide.text))}<details><summary>${t('Show the answer')}</summary>${typesetAll(parse(guide.answer).slice(1))}</details>`,
      ),
    demo: demoMarkup(exercise, course).text,
    definitions: markup`${[...context.terms].map((term) => definitionPopover(term, context.link))}`
      .text,
    rules: isTranslated ? translateRules(rules, brief.text) : rules,
    milestone: milestone?.title,
  };
}

/** Parses Markdown, translating the standard headings, which stay English in a translation's source. */
function parse(markdown: string): Block[] {
  return parseMarkdown(markdown).map((block) =>
    block.kind === 'heading'
      ? { ...block, text: line(formatHeading(plainText(block.text))) }
      : block,
  );
}

function demoMarkup(exercise: Exercise, course: Course): Markup {
  const demo = chooseDemo(exercise, listSimulationParts);
  if (demo === 'none') return markup``;
  if (demo === 'challenges')
    return markup`<a class="button" href="#simulation/${exercise.simulation}">${t('Break Raft in three challenges')}</a>`;
  if (demo !== 'commands') {
    const id = demo === 'scene' ? exercise.id : exercise.simulation;
    return markup`<a class="button" href="#${demo}/${id}">${t('Watch it run')}</a>`;
  }
  const lesson = course.lessons.find(({ id }) => id === exercise.lesson)!;
  const section = splitLesson(lesson, course).body.find(({ parts }) =>
    parts.some(({ kind }) => kind === 'try' || kind === 'prediction'),
  );
  return markup`<span><a href="${lessonAddress(lesson.id)}#${section?.anchor ?? ''}">${t('The lesson’s commands show what this file does.')}</a> ${t('To run them with your file, download your work and install the course.')}</span>`;
}

function headerMarkup(exercise: Exercise, title: string, { outline }: Course): Markup {
  const component = outline.components.find(({ id }) => id === exercise.component)!;
  return markup`<p class="facts"><span>${component.title}</span> <span>${formatDuration(exercise.minutes)}</span> <a href="${lessonAddress(exercise.lesson)}">${t('Read the lesson')}</a></p>
<h1>${title}</h1>`;
}
