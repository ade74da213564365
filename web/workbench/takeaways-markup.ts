import type { LessonHead } from '../../content/index.ts';
import { type Markup, markup } from '../../text/index.ts';
import { lessonAddress } from '../frame/addresses.ts';

/** Lists the lessons' summaries, each below a link to its lesson. */
export function takeawaysMarkup(lessons: readonly LessonHead[]): Markup {
  const rows = lessons.map(
    ({ id, title, summary }) =>
      markup`<li><a href="${lessonAddress(id)}">${title}</a><p>${summary}</p></li>`,
  );
  return markup`<ul class="built takeaways">${rows}</ul>`;
}
