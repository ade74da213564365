import {
  getCorePath,
  itemsOf,
  minutesOf,
  type OutlineComponent,
  type OutlineItem,
} from '../../learner/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { glossaryAddress } from '../frame/addresses.ts';
import type { Link } from '../frame/layout.ts';
import type { Words } from '../frame/words.ts';
import { itemAttributes, itemLink, itemTitle } from './contents.ts';
import type { Course } from './course.ts';
import { itemAddress } from './item-address.ts';
import type { Section } from './sections.ts';

/** The lesson that the page shows. */
interface Here {
  readonly item: OutlineItem;
  readonly language: string;
  readonly sections: readonly Section[];
}

/** The contents beside the text. On a phone, it is a popover behind a button, which needs no script. */
export function sideList({ outline, words }: Course, link: Link, here?: Here): Markup {
  return markup`<a class="skip button" href="#main">${words.say('contents.skip')}</a>
<button type="button" class="opens-side" popovertarget="side_list">${words.say('contents.sideList')}</button>
<nav class="side" id="side_list" aria-label="${words.say('contents.sideList')}" popover>
<button type="button" popovertarget="side_list">${words.say('frame.close')}</button>
${outline.components.map((part) => partList(part, words, link, here))}
<a href="${link(glossaryAddress)}">${words.say('glossary.title')}</a>
</nav>`;
}

function partList(
  { title, items }: OutlineComponent,
  words: Words,
  link: Link,
  here?: Here,
): Markup {
  const rows = items.map((item) => {
    const isHere = item === here?.item;
    return markup`<li>${itemLink(item, words, link, isHere)}${isHere && sectionList(here, words)}</li>`;
  });
  const isOpen = items.some((item) => item === here?.item);
  return markup`<details${isOpen && markup` open`}><summary>${title}</summary><ul class="course-items">${rows}</ul></details>\n`;
}

function sectionList({ sections, language }: Here, words: Words): Markup {
  const rows = sections
    .filter(({ heading }) => heading?.level === 2)
    .map(({ anchor, title }) => markup`<li><a href="#${anchor}">${title}</a></li>`);
  return markup`<ul class="sections"${words.mark(language)}>${rows}</ul>`;
}

/**
 * The neighbors on the core path if the lesson is on it, else in the whole course. Where the next thing is an exercise, a
 * reader on a phone also gets the next lesson.
 */
export function neighborsMarkup(item: OutlineItem, { outline, words }: Course, link: Link): Markup {
  const way = item.heart ? getCorePath(outline) : itemsOf(outline);
  const at = way.indexOf(item);
  const next = way[at + 1];
  const nextLesson = way.slice(at + 1).find(({ kind }) => kind === 'lesson');
  const card = (to: OutlineItem | undefined, place: string, key: string) =>
    to !== undefined &&
    markup`<a class="${place}" href="${link(itemAddress(to))}" ${itemAttributes(to)}><small>${words.say(key, { kind: words.say(`neighbors.${to.kind}`) })} · ${words.duration(minutesOf(to))}</small> ${itemTitle(to, words)}</a>`;
  return markup`<nav class="neighbors" aria-label="${words.say('neighbors.label')}">
${card(next, 'next', item.heart ? 'neighbors.nextOnShortWay' : 'neighbors.next')}
${card(way[at - 1], 'previous', 'neighbors.previous')}
${nextLesson !== next && card(nextLesson, 'later', 'neighbors.nextLesson')}
</nav>`;
}
