import type { GlossaryEntry } from '../../content/index.ts';
import { type Lesson, listQuestions } from '../../content/index.ts';
import { itemsOf } from '../../learner/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { glossaryAddress, lessonAddress } from '../frame/addresses.ts';
import type { Link, Page } from '../frame/layout.ts';
import type { Course } from './course.ts';
import { formerAnchors } from './former-anchors.ts';
import { neighborsMarkup, sideList } from './navigation.ts';
import { cutLesson, type Part, type Section, termAnchor } from './sections.ts';
import { typeset } from './typeset.ts';
import { type Setting, termId, termTitle, typesetLine } from './typeset-line.ts';
import { typesetQuestion } from './typeset-question.ts';

export function lessonPage(lesson: Lesson, course: Course): Page {
  const { wording } = lesson;
  const { words } = wording ? course : (course.original ?? course);
  return {
    address: lessonAddress(lesson.id),
    title: lesson.title,
    description: lesson.summary,
    bundle: 'reading',
    says: ['progress'],
    body: (link) => lessonBody(lesson, { course, link, words, wording, terms: new Set() }),
  };
}

function lessonBody(lesson: Lesson, setting: Setting): Markup {
  const { course, link, terms } = setting;
  const { outline, words } = course;
  const item = itemsOf(outline).find(({ kind, id }) => kind === 'lesson' && id === lesson.id)!;
  const part = outline.components.find(({ items }) => items.includes(item))!;
  const { body, more } = cutLesson(lesson, course);
  const parts = [...body, ...more].flatMap((section) => section.parts);
  const around = setting.words.mark(words.language);
  const typesetSection = (section: Section) =>
    markup`${typesetHeading(section, lesson, setting)}${section.parts.map((each) => markup`${typesetPart(each, lesson, { ...setting, simulation: simulationFor(each, parts) })}\n`)}`;
  return markup`<div class="book">
${sideList(course, link, { item, language: lesson.language, sections: [...body, more[0]!] })}
<main id="main" class="text" data-lesson="${lesson.id}">
<article lang="${lesson.language}">
<header>
<p class="facts"${around}><span>${part.title}</span> <span>${words.say('lesson.toRead', { minutes: lesson.minutes })}</span> ${item.heart && markup`<span><span class="star" aria-hidden="true">★</span> ${words.say('contents.onShortWay')}</span>`}</p>
<h1>${lesson.title}</h1>
<p class="summary">${lesson.summary}</p>
${around ? markup`<p class="translation"${around}>${words.say('lesson.notTranslated')}</p>` : words.notice}
</header>
${body.map(typesetSection)}
<details class="more">
<summary><h2 id="${more[0]!.anchor}">${more[0]!.title}</h2> <small>${listTopics(more)}</small></summary>
${[{ ...more[0]!, heading: undefined }, ...more.slice(1)].map(typesetSection)}
</details>
</article>
${neighborsMarkup(item, course, link)}
${[...terms].map((entry) => explanation(entry, course, link))}
</main>
</div>`;
}

function typesetHeading(
  { heading, anchor }: Section,
  { id }: Lesson,
  setting: Setting,
): Markup | null {
  if (!heading) return null;
  const text = typesetLine(heading.text, { ...setting, isControl: true });
  const aliases = Object.entries(formerAnchors[id] ?? {})
    .filter(([, current]) => current === anchor)
    .map(([former]) => markup`<span id="${former}"></span>`);
  return markup`<h${heading.level} id="${anchor}">${aliases}<a href="#${anchor}">${text}</a></h${heading.level}>\n`;
}

function typesetPart(part: Part, lesson: Lesson, setting: Setting): Markup {
  if (part.kind !== 'questions') return typeset(part, setting);
  const all = listQuestions(lesson);
  const score =
    part.questions.at(-1) === all.at(-1) &&
    markup`<p class="score"${setting.words.mark(setting.course.words.language)} hidden></p>`;
  return markup`${part.questions.map((question) => typesetQuestion(question, all, setting))}${score}`;
}

/** A text speaks of the simulation below it, or else of the last one above. */
function simulationFor(part: Part, parts: readonly Part[]): string | undefined {
  const isSimulation = (each: Part) => each.kind === 'simulation';
  return (parts.slice(parts.indexOf(part)).find(isSimulation) ?? parts.findLast(isSimulation))?.id;
}

function listTopics(more: readonly Section[]): string {
  return more.flatMap(({ heading, title }) => (heading?.level === 3 ? [title] : [])).join(' · ');
}

function explanation(entry: GlossaryEntry, course: Course, link: Link): Markup {
  return markup`<div class="explanation" id="${termId(entry)}" popover><dfn>${termTitle(entry, course)}</dfn> <p>${entry.definition}</p> <a href="${link(glossaryAddress)}#${termAnchor(entry)}">${course.words.say('glossary.title')}</a></div>\n`;
}
