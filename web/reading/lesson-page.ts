import type { GlossaryEntry } from '../../content/index.ts';
import { type Lesson, listQuestions } from '../../content/index.ts';
import { findMilestoneOf, formatMilestoneTitle, itemsOf } from '../../learner/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t, withMessages } from '../../text/messages.ts';
import { glossaryAddress, lessonAddress } from '../frame/addresses.ts';
import type { Link, Page } from '../frame/layout.ts';
import type { Course } from './course.ts';
import { neighborsMarkup, sidebarMarkup } from './navigation.ts';
import { type Section, type SectionPart, splitLesson, termAnchor } from './sections.ts';
import { staleNotice } from './stale-notice.ts';
import { typeset, typesetTry } from './typeset.ts';
import { type RenderContext, termId, termTitle, typesetLine } from './typeset-line.ts';
import { typesetQuestion } from './typeset-question.ts';

/**
 * Builds the site's page for a lesson: a sidebar, the main text, the optional "More" sections in a
 * collapsed block, and a popover for each glossary term that was used.
 */
export function lessonPage(lesson: Lesson, course: Course): Page {
  const { words } = lesson.wording ? course : (course.original ?? course);
  return {
    address: lessonAddress(lesson.id),
    title: lesson.title,
    description: lesson.summary,
    bundle: 'reading',
    body: (link) => lessonBody(lesson, { course, link, words, terms: new Set() }),
  };
}

function lessonBody(lesson: Lesson, context: RenderContext): Markup {
  const { course, link, terms } = context;
  const { outline, words } = course;
  const item = itemsOf(outline).find(({ kind, id }) => kind === 'lesson' && id === lesson.id)!;
  const component = outline.components.find(({ items }) => items.includes(item))!;
  // An untranslated lesson keeps its English labels.
  const { catalog } = context.words;
  const { body, more } = withMessages(catalog, () => splitLesson(lesson, course));
  const uiLangAttribute = context.words.langAttribute(words.language);
  const typesetSection = (section: Section) =>
    withMessages(
      catalog,
      () =>
        markup`${typesetHeading(section, context)}${section.parts.map((each) => markup`${typesetPart(each, lesson, context)}\n`)}`,
    );
  const milestone = findMilestoneOf(course.outline, item);
  return markup`<div class="book">
${sidebarMarkup(course, link, { item, language: lesson.language, sections: [...body, more[0]!] })}
<main id="main" class="text" data-lesson="${lesson.id}">
<article lang="${lesson.language}">
<header>
<p class="facts"${uiLangAttribute}><span>${component.title}</span> <span>${t('{minutes} min read', { minutes: lesson.minutes })}</span> ${item.heart && markup`<span><span class="star" aria-hidden="true">★</span> ${t('on the core path')}</span>`}${milestone?.heart === false && markup`<span>${formatMilestoneTitle(milestone)}</span>`}</p>
<h1>${lesson.title}</h1>
<p class="summary">${lesson.summary}</p>
${uiLangAttribute ? markup`<p class="translation"${uiLangAttribute}>${t('This lesson hasn’t been translated yet, or its translation is out of date, so it’s shown in English.')}</p>` : words.translationNotice}
${lesson.wording?.isStale === true && staleNotice(lessonAddress(lesson.id), context)}</header>
${body.map(typesetSection)}
<details class="more">
<summary><h2 id="${more[0]!.anchor}">${more[0]!.title}</h2> <small>${listTopics(more)}</small></summary>
${[{ ...more[0]!, heading: undefined }, ...more.slice(1)].map(typesetSection)}
</details>
</article>
${neighborsMarkup(item, course, link)}
${[...terms].map((entry) => definitionPopover(entry, link))}
</main>
</div>`;
}

function typesetHeading({ heading, anchor }: Section, context: RenderContext): Markup | null {
  if (!heading) return null;
  const text = typesetLine(heading.text, { ...context, isControl: true });
  return markup`<h${heading.level} id="${anchor}"><a href="#${anchor}">${text}</a></h${heading.level}>\n`;
}

function typesetPart(part: SectionPart, lesson: Lesson, context: RenderContext): Markup {
  if (part.kind === 'prediction') return typesetTry(part.steps, context, { hidesOutput: true });
  if (part.kind !== 'questions') return typeset(part, context);
  const all = listQuestions(lesson);
  const score =
    part.questions.at(-1) === all.at(-1) &&
    markup`<p class="score"${context.words.langAttribute(context.course.words.language)} hidden></p>`;
  const questions = part.questions.map((question) => {
    const position = { number: all.indexOf(question) + 1, total: all.length };
    return typesetQuestion(question, t('Question {number} of {total}', position), context);
  });
  return markup`${questions}${score}`;
}

function listTopics(more: readonly Section[]): string {
  return more.flatMap(({ heading, title }) => (heading?.level === 3 ? [title] : [])).join(' · ');
}

/** Renders the popover that a glossary term's button opens. */
export function definitionPopover(entry: GlossaryEntry, link: Link): Markup {
  return markup`<div class="explanation" id="${termId(entry)}" popover><dfn>${termTitle(entry)}</dfn> <p>${entry.definition}</p> <a href="${link(glossaryAddress)}#${termAnchor(entry)}">${t('Glossary')}</a></div>\n`;
}
