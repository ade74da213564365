import {
  getEpilogue,
  getFullPath,
  getProjectLessons,
  getRealApiserverLessons,
  itemsOf,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  minutesOf,
  type Outline,
  type OutlineComponent,
  type OutlineItem,
} from '../../learner/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import { glossaryAddress, summaryAddress } from '../frame/addresses.ts';
import { formatDuration } from '../frame/format-text.ts';
import type { Link } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';
import { itemAttributes, itemLink, itemTitle } from './contents.ts';
import type { Course } from './course.ts';
import { itemAddress } from './item-address.ts';
import { serializeMilestones } from './page-outline.ts';
import type { Section } from './sections.ts';

const kindLabels = {
  lesson: msg('neighbors::lesson'),
  exercise: msg('neighbors::exercise'),
};

/** The lesson on the current page. */
interface CurrentLesson {
  readonly item: OutlineItem;
  readonly language: string;
  readonly sections: readonly Section[];
}

/**
 * Renders the table of contents sidebar. On a phone it's a popover behind a button, which works
 * without JavaScript.
 */
export function sidebarMarkup(
  { outline, words }: Course,
  link: Link,
  current?: CurrentLesson,
): Markup {
  const groups = groupByMilestone(outline);
  return markup`<a class="skip button" href="#main">${t('Skip to content')}</a>
<button type="button" class="opens-side" popovertarget="side_list">${t('Lessons and sections')}</button>
<nav class="side" id="side_list" aria-label="${t('Lessons and sections')}" data-milestones="${serializeMilestones(outline, groups)}" popover>
<button type="button" popovertarget="side_list">${t('Close')}</button>
${groups.map((group) => groupList(group, words, link, current))}
<a href="${link(glossaryAddress)}">${t('Glossary')}</a>
</nav>`;
}

type Group = Pick<OutlineComponent, 'title' | 'items'>;

/** Groups every item in the order of the path. The primer isn't on it, so it comes last. */
function groupByMilestone(outline: Outline): Group[] {
  const toGroup = ({ number, title, items }: Milestone) => ({
    title: `${number}. ${title}`,
    items,
  });
  const groups = [
    ...listCoreMilestones(outline).map(toGroup),
    { title: t('After the core path'), items: getRealApiserverLessons(outline) },
    ...listLaterMilestones(outline).map(toGroup),
    { title: t('Final project'), items: getProjectLessons(outline) },
    { title: t('Epilogue'), items: getEpilogue(outline) },
  ];
  const placed = new Set(groups.flatMap(({ items }) => items));
  const others = itemsOf(outline).filter((item) => !placed.has(item));
  return [...groups, { title: t('sidebar::Optional'), items: others }];
}

function groupList(
  { title, items }: Group,
  words: SiteMessages,
  link: Link,
  current?: CurrentLesson,
): Markup {
  const rows = items.map((item) => {
    const isCurrent = item === current?.item;
    return markup`<li data-caption="${formatNextCaption(item)}">${itemLink(item, words, link, isCurrent)}${isCurrent && sectionList(current, words)}</li>`;
  });
  const isOpen = items.some((item) => item === current?.item);
  return markup`<details${isOpen && markup` open`}><summary>${title}</summary><ul class="course-items">${rows}</ul></details>\n`;
}

function sectionList({ sections, language }: CurrentLesson, words: SiteMessages): Markup {
  const rows = sections
    .filter(({ heading }) => heading?.level === 2)
    .map(({ anchor, title }) => markup`<li><a href="#${anchor}">${title}</a></li>`);
  return markup`<ul class="sections"${words.langAttribute(language)}>${rows}</ul>`;
}

/**
 * Renders the previous and next links along the path. `show-next.ts` then adapts Next to the
 * reader's progress. Unless Next is the following lesson, those who only want to read also get a
 * link to that.
 */
export function neighborsMarkup(item: OutlineItem, { outline, words }: Course, link: Link): Markup {
  const sequence = getFullPath(outline);
  // The primer isn't on the path, so its Next is the start of the course.
  const index = sequence.indexOf(item);
  const next = sequence[index + 1];
  const nextLesson = sequence.slice(index + 1).find(({ kind }) => kind === 'lesson');
  const card = (target: OutlineItem | undefined, className: string, messageId: string) =>
    target !== undefined &&
    markup`<a class="${className}"${target === next && markup` hidden`} href="${link(itemAddress(target))}" ${itemAttributes(target)}><small>${t(messageId, { kind: t(kindLabels[target.kind]) })} · ${formatDuration(minutesOf(target))}</small> ${itemTitle(target, words)}</a>`;
  return markup`${nextBarMarkup(next, words, link)}
<nav class="neighbors" aria-label="${t('Nearby in the course')}">
${card(sequence[index - 1], 'previous', msg('Previous: {kind}'))}
${card(nextLesson, 'later', msg('Keep reading'))}
</nav>`;
}

/** Renders the Next link that stays in view. After the last item, it leads to the summary. */
function nextBarMarkup(next: OutlineItem | undefined, words: SiteMessages, link: Link): Markup {
  const caption = next ? formatNextCaption(next) : t('This is the last lesson');
  const title = next
    ? itemTitle(next, words)
    : markup`<span class="item-title">${t('What you’ve built')}</span>`;
  const label = t('Next');
  return markup`<nav class="next-bar" aria-label="${label}"><a class="next" href="${link(next ? itemAddress(next) : summaryAddress)}"><small>${caption}</small> ${title} <span class="button">${label}</span></a></nav>`;
}

function formatNextCaption(item: OutlineItem): string {
  return t(item.heart ? msg('Core path {kind} · {time}') : msg('Next {kind} · {time}'), {
    kind: t(kindLabels[item.kind]),
    time: formatDuration(minutesOf(item)),
  });
}
