import {
  formatCheckpointTitle,
  formatStepCommand,
  getCheckpointMinutes,
  getEpilogue,
  getProjectLessons,
  getRealApiserverLessons,
  itemsOf,
  listCoreMilestones,
  listLaterMilestones,
  type Milestone,
  measurePathProgress,
  milestoneMinutesLeft,
  minutesOf,
  noProgress,
  type OutlineComponent,
  type OutlineItem,
  projectStep,
  titleOf,
} from '../../learner/index.ts';
import { type Challenge, challengeWords, listChallenges } from '../../presenter/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { challengeAddress, checkpointAddress, installAddress } from '../frame/addresses.ts';
import { formatDuration } from '../frame/format-text.ts';
import type { Link } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';
import type { Course } from './course.ts';
import { itemAddress } from './item-address.ts';
import { serializeMilestones } from './page-outline.ts';

/**
 * Renders the table of contents: the core path, the later milestones, then every component.
 * Headings start at h3.
 */
export function contentsMarkup({ outline, words }: Course, link: Link): Markup {
  const { minutes } = measurePathProgress(outline, noProgress, true);
  const count = (kind: string) => itemsOf(outline).filter((item) => item.kind === kind).length;
  const render = (each: Milestone) => milestoneMarkup(each, words, link);
  return markup`<div class="contents">
<h3>${t('The core path')}</h3>
<p>${t('Start here. It follows one Pod through the cluster in about {time}, and the first milestone fits in an evening.', { time: formatDuration(minutes) })} ${t('Each checkpoint ends with an optional task on a cluster, which needs the installed course.')}</p>
${choiceButton('', t('Return to the core path'))}
<ol class="short-way">${listCoreMilestones(outline).map(render)}</ol>
<h3>${t('After the core path')}</h3>
<div class="short-way">${getRealApiserverLessons(outline).map((item) => stepLink(item, words, link))}</div>
<h3 id="milestones">${t('Choose a milestone')}</h3>
<p>${t('Each of these needs only the core path.')} ${t('Take them in any order. The most useful come first.')}</p>
<ol class="short-way later-milestones">${listLaterMilestones(outline).map(render)}</ol>
<h3 id="project">${t('Final project')}</h3>
<p>${t(projectStep.summary)} ${t('It takes three to five hours, and you can start at any time.')} <a href="${link(installAddress)}">${t('Install the course, then run:')}</a> <code>${formatStepCommand(projectStep)}</code></p>
<div class="short-way">${getProjectLessons(outline).map((item) => stepLink(item, words, link))}</div>
<h3>${t('Epilogue')}</h3>
<div class="short-way">${getEpilogue(outline).map((item) => stepLink(item, words, link))}</div>
<h3>${t('The full course')}</h3>
<p>${t('{lessons} lessons and {exercises} exercises. A ★ marks the core path.', { lessons: count('lesson'), exercises: count('exercise') })}</p>
<div class="course-parts" data-milestones="${serializeMilestones(outline)}">${outline.components.map((part) => partMarkup(part, words, link))}</div>
</div>`;
}

/** Renders a milestone, collapsed unless it's on the core path. `show-progress.ts` fills in its progress bar and count. */
function milestoneMarkup(milestone: Milestone, words: SiteMessages, link: Link): Markup {
  const { number, title, summary, heart, items } = milestone;
  const time = formatDuration(milestoneMinutesLeft(milestone, noProgress));
  const heading = markup`<h4>${title}</h4><small>${t('about {time}', { time })}</small><span class="milestone-progress" hidden><progress max="${items.length}" aria-label="${title}"></progress> <small></small></span>${summary !== undefined && markup`<span class="milestone-summary">${summary}</span>`}`;
  const steps = markup`<div>${items.map((item) => stepLink(item, words, link))}${checkpointLink(milestone, link)}${listChallenges(items).map((each) => challengeLink(each, link))}</div>`;
  return heart
    ? markup`<li value="${number}"><div class="milestone">${heading}</div>${steps}</li>`
    : markup`<li value="${number}"><details><summary class="milestone">${heading}</summary>${choiceButton(milestone.id, t('Choose this milestone'))}${steps}</details></li>`;
}

/** `show-progress.ts` shows the button if choosing would lead anywhere. */
function choiceButton(milestone: string, label: string): Markup {
  return markup`<button type="button" class="primary" data-choose="${milestone}" hidden>${label}</button>`;
}

function checkpointLink(milestone: Milestone, link: Link): Markup {
  return markup`<a href="${link(checkpointAddress(milestone.id))}" data-checkpoint="${milestone.id}" data-goal="${milestone.goal}"><small>${t('contents::Apply')}</small> <span class="item-title">${formatCheckpointTitle(milestone)}</span> <small>${formatDuration(getCheckpointMinutes(milestone))}</small></a>`;
}

function challengeLink({ id, title }: Challenge, link: Link): Markup {
  return markup`<a href="${link(challengeAddress(id))}" data-challenge="${id}"><small>${t('contents::Play')}</small> <span class="item-title">${title}</span> <small>${challengeWords.status(false)}</small></a>`;
}

function stepLink(item: OutlineItem, words: SiteMessages, link: Link): Markup {
  return markup`<a href="${link(itemAddress(item))}" ${itemAttributes(item)}><small>${item.kind === 'lesson' ? t('contents::Read') : t('Build')}</small> ${itemTitle(item, words)} <small>${formatDuration(minutesOf(item))}</small></a>`;
}

function partMarkup({ title, items }: OutlineComponent, words: SiteMessages, link: Link): Markup {
  const rows = items.map(
    (item) => markup`<li${stepsAttribute(item)}>${itemLink(item, words, link)}</li>`,
  );
  return markup`<section><h4>${title}</h4><ul class="course-items">${rows}</ul></section>`;
}

/** Lets the page name the step at which an exercise continues. */
function stepsAttribute(item: OutlineItem): Markup | false {
  if (item.kind !== 'exercise') return false;
  const { minutes, points, steps } = item.exercise;
  return markup` data-steps="${JSON.stringify({ minutes, points, steps })}"`;
}

/** Renders a link for a row of a `.course-items` list. */
export function itemLink(
  item: OutlineItem,
  words: SiteMessages,
  link: Link,
  isOpen = false,
): Markup {
  const kind = item.kind === 'exercise' && markup`<small>${t('Build')}</small> `;
  const star =
    item.heart &&
    markup`&nbsp;<span class="star" role="img" aria-label="${t('on the core path')}">★</span>`;
  return markup`<a href="${link(itemAddress(item))}" ${itemAttributes(item)}${isOpen && markup` aria-current="page"`}>${kind}${itemTitle(item, words)}${star}</a>`;
}

export function itemTitle(item: OutlineItem, words: SiteMessages): Markup {
  const language =
    item.kind === 'lesson' ? item.lesson.language : words.getBriefLanguage(item.exercise);
  return markup`<span class="item-title"${words.langAttribute(language)}>${titleOf(item)}</span>`;
}

/**
 * Renders the data attributes that `show-progress.ts` uses to check off an item and find the next
 * one.
 */
export function itemAttributes(item: OutlineItem): Markup {
  return markup`data-kind="${item.kind}" data-id="${item.id}"${item.heart && markup` data-heart`}`;
}
