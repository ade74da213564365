import { indentLines, type Line, span, wrapLine } from '../../../../text/index.ts';
import type { ScreenContext } from '../../session/world.ts';
import { type Page, topOf, visibleLines } from '../../text/page.ts';
import type { LessonState } from './lesson-state.ts';

/** A glossary term and what it means. */
export interface Term {
  readonly word: string;
  readonly definition: string;
}

/** The terms that stand in the visible part of a lesson, each once, as far as the glossary knows them; or the one that was clicked. */
export function termsInView(page: Page, state: LessonState, context: ScreenContext): Term[] {
  const words =
    typeof state.termsPopup === 'string'
      ? [state.termsPopup]
      : visibleLines(page, topOf(state.position, page)).flatMap(termsOf);
  return [...new Set(words)].flatMap((word) => {
    const definition = context.definition(word);
    return definition ? [{ word, definition }] : [];
  });
}

/** Each part of a term that is broken over two lines knows the whole. */
function termsOf(spans: Line): string[] {
  return spans.flatMap(({ click }) => (click?.pick?.what === 'term' ? [click.pick.id] : []));
}

/** The terms and their definitions, wrapped. */
export function termLines(terms: readonly Term[], width: number): Line[] {
  return terms.flatMap(({ word, definition }, index) => [
    ...(index > 0 ? [[]] : []),
    [span(word, 'term')],
    ...indentLines(wrapLine([span(definition)], width - 2), '  '),
  ]);
}
