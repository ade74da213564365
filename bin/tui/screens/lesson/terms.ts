import { indentLines, type Line, span, wrapLine } from '../../../../text/index.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { type Page, topLineAt, visibleLines } from '../../text/page.ts';
import type { LessonState } from './lesson-state.ts';

/** A glossary term and its definition. */
export interface Term {
  readonly word: string;
  readonly definition: string;
}

/** Returns the distinct glossary terms on screen, or only the one that was clicked. */
export function termsInView(page: Page, state: LessonState, context: ScreenContext): Term[] {
  const words =
    typeof state.termsPopup === 'string'
      ? [state.termsPopup]
      : visibleLines(page, topLineAt(state.position, page)).flatMap(termsOf);
  return [...new Set(words)].flatMap((word) => {
    const definition = context.definition(word);
    return definition ? [{ word, definition }] : [];
  });
}

/** Reads terms from the click data, which has the full term even if it wraps across lines. */
function termsOf(spans: Line): string[] {
  return spans.flatMap(({ click }) => (click?.pick?.what === 'term' ? [click.pick.id] : []));
}

/** Renders terms with their wrapped definitions. */
export function termLines(terms: readonly Term[], width: number): Line[] {
  return terms.flatMap(({ word, definition }, index) => [
    ...(index > 0 ? [[]] : []),
    [span(word, 'term')],
    ...indentLines(wrapLine([span(definition)], width - 2), '  '),
  ]);
}
